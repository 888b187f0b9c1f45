import { isLessonDraft } from "@/lib/draft_name.ts";
import { type LearnerRows, readLearnerRecord } from "./learner_record.ts";
import type { Database } from "@/server/db/schema.ts";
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
 */
export async function writeLearnerExport(
  sources: ExportSources,
  learnerId: string,
  reader: "learner" | "staff" = "learner",
): Promise<AsyncIterable<string>> {
  const record = await readLearnerRecord(sources.db, learnerId);
  const tables = reader === "learner" ? record : selectForStaff(record);
  const exportedAt = new Date().toISOString();
  const head = JSON.stringify({ version: 1, exportedAt, tables }, null, 2);
  return (async function* () {
    yield `${head.replace(/\n\}$/, "")},\n  "submissions": [`;
    let separator = "\n";
    for await (const submission of listPublicSubmissions(sources, learnerId)) {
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

async function* listPublicSubmissions(
  { db, grading }: ExportSources,
  learnerId: string,
): AsyncGenerator<PublicSubmission> {
  const rows = await db.selectFrom("submissions").where("learner_id", "=", learnerId)
    .orderBy("id", "desc").select(["id", "slug"]).execute();
  for (const { id, slug } of rows) {
    const submission = await grading.submission(id);
    // The submission was deleted in the meantime.
    if (submission === undefined) continue;
    yield toPublicSubmission(submission, await findHiddenNamesRule(db, learnerId, slug));
  }
}
