import { recordAudit } from "@/server/audit/audit.ts";
import { writeCohortArchive } from "@/server/archives/write_cohort_archive.ts";
import { listExportObstacles, refuseExport } from "@/server/classes/grades/export_obstacles.ts";
import { listPeople } from "@/server/classes/roster/list_people.ts";
import { actorIdOf, listCohortExerciseEntries, loadCohort } from "@/server/classes/load_cohort.ts";
import { define } from "@/server/site/define.ts";
import { createDownloadResponse } from "@/server/http/download.ts";

export const handler = define.handlers({
  /**
   * Downloads the whole cohort as a file that other sites can import. Recorded in the audit log.
   */
  async GET(ctx) {
    const { db } = ctx.state.services;
    const cohort = await loadCohort(ctx);
    const people = await listPeople(db, cohort.id);
    const exercises = await listCohortExerciseEntries(ctx, cohort.id);
    const obstacles = await listExportObstacles(db, { cohort, people, exercises });
    // The archive contains grader errors and open claims, so its copy can deal with them.
    refuseExport(obstacles.filter(({ kind }) => kind !== "grader error" && kind !== "open claims"));
    const subject = cohort.id;
    await recordAudit(db, { actorId: actorIdOf(ctx), action: "cohort.export", subject });
    return createDownloadResponse(
      writeCohortArchive(db, cohort) as ReadableStream<Uint8Array<ArrayBuffer>>,
      {
        name: "cohort.truthlab.gz",
        type: "application/gzip",
      },
    );
  },
});
