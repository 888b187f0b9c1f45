import { listFiles } from "@/files/hash_files.ts";
import { importFile } from "@/files/import_file.ts";
import type { Language } from "@/languages/language.ts";
import { DEFAULT_LANGUAGE, locateFiles } from "@/languages/languages.ts";
import type { Variants } from "@/engine/exercise_files.ts";
import { ProgramError } from "../../exercises/apply_edits.ts";
import { createVariantText } from "../../exercises/variant.ts";

/**
 * Reads the variants of an exercise: the files in `variants/`, and the edits in `variants.ts`.
 * Returns complete texts by path, as if each variant had its own file. Leaves out edits that do not
 * fit, which `deno task check` reports.
 */
export async function readVariants(
  root: string,
  slug: string,
  language: Language = DEFAULT_LANGUAGE,
): Promise<ReadonlyMap<string, string>> {
  const { extension, comment } = language;
  const folder = locateFiles(slug, language).solutions.replace(/\/$/, "");
  const paths = await listFiles(root, [folder]);
  const read = (path: string) => Deno.readTextFile(`${root}/${path}`);
  const textsByPath = new Map<string, string>();
  if (paths.includes(`${folder}/variants.ts`)) {
    const { default: variants } = await importFile(`${root}/${folder}/variants.ts`) as {
      default: Variants;
    };
    for (const [name, variant] of Object.entries(variants)) {
      const basePath = `${folder}/${variant.of ?? "solution"}${extension}`;
      const base = paths.includes(basePath) ? await read(basePath) : "";
      try {
        textsByPath.set(
          `${folder}/variants/${name}${extension}`,
          createVariantText(base, variant, comment),
        );
      } catch (error) {
        if (!(error instanceof ProgramError)) throw error;
      }
    }
  }
  for (const path of paths.filter((path) => path.startsWith(`${folder}/variants/`))) {
    textsByPath.set(path, await read(path));
  }
  return new Map([...textsByPath].sort(([one], [other]) => one < other ? -1 : 1));
}
