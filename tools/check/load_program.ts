import type { Suite } from "@/engine/suite.ts";
import type { Guest } from "@/engine/world/guest.ts";
import { locateImage } from "@/languages/images.ts";
import type { CreateGuest } from "@/languages/language.ts";
import { getLanguage, type LanguageName, locateFiles } from "@/languages/languages.ts";
import { ROOT } from "@/lib/root.ts";
import { RUNTIMES } from "@/sandbox/runtimes.ts";
import type { TestProgram } from "./grade_programs.ts";

const openRuntimes: Partial<Record<LanguageName, CreateGuest>> = {};

/**
 * Loads one of the project's own programs into this process, after lockdown.
 *
 * @throws GuestError, LimitExceededError
 */
export async function loadProgram(
  { exports }: Suite,
  program: Pick<TestProgram, "slug" | "source" | "language">,
): Promise<Guest> {
  const language = getLanguage(program.language);
  const createGuest = openRuntimes[language.name] ??= RUNTIMES[language.name](
    language.imagePackages && await Deno.readFile(await locateImage(ROOT, language)),
  );
  const api = await Deno.readTextFile(locateFiles(program.slug, language).api);
  const guest = createGuest({ source: program.source, api, exports });
  guest.instantiate();
  return guest;
}
