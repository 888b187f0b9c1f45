import { HttpError } from "fresh";
import { recordAudit } from "@/server/audit/audit.ts";
import { listExportObstacles, refuseExport } from "@/server/classes/grades/export_obstacles.ts";
import { loadExportScope } from "@/server/classes/grades/load_export_scope.ts";
import { listProgramPaths, writeProgramsZip } from "@/server/classes/grades/programs_zip.ts";
import { actorIdOf } from "@/server/classes/load_cohort.ts";
import { createDownloadResponse } from "@/server/http/download.ts";
import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  /** Downloads the programs that count as a ZIP file. Recorded in the audit log. */
  async GET(ctx) {
    const { db } = ctx.state.services;
    const scope = await loadExportScope(ctx);
    refuseExport(await listExportObstacles(db, scope));
    const { cohort: { id }, people, exercises, fileSuffix, detail } = scope;
    const paths = await listProgramPaths(db, id, people, exercises.map(({ slug }) => slug));
    if (paths.size === 0) {
      throw new HttpError(404, "There is nothing to download: no program counts here yet.");
    }
    const actorId = actorIdOf(ctx);
    await recordAudit(db, { actorId, action: "program.export", subject: id, detail });
    const file = { name: `programs${fileSuffix}.zip`, type: "application/zip" };
    return createDownloadResponse(ReadableStream.from(writeProgramsZip(db, paths)), file);
  },
});
