import { existsSync } from "node:fs";
import { dirname } from "node:path";
import type { Suite } from "@/engine/suite.ts";
import { deriveFiles } from "./derive_files.ts";

/** Updates the files that follow from a hidden suite. Returns a line of output for each. */
export async function writeDerivedFiles(slug: string, suite: Suite): Promise<string[]> {
  // The installed program works on copies, which lack the author's empty folders.
  const own = Deno.env.get("OWN_EXERCISES_DIR");
  const roots = own !== undefined && existsSync(`${own}/exercises/${slug}`) ? [own, "."] : ["."];
  const files = deriveFiles(roots[0], slug, suite);
  for (const [path, text] of files) {
    for (const root of roots) {
      await Deno.mkdir(dirname(`${root}/${path}`), { recursive: true });
      await Deno.writeTextFile(`${root}/${path}`, text);
    }
  }
  return [...files.keys()].map((path) => `Wrote ${path}`);
}
