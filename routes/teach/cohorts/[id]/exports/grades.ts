import { HttpError } from "fresh";
import { recordAudit } from "@/server/audit/audit.ts";
import { readCheckoffStates } from "@/server/classes/checkoffs/checkoff_states.ts";
import {
  listClaimObstacles,
  listExportObstacles,
  refuseExport,
} from "@/server/classes/grades/export_obstacles.ts";
import {
  type Grade,
  listGradePages,
  withholdPendingScores,
  writeGradesJson,
} from "@/server/classes/grades/grades.ts";
import { actorIdOf } from "@/server/classes/load_cohort.ts";
import { loadExportScope } from "@/server/classes/grades/load_export_scope.ts";
import { define } from "@/server/site/define.ts";
import {
  GRADEBOOK_FORMATS,
  gradeKey,
  writeGradebookCsv,
} from "@/server/classes/grades/gradebook_csv.ts";
import { writeGradesCsv } from "@/server/classes/grades/grades_csv.ts";
import { createDownloadResponse } from "@/server/http/download.ts";

export const handler = define.handlers({
  /**
   * Downloads grades for a gradebook or as CSV or JSON, for all exercises or one. Recorded in the
   * audit log.
   */
  async GET(ctx) {
    const { db } = ctx.state.services;
    const scope = await loadExportScope(ctx);
    const { cohort, schedule, fileSuffix } = scope;
    const format = ctx.url.searchParams.get("format") ?? "csv";
    const gradebook = GRADEBOOK_FORMATS.find((each) => each === format);
    if (gradebook === undefined && format !== "csv" && format !== "json") {
      throw new HttpError(400, `Grades come as ${GRADEBOOK_FORMATS.join(", ")}, csv or json.`);
    }
    // Detailed grades leave out the scores that are pending, and need not wait for them.
    refuseExport(
      gradebook === undefined
        ? await listClaimObstacles(db, cohort.id)
        : await listExportObstacles(db, scope),
    );
    const includesMarks = gradebook !== undefined && ctx.url.searchParams.get("checkoffs") === "on";
    await recordAudit(db, {
      actorId: actorIdOf(ctx),
      action: "grade.export",
      subject: cohort.id,
      detail: { format, ...scope.detail, ...includesMarks && { checkoffs: "included" } },
    });
    const pages = listGradePages(db, cohort.id, scope);
    if (gradebook !== undefined) {
      const text = await writeGradebookCsv(gradebook, {
        ...scope,
        countsMissingAsZero: ctx.url.searchParams.get("missing") === "0",
        grades: await collectGrades(pages),
        checkoffs: includesMarks
          ? await readCheckoffStates(db, cohort.id, { schedule })
          : undefined,
      });
      const name = `grades-${gradebook}${fileSuffix}.csv`;
      return createDownloadResponse(text, { name, type: "text/csv; charset=utf-8" });
    }
    const name = `grades${fileSuffix}.${format}`;
    const { id, name: title, time_zone: timeZone } = cohort;
    const finalPages = withholdPendingScores(db, id, pages);
    const [parts, type] = format === "csv"
      ? [writeGradesCsv(finalPages), "text/csv; charset=utf-8"]
      : [
        writeGradesJson({ id, name: title, timeZone }, finalPages),
        "application/json; charset=utf-8",
      ];
    const body = ReadableStream.from(parts).pipeThrough(new TextEncoderStream());
    return createDownloadResponse(body, { name, type });
  },
});

async function collectGrades(
  pages: AsyncIterable<readonly Grade[]>,
): Promise<ReadonlyMap<string, Grade>> {
  const grades = new Map<string, Grade>();
  for await (const page of pages) {
    for (const grade of page) grades.set(gradeKey(grade.learnerId, grade.slug), grade);
  }
  return grades;
}
