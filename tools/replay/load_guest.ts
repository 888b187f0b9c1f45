import "@/sandbox/inner/lockdown.ts";
import type { DebugOptions } from "@/debugger/debug_run.ts";
import type { Suite } from "@/engine/suite.ts";
import { type Guest, GuestError } from "@/engine/world/guest.ts";
import { ROOT } from "@/files/root.ts";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import { translateResult } from "@/languages/translate_result.ts";
import { RUNTIMES } from "@/sandbox/runtimes.ts";
import { listLanguagesOf } from "@/server/exercises/language_files.ts";
import { loadCheckoutRuntime } from "../exercise/load_checkout_runtime.ts";
import { UsageError } from "../terminal/usage_error.ts";

export interface LoadedGuest extends Pick<DebugOptions, "load"> {
  readonly guest: Guest;
  /** Gives a result the names of the program's language. */
  translate<Result>(result: Result): Result;
}

/**
 * Loads the program of a counterexample.
 *
 * @param language Default: the first of the exercise's languages in which the program loads.
 * @throws UsageError if it does not load.
 */
export async function loadGuest(
  source: string,
  { slug, exports }: Suite,
  language?: LanguageName,
): Promise<LoadedGuest> {
  const reasons: string[] = [];
  for (const name of language === undefined ? await listLanguagesOf(ROOT, slug) : [language]) {
    const { api = "", image } = await loadCheckoutRuntime(slug, name);
    const tried = getLanguage(name);
    try {
      const load = RUNTIMES[name](image).bind(null, { source, exports, api });
      const guest = load();
      guest.instantiate();
      return { guest, load, translate: (result) => translateResult(result, tried, api) };
    } catch (error) {
      if (!(error instanceof GuestError)) throw error;
      reasons.push(`As ${tried.title}: ${error.message}`);
    }
  }
  throw new UsageError(["The counterexample's program does not load.", ...reasons].join("\n"));
}
