import { HttpError } from "fresh";
import { recordAudit } from "@/server/audit/audit.ts";
import { readCheckoffStates } from "@/server/classes/checkoffs/checkoff_states.ts";
import {
  listClaimObstacles,
  listExportObstacles,
  listIdentityObstacles,
  refuseExport,
} from "@/server/classes/grades/export_obstacles.ts";
import {
  type Grade,
  listGradePages,
  withholdPendingScores,
  writeGradesJson,
} from "@/server/classes/grades/grades.ts";
import { readSchedule } from "@/server/classes/due_times/schedule.ts";
import { listExportedPeople } from "@/server/classes/grades/list_exported_people.ts";
import { inSnapshot } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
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
    const { searchParams } = ctx.url;
    const format = searchParams.get("format") ?? "csv";
    const gradebook = GRADEBOOK_FORMATS.find((each) => each === format);
    if (gradebook === undefined && format !== "csv" && format !== "json") {
      throw new HttpError(400, `Grades come as ${GRADEBOOK_FORMATS.join(", ")}, csv or json.`);
    }
    const includesMarks = gradebook !== undefined && searchParams.get("checkoffs") === "on";
    const countsMissingAsZero = searchParams.get("missing") === "0";
    // Other requests change the class while the file is being written.
    const parts = await inSnapshot(
      db,
      async (snapshot) =>
        gradebook === undefined ? await writeDetails(snapshot, scope, format) : [
          await writeGradebook(snapshot, scope, {
            gradebook,
            includesMarks,
            countsMissingAsZero,
          }),
        ],
    );
    await recordAudit(db, {
      actorId: actorIdOf(ctx),
      action: "grade.export",
      subject: scope.cohort.id,
      detail: { format, ...scope.detail, ...includesMarks && { checkoffs: "included" } },
    });
    const extension = format === "json" ? "json" : "csv";
    const name = `grades${gradebook ? `-${gradebook}` : ""}${scope.fileSuffix}.${extension}`;
    const type = `${format === "json" ? "application/json" : "text/csv"}; charset=utf-8`;
    const body = ReadableStream.from(parts).pipeThrough(new TextEncoderStream());
    return createDownloadResponse(body, { name, type });
  },
});

type ExportScope = Awaited<ReturnType<typeof loadExportScope>>;

async function writeGradebook(
  db: Database,
  scope: ExportScope,
  { gradebook, includesMarks, countsMissingAsZero }: {
    readonly gradebook: typeof GRADEBOOK_FORMATS[number];
    readonly includesMarks: boolean;
    readonly countsMissingAsZero: boolean;
  },
): Promise<string> {
  const { cohort: { id }, section } = scope;
  const schedule = await readSchedule(db, id);
  const people = await listExportedPeople(db, id, section);
  refuseExport(await listExportObstacles(db, { ...scope, people }));
  const everybody = section === undefined ? people : await listExportedPeople(db, id);
  refuseExport(
    listIdentityObstacles(id, everybody)
      .filter(({ kind }) => kind !== "namesakes" || gradebook === "canvas"),
  );
  return await writeGradebookCsv(gradebook, {
    ...scope,
    schedule,
    people,
    countsMissingAsZero,
    grades: await collectGrades(listGradePages(db, id, scope)),
    checkoffs: includesMarks ? await readCheckoffStates(db, id, { schedule }) : undefined,
  });
}

/** Detailed grades leave out the scores that are pending, and need not wait for them. */
async function writeDetails(db: Database, scope: ExportScope, format: string): Promise<string[]> {
  const { id, name, time_zone: timeZone } = scope.cohort;
  refuseExport(await listClaimObstacles(db, id));
  const pages = withholdPendingScores(db, id, listGradePages(db, id, scope));
  return await Array.fromAsync(
    format === "csv" ? writeGradesCsv(pages) : writeGradesJson({ id, name, timeZone }, pages),
  );
}

async function collectGrades(
  pages: AsyncIterable<readonly Grade[]>,
): Promise<ReadonlyMap<string, Grade>> {
  const grades = new Map<string, Grade>();
  for await (const page of pages) {
    for (const grade of page) grades.set(gradeKey(grade.learnerId, grade.slug), grade);
  }
  return grades;
}
