// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  bit_per_post: {
    why: "Each post is one bit of a bigint, so a single AND finds all missing causes.",
    of: "variants/one_bit_per_post",
    edits: [
      [
        "export class Monitor {",
        `export class Monitor {
  /** The position of a post in this list is the number of its bit. */`,
      ],
      [
        `      const names = this.posts.filter((other) => (missing & this.bitOf(other)) !== 0n);
      return \`\${node} shows \${post} before \${names.join(", ")}\`;`,
        `      const cause = this.posts[missing.toString(2).length - 1];
      return \`\${node} delivers \${post} before \${cause}, which its author had seen\`;`,
      ],
    ],
  },
} satisfies Variants;
