import { HttpError } from "fresh";
import { isMember } from "@/server/classes/roster/members.ts";
import { isOwner } from "@/server/classes/cohort_staff.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { writeLearnerExport } from "@/server/accounts/learner_export.ts";
import { actorIdOf, loadCohort } from "@/server/classes/load_cohort.ts";
import { define } from "@/server/site/define.ts";
import { createDownloadResponse } from "@/server/http/download.ts";

export const handler = define.handlers({
  /** Downloads a member's work, grades and comments: for an owner, those of all cohorts. Recorded in the audit log. */
  async GET(ctx) {
    const { services } = ctx.state;
    const cohort = await loadCohort(ctx);
    const { learner } = ctx.params;
    if (!await isMember(services.db, cohort.id, learner)) {
      throw new HttpError(404, "This person is not a member of this class.");
    }
    await recordAudit(services.db, {
      actorId: actorIdOf(ctx),
      action: "account.export",
      subject: learner,
      detail: { cohort: cohort.id },
    });
    const textStream = ReadableStream.from(
      await writeLearnerExport(services, learner, "staff", isOwner(ctx) ? undefined : cohort.id),
    );
    return createDownloadResponse(textStream.pipeThrough(new TextEncoderStream()), {
      name: "learner-record.json",
      type: "application/json; charset=utf-8",
    });
  },
});
