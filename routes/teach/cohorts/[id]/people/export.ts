import { define } from "@/server/site/define.ts";
import { listPeople, writeRoster } from "@/server/classes/roster/list_people.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { actorIdOf, loadCohort } from "@/server/classes/load_cohort.ts";
import { createDownloadResponse } from "@/server/http/download.ts";

export const handler = define.handlers({
  /** Downloads the roster. Recorded in the audit log. */
  async GET(ctx) {
    const { db } = ctx.state.services;
    const cohort = await loadCohort(ctx);
    const people = await listPeople(db, cohort.id);
    const subject = cohort.id;
    await recordAudit(db, { actorId: actorIdOf(ctx), action: "roster.export", subject });
    const text = writeRoster(people);
    return createDownloadResponse(text, { name: "roster.csv", type: "text/csv; charset=utf-8" });
  },
});
