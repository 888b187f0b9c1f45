import { HttpError } from "fresh";
import { createSignOutNote } from "@/server/accounts/sign_out.ts";
import {
  createTestStudent,
  endStudentView,
  startStudentView,
} from "@/server/classes/student_view.ts";
import { createFieldReader } from "@/server/classes/load_cohort.ts";
import { listVisibleCohortIds } from "@/server/classes/cohort_staff.ts";
import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  /** Lets a staff member see a cohort's exercises as a student does, or ends that view. */
  async POST(ctx) {
    const { state } = ctx;
    const { db } = state.services;
    if (state.studentView !== undefined) {
      const response = ctx.redirect(`/teach/cohorts/${state.studentView.cohortId}`, 303);
      response.headers.append("Set-Cookie", endStudentView(ctx));
      response.headers.append("Set-Cookie", await createSignOutNote(db, state.learner!));
      return response;
    }
    if (!state.isStaff) throw new HttpError(403, "Only staff can see the site as a student.");
    const cohortId = (await createFieldReader(ctx.req))("cohort");
    const visibleIds = await listVisibleCohortIds(db, state.learner!);
    if (!visibleIds.includes(cohortId)) throw new HttpError(404, "There is no such class.");
    await createTestStudent(db, { cohortId, staffId: state.learner!.id });
    const response = ctx.redirect("/exercises", 303);
    response.headers.append("Set-Cookie", startStudentView(ctx, cohortId));
    return response;
  },
});
