/**
 * The row of a cohort that comes from an archive. An import takes many transactions, so the row
 * says how far it is: see `import_key` and `import_percent` in `server/db/schema.ts`.
 */
import { recordAudit } from "@/server/audit/audit.ts";
import { isCohortInstructor, storeInstructor } from "@/server/classes/cohort_instructors.ts";
import { followRulesInCohort } from "@/server/classes/due_times/follow_time_zone_rules.ts";
import { createJoinCode } from "@/server/classes/roster/join_code.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { CohortTable, Database } from "@/server/db/schema.ts";
import { newId } from "../new_id.ts";
import type { CohortLine } from "./archive_line.ts";

/** An instructor's import of a file. */
export interface ImportIdentity {
  /** Value for the column `import_key`. */
  readonly key: string;
  readonly actorId: string;
}

export type ImportedCohort = Pick<CohortTable, "id" | "name" | "import_percent">;

export async function findImportedCohort(
  db: Database,
  key: string,
): Promise<ImportedCohort | undefined> {
  return await db.selectFrom("cohorts").where("import_key", "=", key)
    .select(["id", "name", "import_percent"]).executeTakeFirst();
}

/**
 * Creates the cohort of an import. Abandons an unfinished import of the same file, whose process may
 * have died.
 *
 * @returns the cohort's id, or undefined if the instructor already has a cohort from this file.
 */
export function beginImport(
  db: Database,
  line: CohortLine,
  { key, actorId }: ImportIdentity,
): Promise<string | undefined> {
  return inTransaction(db, async (transaction) => {
    const earlier = await findImportedCohort(transaction, key);
    if (earlier !== undefined) {
      // A cohort gets its instructor when its import is complete.
      if (await isCohortInstructor(transaction, earlier.id, actorId)) return undefined;
      await transaction.updateTable("cohorts").set({ import_key: null })
        .where("id", "=", earlier.id).execute();
    }
    const [id, now] = [newId(), new Date().toISOString()];
    await transaction.insertInto("cohorts")
      .values({
        id,
        name: line.name,
        time_zone: line.timeZone,
        clock_times: line.clockTimes === undefined ? null : JSON.stringify(line.clockTimes),
        join_code: createJoinCode(),
        created_at: now,
        // Nobody can join an archived cohort, and its rules do not apply.
        archived_at: line.archived?.at ?? now,
        counts_until: line.archived?.countsUntil ?? null,
        late_rule: line.lateRule,
        late_percent: line.latePercent,
        hidden_names: line.hiddenNames,
        solutions_open: line.solutionsOpen,
        languages: line.languages ?? "all",
        languages_since: line.languagesSince ?? now,
        late_refused_since: line.lateRefusedSince ?? null,
        late_percent_before: line.latePercentBefore ?? null,
        late_days_max: line.lastDay?.days ?? null,
        late_days_since: line.lastDay?.since ?? null,
        import_key: key,
        import_percent: 0,
      })
      .execute();
    return id;
  });
}

/**
 * Stores an import's progress. Call it first in each of the import's transactions.
 *
 * @returns false if the import has been abandoned, and must store nothing more.
 */
export async function recordProgress(
  transaction: Database,
  cohortId: string,
  percent: number,
): Promise<boolean> {
  const { numUpdatedRows } = await transaction.updateTable("cohorts")
    .set({ import_percent: percent })
    .where("id", "=", cohortId)
    .where("import_key", "is not", null)
    .executeTakeFirst();
  return numUpdatedRows > 0n;
}

/** Completes an import, as part of a transaction. The cohort opens, unless it was archived. */
export async function completeImport(
  transaction: Database,
  cohortId: string,
  { actorId, members }: { readonly actorId: string; readonly members: number },
): Promise<void> {
  const update = transaction.updateTable("cohorts").where("id", "=", cohortId);
  await update.set({ import_percent: null }).execute();
  await update.set({ archived_at: null }).where("counts_until", "is", null).execute();
  await storeInstructor(transaction, cohortId, actorId);
  await followRulesInCohort(transaction, cohortId);
  const detail = { members };
  await recordAudit(transaction, { actorId, action: "cohort.import", subject: cohortId, detail });
}

/** Lists the cohorts whose import is running, was interrupted, or was abandoned. */
export async function listUnfinishedImports(db: Database): Promise<ImportedCohort[]> {
  return await db.selectFrom("cohorts").where("import_percent", "is not", null)
    .select(["id", "name", "import_percent"]).execute();
}

/**
 * Abandons an unfinished import.
 *
 * @param atPercent abandon it only if its progress is still this.
 */
export async function abandonImport(
  db: Database,
  cohortId: string,
  atPercent?: number,
): Promise<void> {
  await db.updateTable("cohorts").set({ import_key: null })
    .where("id", "=", cohortId)
    .where("import_percent", "is not", null)
    .$if(atPercent !== undefined, (query) => query.where("import_percent", "=", atPercent!))
    .execute();
}
