import { recordAudit } from "@/server/audit/audit.ts";
import { writeCheckoffsCsv } from "@/server/classes/checkoffs/students.ts";
import { actorIdOf } from "@/server/classes/load_cohort.ts";
import { listClaimObstacles, refuseExport } from "@/server/classes/grades/export_obstacles.ts";
import { loadExportScope } from "@/server/classes/grades/load_export_scope.ts";
import { createDownloadResponse } from "@/server/http/download.ts";
import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  /** Downloads the marks of checkoffs as CSV. Recorded in the audit log. */
  async GET(ctx) {
    const { db } = ctx.state.services;
    const { cohort: { id }, exercises, section, fileSuffix, detail } = await loadExportScope(ctx);
    refuseExport(await listClaimObstacles(db, id));
    const slugs = exercises.map(({ slug }) => slug);
    const actorId = actorIdOf(ctx);
    await recordAudit(db, { actorId, action: "checkoff.export", subject: id, detail });
    const text = ReadableStream.from(writeCheckoffsCsv(db, id, slugs, section));
    const file = { name: `checkoffs${fileSuffix}.csv`, type: "text/csv; charset=utf-8" };
    return createDownloadResponse(text.pipeThrough(new TextEncoderStream()), file);
  },
});
