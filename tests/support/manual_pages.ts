import { join } from "node:path";
import { listFolder } from "@/files/hash_files.ts";

/** The Markdown files that people read in the repository, not on the site. */
export const MANUAL_PAGES: readonly string[] = [".", "docs", "docs/contributing", "examples"]
  .flatMap((folder) => listFolder(folder).map(({ name }) => join(folder, name)))
  .filter((path) => path.endsWith(".md"));
