import type { Suite } from "@/engine/suite.ts";
import type { Guest } from "@/engine/world/guest.ts";
import { ROOT } from "@/files/root.ts";
import { locateImage } from "@/languages/images.ts";
import type { CreateGuest, ProgramListeners } from "@/languages/language.ts";
import { getLanguage, type LanguageName, locateFiles } from "@/languages/languages.ts";
import { RUNTIMES } from "@/sandbox/runtimes.ts";
import type { TestProgram } from "./grade_programs.ts";

type OwnProgram = Pick<TestProgram, "slug" | "source" | "language">;

const openRuntimes: Partial<Record<LanguageName, CreateGuest>> = {};

/**
 * Loads one of the project's own programs into this process, after lockdown.
 *
 * @throws GuestError, LimitExceededError
 */
export async function loadProgram(suite: Suite, program: OwnProgram): Promise<Guest> {
  const guest = (await openProgram(suite, program))();
  guest.instantiate();
  return guest;
}

/** Returns a function that loads the program with some listeners. */
export async function openProgram(
  { exports }: Suite,
  program: OwnProgram,
): Promise<(listeners?: ProgramListeners) => Guest> {
  const language = getLanguage(program.language);
  const createGuest = openRuntimes[language.name] ??= RUNTIMES[language.name](
    language.imagePackages && await Deno.readFile(await locateImage(ROOT, language)),
  );
  const api = await Deno.readTextFile(locateFiles(program.slug, language).api);
  return (listeners) => createGuest({ source: program.source, api, exports }, listeners);
}
