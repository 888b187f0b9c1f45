import { join } from "node:path";

/** The Markdown files that people read in the repository, not on the site. */
export const MANUAL_PAGES: readonly string[] = [".", "docs", "docs/contributing", "examples"]
  .flatMap((folder) => Array.from(Deno.readDirSync(folder), ({ name }) => join(folder, name)))
  .filter((path) => path.endsWith(".md"));
