import { isLessonDraft } from "@/lib/draft_name.ts";
import { type LearnerRows, readLearnerRecord } from "./learner_record.ts";
import type { Database } from "@/server/db/schema.ts";
import { isWorkOfCohorts } from "@/server/classes/cohort_staff.ts";
import { listCohortExercises } from "@/server/classes/cohorts.ts";
import { findHiddenNamesRule } from "@/server/classes/cohort_rules.ts";
import type { GradingService } from "@/server/submissions/grading_service.ts";
import {
  type PublicSubmission,
  toPublicSubmission,
} from "@/server/submissions/public_submission.ts";

export interface ExportSources {
  readonly db: Database;
  readonly grading: Pick<GradingService, "submission">;
}

/** Tables with data that is private to the learner, such as sign-in methods. */
const TABLES_NOT_FOR_STAFF = [
  "progress",
  "tokens",
  "passwords",
  "passkeys",
  "identities",
  "reset_links",
  "sessions",
  "audit",
];

/**
 * Writes everything stored about a learner that the reader may see. Reads submissions one by one,
 * since they can be many and long.
 *
 * @param cohortId leaves out the data of other cohorts.
 */
export async function writeLearnerExport(
  sources: ExportSources,
  learnerId: string,
  reader: "learner" | "staff" = "learner",
  cohortId?: string,
): Promise<AsyncIterable<string>> {
  const { db } = sources;
  const submissions = await db.selectFrom("submissions").where("learner_id", "=", learnerId)
    .$if(cohortId !== undefined, (query) => query.where(isWorkOfCohorts(cohortId)))
    .orderBy("id", "desc").select(["id", "slug"]).execute();
  let record = await readLearnerRecord(db, learnerId);
  if (cohortId !== undefined) {
    const slugs = (await listCohortExercises(db, cohortId)).map(({ slug }) => slug);
    record = selectForCohort(record, { cohortId, slugs, ids: submissions.map(({ id }) => id) });
  }
  const tables = reader === "learner" ? record : selectForStaff(record);
  const exportedAt = new Date().toISOString();
  const head = JSON.stringify({ version: 1, exportedAt, tables }, null, 2);
  return (async function* () {
    yield `${head.replace(/\n\}$/, "")},\n  "submissions": [`;
    let separator = "\n";
    for await (const submission of listPublicSubmissions(sources, learnerId, submissions)) {
      yield separator + JSON.stringify(submission);
      separator = ",\n";
    }
    yield "\n  ]\n}\n";
  })();
}

function selectForStaff(record: LearnerRows): LearnerRows {
  const tables = Object.entries(record).filter(([name]) => !TABLES_NOT_FOR_STAFF.includes(name));
  const drafts = record.drafts.filter(({ slug }) => !isLessonDraft(slug as string));
  return { ...Object.fromEntries(tables), drafts };
}

/** Tables whose exported rows do not say which cohort they are about. */
const TABLES_OF_ANY_COHORT = ["notifications", "verdict_history", "cell_changes", "course_people"];

function selectForCohort(
  record: LearnerRows,
  { cohortId, slugs, ids }: { cohortId: string; slugs: unknown[]; ids: unknown[] },
): LearnerRows {
  const belongs = (row: Record<string, unknown>): boolean => {
    if (row.cohort_id) return row.cohort_id === cohortId;
    if (row.submission_id) return ids.includes(row.submission_id);
    return !row.slug || slugs.includes(row.slug);
  };
  const tables = Object.entries(record).filter(([name]) => !TABLES_OF_ANY_COHORT.includes(name));
  return Object.fromEntries(tables.map(([name, rows]) => [name, rows.filter(belongs)]));
}

async function* listPublicSubmissions(
  { db, grading }: ExportSources,
  learnerId: string,
  rows: readonly { readonly id: string; readonly slug: string }[],
): AsyncGenerator<PublicSubmission> {
  for (const { id, slug } of rows) {
    const submission = await grading.submission(id);
    // The submission was deleted in the meantime.
    if (submission === undefined) continue;
    yield toPublicSubmission(submission, await findHiddenNamesRule(db, learnerId, slug));
  }
}
