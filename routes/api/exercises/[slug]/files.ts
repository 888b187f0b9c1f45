import { HttpError } from "fresh";
import { findCheckHint } from "@/engine/check_hints.ts";
import { ROOT } from "@/files/root.ts";
import { DEFAULT_LANGUAGE } from "@/languages/languages.ts";
import { listLanguagesOf, readLanguageFiles } from "@/server/exercises/language_files.ts";
import { readPublicCheckHints } from "@/server/exercises/public_check_hints.ts";
import { listMistakeGroups } from "@/server/practice/mistakes.ts";
import { define } from "@/server/site/define.ts";
import { assertLanguageOffered, readLanguage } from "@/server/submissions/read_language.ts";

export const handler = define.handlers({
  /** Returns an exercise's starter, API and hints of public checks in a language. */
  async GET(ctx) {
    const { slug } = ctx.params;
    const language = readLanguage(ctx.url.searchParams.get("language")) ?? DEFAULT_LANGUAGE.name;
    const headers = { "Cache-Control": "private, no-cache" };
    // A puzzle of "Find it" runs like an exercise, so its worker asks for the API here too.
    const puzzleApi = (await listMistakeGroups()).find((group) => group.slug === slug)?.apis
      ?.[language];
    if (puzzleApi) return ctx.json({ starter: "", api: puzzleApi, checkHints: {} }, { headers });
    if (await ctx.state.services.grading.exercise(slug) === undefined) {
      throw new HttpError(404, `There is no exercise named "${slug}".`);
    }
    assertLanguageOffered(language, await listLanguagesOf(ROOT, slug));
    const files = (await readLanguageFiles(ROOT, slug, language))!;
    const hints = await readPublicCheckHints({ slug, checkHints: files.checkHints });
    const checkHints = Object.fromEntries(
      Object.keys(hints).map((name) => [name, findCheckHint(hints, name)]),
    );
    return ctx.json({ starter: files.starter, api: files.api, checkHints }, { headers });
  },
});
