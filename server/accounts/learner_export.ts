import { readLearnerRecord } from "./learner_record.ts";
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

/**
 * Writes everything stored about a learner that they may see. Reads submissions one by one, since
 * they can be many and long.
 *
 * @param except tables to leave out.
 */
export async function writeLearnerExport(
  sources: ExportSources,
  learnerId: string,
  except: readonly string[] = [],
): Promise<AsyncIterable<string>> {
  const { tables, ...rest } = await createExportHead(sources, learnerId);
  const exportedTables = Object.entries(tables).filter(([name]) => !except.includes(name));
  const head = JSON.stringify({ ...rest, tables: Object.fromEntries(exportedTables) }, null, 2);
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

async function createExportHead({ db }: ExportSources, learnerId: string) {
  const tables = await readLearnerRecord(db, learnerId);
  return { version: 1, exportedAt: new Date().toISOString(), tables } as const;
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
