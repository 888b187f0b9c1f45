import { type Context, HttpError } from "fresh";
import { ROOT } from "@/files/root.ts";
import { recordOpenedHint } from "@/server/exercises/hints.ts";
import { ensureLearner } from "@/server/accounts/ensure_learner.ts";
import type { State } from "@/server/site/state.ts";
import { readHintGroups } from "@/server/exercises/read_stages.ts";
import { define } from "@/server/site/define.ts";
import { decodeUtf8, readForm, readJsonBody, readMediaType } from "@/server/http/read_body.ts";
import { renderHints } from "@/server/exercises/render_hints.ts";

export const handler = define.handlers({
  /**
   * Reveals hint `number` and records it. A stage's hints open in order. JSON clients get all
   * revealed hints as HTML; a form post redirects to the exercise. A closed site records nothing
   * about a stranger, who gets the stage's hints up to this one.
   */
  async POST(ctx) {
    const { slug } = ctx.params;
    // Check the slug against the list before using it in a path.
    if (await ctx.state.services.grading.exercise(slug) === undefined) {
      throw new HttpError(404, "There is no such exercise.");
    }
    const isJson = readMediaType(ctx.req) === "application/json";
    const number = await readHintNumber(ctx, isJson);
    const groups = await readHintGroups(ROOT, slug);
    if (ctx.state.isStranger && isJson) {
      const group = groups.find((numbers) => numbers.includes(number));
      if (group === undefined) throw new HttpError(404, "There is no such hint.");
      const shown = group.filter((each) => each <= number);
      const hints = await renderHints(slug, shown.map((number) => ({ number, shown_at: "" })));
      return ctx.json({ ...hints, of: hints.count });
    }
    const { learner, headers } = await ensureLearner(ctx);
    const openedHints = await recordOpenedHint(ctx.state.services.db, learner, {
      slug,
      number,
      groups,
    });
    headers.set("Cache-Control", "no-store");
    // API clients read the number of hints from `of`, so it keeps this name.
    if (isJson) {
      const hints = await renderHints(slug, openedHints);
      return ctx.json({ ...hints, of: hints.count }, { headers });
    }
    headers.set("Location", `/exercises/${slug}#hint-${number}`);
    return new Response(null, { status: 303, headers });
  },
});

async function readHintNumber(ctx: Context<State>, isJson: boolean): Promise<number> {
  if (isJson) return Number((await readJsonBody(ctx.req)).number);
  return Number(decodeUtf8((await readForm(ctx.req)).get("number")));
}
