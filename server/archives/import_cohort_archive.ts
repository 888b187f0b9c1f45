import { refreshStandingsOfMembers } from "@/server/classes/grades/standings.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";
import { refreshMistakes } from "@/server/classes/mistakes/refresh_mistakes.ts";
import { refreshVerdictCounts } from "@/server/submissions/regrades/verdict_counts.ts";
import type { ArchiveFile } from "./archive_file.ts";
import type { ArchiveLine, CohortLine } from "./archive_line.ts";
import { ArchiveRows } from "./archive_rows.ts";
import {
  abandonImport,
  beginImport,
  completeImport,
  type ImportIdentity,
  recordProgress,
} from "./imported_cohorts.ts";
import { readCohortArchive } from "./read_cohort_archive.ts";
import { refreshDeepChecks } from "@/server/submissions/deep_checks/refresh_deep_checks.ts";

/** Progress when the whole file is stored. The rest is for computing counts and standings. */
const STORED_PERCENT = 90;

/** Number of members whose counts and standings are computed in one transaction. */
const MEMBERS_PER_TRANSACTION = 10;

/** One transaction of an import, and the progress that it reaches. */
interface Step {
  readonly percent: number;
  run(transaction: Database): Promise<void>;
}

/**
 * Creates a new cohort from an archive, with new ids, so that existing data stays unchanged. Its
 * members are learners without an account. Verdicts are stored byte for byte, including the hashes
 * of their graders. If it fails, it abandons the import: call `removeAbandonedImports` afterwards.
 *
 * @returns false if the instructor has imported the file before, or another process took over.
 * @throws RequestError if the file is invalid.
 */
export async function importCohortArchive(
  db: Database,
  file: ArchiveFile,
  identity: ImportIdentity,
): Promise<boolean> {
  const lines = readCohortArchive(file.read());
  let cohortId: string | undefined;
  try {
    cohortId = await beginImport(db, (await lines.next()).value as CohortLine, identity);
    if (cohortId === undefined) return false;
    const steps = listSteps(lines, file, { cohortId, actorId: identity.actorId });
    return await runSteps(db, cohortId, steps);
  } catch (error) {
    if (cohortId !== undefined) await abandonImport(db, cohortId);
    throw error;
  } finally {
    await lines.return(undefined);
  }
}

/** Runs each step in its own transaction. Returns false if the import is abandoned meanwhile. */
async function runSteps(db: Database, cohortId: string, steps: AsyncIterable<Step>) {
  for await (const { percent, run } of steps) {
    const hasRun = await inTransaction(db, async (transaction) => {
      if (!await recordProgress(transaction, cohortId, Math.floor(percent))) return false;
      await run(transaction);
      return true;
    });
    if (!hasRun) return false;
  }
  return true;
}

async function* listSteps(
  lines: AsyncIterable<ArchiveLine>,
  file: ArchiveFile,
  { cohortId, actorId }: { readonly cohortId: string; readonly actorId: string },
): AsyncGenerator<Step> {
  const rows = new ArchiveRows(cohortId);
  const insertBatch = (transaction: Database) => rows.insertBatch(transaction);
  for await (const line of lines) {
    rows.add(line);
    if (rows.isBatchFull) yield { percent: STORED_PERCENT * file.progress(), run: insertBatch };
  }
  yield { percent: STORED_PERCENT, run: insertBatch };
  const groups = splitIntoBatches(rows.learnerIds, MEMBERS_PER_TRANSACTION);
  for (const [index, learnerIds] of groups.entries()) {
    yield {
      percent: STORED_PERCENT + (100 - STORED_PERCENT) * index / groups.length,
      async run(transaction) {
        for (const learnerId of learnerIds) {
          await refreshVerdictCounts(transaction, { learnerId });
          await refreshMistakes(transaction, { learnerId });
          await refreshDeepChecks(transaction, { learnerId });
        }
        await refreshStandingsOfMembers(transaction, cohortId, learnerIds);
      },
    };
  }
  const members = rows.learnerIds.length;
  yield {
    percent: 100,
    run: (transaction) => completeImport(transaction, cohortId, { actorId, members }),
  };
}
