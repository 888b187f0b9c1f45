import process from "node:process";
import { locateImage } from "@/languages/images.ts";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import { buildImage as buildPythonImage } from "@/languages/python/runtime/image/build_image.ts";
import { removeUnusedBuilds } from "@/server/assets/remove_unused_builds.ts";
import { showProgressLine } from "../terminal/show_progress_line.ts";
import { assertBuildAllowed } from "./explain_build_error.ts";

const BUILDERS: Partial<Record<LanguageName, (root: string) => Uint8Array>> = {
  python: buildPythonImage,
};

/** Writes the image of each language that needs one, unless the current one exists. */
export async function buildImages(root: string): Promise<void> {
  for (const [name, buildImage] of Object.entries(BUILDERS)) {
    const language = getLanguage(name as LanguageName);
    const path = await locateImage(root, language);
    if (await Deno.stat(path).then(() => true, () => false)) continue;
    assertBuildAllowed();
    showProgressLine(`Building ${language.title}`, process.stderr);
    await Deno.mkdir(`${root}/_fresh`, { recursive: true });
    // Writes a temporary file and renames it, so that no process reads an incomplete one.
    const temporaryPath = `${path}.${crypto.randomUUID()}`;
    await Deno.writeFile(temporaryPath, buildImage(root));
    await Deno.rename(temporaryPath, path);
    await removeUnusedBuilds(`${root}/_fresh`, new RegExp(`^${name}-\\w+(?=\\.image)`));
    showProgressLine("", process.stderr);
  }
}
