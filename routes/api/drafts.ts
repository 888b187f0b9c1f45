import { HttpError } from "fresh";
import { fingerprintDraft, isDraft, NO_DRAFT } from "@/lib/draft.ts";
import { nameDraft, parseDraftName } from "@/lib/draft_name.ts";
import { ensureLearner } from "@/server/accounts/ensure_learner.ts";
import { readJsonBody } from "@/server/http/read_body.ts";
import { define } from "@/server/site/define.ts";
import { listDrafts, readDraft } from "@/server/submissions/drafts.ts";

const HEADERS = { "Cache-Control": "no-store" };

export const handler = define.handlers({
  /** Returns the draft `?name=`. Without a name, returns each draft's name and fingerprint. */
  async GET(ctx) {
    const { learner, services: { db } } = ctx.state;
    const name = ctx.url.searchParams.get("name");
    if (name !== null) {
      const stored = learner &&
        await readDraft(db, { learnerId: learner.id, ...parseDraftName(name) });
      return ctx.json(stored?.draft ?? NO_DRAFT, { headers: HEADERS });
    }
    const drafts = learner === undefined ? [] : await listDrafts(db, learner.id);
    const fingerprints = drafts
      .map(({ slug, language, draft }) => [nameDraft(slug, language), fingerprintDraft(draft)]);
    return ctx.json(fingerprints, { headers: HEADERS });
  },

  /** Merges a page's copy into the draft `?name=`, and returns the result: see `lib/draft.ts`. */
  async PUT(ctx) {
    const name = ctx.url.searchParams.get("name");
    const sent = await readJsonBody(ctx.req);
    if (name === null || !isDraft(sent) || sent.versions.length === 0) {
      throw new HttpError(400, "Send a draft's ?name= and its { versions, seen }.");
    }
    const versions = sent.versions.map(({ writer, counter, text }) => ({ writer, counter, text }));
    const { learner, headers } = await ensureLearner(ctx);
    headers.set("Cache-Control", "no-store");
    const key = { learnerId: learner.id, ...parseDraftName(name) };
    const merged = await ctx.state.services.grading.mergeDraft(key, { versions, seen: sent.seen });
    return ctx.json(merged, { headers });
  },
});
