/** Finds the images of runtimes, which `tools/build/build_images.ts` writes. */
import { hashFiles, sha256 } from "@/files/hash_files.ts";
import type { Language } from "./language.ts";

/**
 * Hashes everything that a language's runtime and image are made of. Equal sources give an equal
 * image. Comments on their own lines do not count.
 */
export async function hashRuntime(root: string, language: Language): Promise<string> {
  const { imports } = JSON.parse(await Deno.readTextFile(`${root}/deno.json`));
  const versions = (language.imagePackages ?? []).map((name) => imports[name]);
  const sources = await hashFiles(
    root,
    [`languages/${language.name}`],
    (path) => /\/(?:runtime\/.*\.(?:ts|py)|modules\.ts)$/.test(path),
    (source) => source.replace(/^ *(?:\/\/.*|# .*|\/\*(?:(?!\*\/)[^])*\*\/)\n/gm, ""),
  );
  return await sha256([...versions, sources].join("\n"));
}

/** Returns the path of a language's current image. The file may not have been built yet. */
export async function locateImage(root: string, language: Language): Promise<string> {
  const hash = await hashRuntime(root, language);
  return `${root}/_fresh/${language.name}-${hash.slice(0, 16)}.image`;
}
