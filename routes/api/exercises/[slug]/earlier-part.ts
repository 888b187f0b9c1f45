import { HttpError } from "fresh";
import { listEarlierParts } from "@/server/exercises/exercises.ts";
import { define } from "@/server/site/define.ts";
import { loadEarlierPart } from "@/server/submissions/carried_programs.ts";

export const handler = define.handlers({
  /** Returns the exercise that this one continues, with the learner's programs; null if none. */
  async GET(ctx) {
    const { learner, services: { db, grading } } = ctx.state;
    const exercises = await grading.exercises();
    const exercise = exercises.find(({ slug }) => slug === ctx.params.slug);
    if (exercise === undefined) throw new HttpError(404, "There is no such exercise.");
    const part = await loadEarlierPart(db, learner?.id, listEarlierParts(exercises, exercise));
    return ctx.json(part ?? null, { headers: { "Cache-Control": "no-store" } });
  },
});
