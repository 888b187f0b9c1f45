import { HttpError } from "fresh";
import { findSampleId, mayHaveSample } from "@/server/classes/cohort_staff.ts";
import { ProgramError } from "@/server/exercises/apply_edits.ts";
import { define } from "@/server/site/define.ts";
import { openSampleClass, removeSampleClass } from "@/server/site/sample/sample_classes.ts";

export const handler = define.handlers({
  /** Opens the instructor's sample class, or removes it with `?remove=ID`. */
  async POST(ctx) {
    const { services, learner } = ctx.state;
    if (!mayHaveSample(learner!)) {
      throw new HttpError(
        403,
        "The sample class shows solutions, and you are a student of a class.",
      );
    }
    const removedId = ctx.url.searchParams.get("remove");
    if (removedId !== null) {
      const isOwn = removedId === await findSampleId(services.db, learner!);
      if (isOwn) await removeSampleClass(services.db, removedId);
      return ctx.redirect("/teach", 303);
    }
    const id = await openSampleClass(services, learner!).catch((error) => {
      if (!(error instanceof ProgramError)) throw error;
      throw new HttpError(409, "This site has changed the exercises that the sample class needs.");
    });
    return ctx.redirect(`/teach/cohorts/${id}`, 303);
  },
});
