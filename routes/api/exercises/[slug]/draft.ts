import { type Context, HttpError } from "fresh";
import { ROOT } from "@/files/root.ts";
import type { LanguageName } from "@/languages/languages.ts";
import { isLessonDraft } from "@/lib/draft_name.ts";
import { ensureLearner } from "@/server/accounts/ensure_learner.ts";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import { readJsonBody } from "@/server/http/read_body.ts";
import { EMPTY_SUMMARY } from "@/server/submissions/drafts.ts";
import { readExerciseLanguage, readLanguage } from "@/server/submissions/read_language.ts";

export const handler = define.handlers({
  /** Returns the learner's draft in `?language=`; version 0 if there is none. */
  async GET(ctx) {
    const { learner, services } = ctx.state;
    const { slug } = ctx.params;
    const requested = ctx.url.searchParams.get("language");
    const language = await services.grading.exercise(slug) === undefined
      ? readLanguage(requested)
      : await readExerciseLanguage(ROOT, slug, requested);
    const draft = learner === undefined || isLessonDraft(slug)
      ? EMPTY_SUMMARY
      : await services.grading.draft(learner.id, slug, language);
    return ctx.json(draft, { headers: { "Cache-Control": "no-store" } });
  },

  /**
   * Saves `{ source, base, language }`, and returns the new version and time. `base` is the version
   * that the client has seen. If somebody has saved since, the response is 409 with the newer
   * draft, and nothing is overwritten. Without `base`, the last writer wins.
   */
  async PUT(ctx) {
    const draft = await readDraft(ctx);
    const { learner, headers } = await ensureLearner(ctx);
    headers.set("Cache-Control", "no-store");
    const { slug } = ctx.params;
    const storedDraft = await ctx.state.services.grading.saveDraft(learner.id, slug, draft);
    if (storedDraft.source !== draft.source) {
      return ctx.json(createConflictResponse(storedDraft), { status: 409, headers });
    }
    const { version, updatedAt } = storedDraft;
    return ctx.json({ version, updatedAt }, { headers });
  },
});

function createConflictResponse(draft: unknown) {
  const message = "Another page has saved a newer draft. Nothing was overwritten.";
  return { error: { code: "stale-draft", message }, draft };
}

async function readDraft(
  ctx: Context<State>,
): Promise<{ source: string; base?: number; language?: LanguageName }> {
  const { source, base, ...body } = await readJsonBody(ctx.req);
  const language = readLanguage(body.language ?? ctx.url.searchParams.get("language"));
  if (typeof source !== "string") {
    throw new HttpError(400, "Send { source, base }: a string and a number.");
  }
  if (base === undefined) return { source, language };
  if (typeof base !== "number" || !Number.isSafeInteger(base) || base < 0) {
    throw new HttpError(400, "base must be a version number, 0 or more.");
  }
  return { source, base, language };
}
