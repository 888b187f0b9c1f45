// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  tree_of_updates_too: {
    why:
      "The sorted updates are a path through a tree, and the first list shown is kept at its end.",
    of: "variants/tree_of_updates",
    edits: [
      ["const branch = this.branchFor(updates);", "const branch = this.branchOf(updates);"],
      [
        "private branchFor(updates: readonly string[]): Branch {",
        "private branchOf(updates: readonly string[]): Branch {",
      ],
      [
        "for (const update of [...new Set(updates)].sort()) {",
        "for (const update of [...updates].sort()) {",
      ],
    ],
  },
} satisfies Variants;
