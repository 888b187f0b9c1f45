import { ROOT } from "@/files/root.ts";
import { locateImage } from "@/languages/images.ts";
import { getLanguage } from "@/languages/languages.ts";
import { readApis } from "@/server/submissions/grader/hash_graders.ts";
import { UsageError } from "../terminal/usage_error.ts";
import { createMissingLanguageError, type LoadRuntime } from "./runtime_input.ts";

/** Loads a runtime from the files of this checkout, or of the installed package. */
export const loadCheckoutRuntime: LoadRuntime = async (slug, name) => {
  const language = getLanguage(name);
  if (language.imagePackages === undefined) return { language: name };
  const api = (await readApis(ROOT, [slug], language)).get(slug);
  if (api === undefined) throw createMissingLanguageError(slug, name);
  try {
    return { language: name, api, image: await Deno.readFile(await locateImage(ROOT, language)) };
  } catch (error) {
    if (!(error instanceof Deno.errors.NotFound)) throw error;
    throw new UsageError(`${language.title} is not built yet: run \`deno task build\``);
  }
};
