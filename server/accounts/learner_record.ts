import { sql } from "kysely";
import type { Database, Schema } from "@/server/db/schema.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { eraseTexts } from "@/server/db/erase_texts.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { findLearner } from "@/server/learners/learners.ts";
import { leaveRemainsToClasses } from "./class_remains.ts";

type Column<Name extends keyof Schema> = keyof Schema[Name] & string;

/** All tables with rows that refer to a learner or a submission. */
type LearnerTableName =
  | "learners"
  | "audit"
  | {
    [Name in keyof Schema]: Extract<Column<Name>, "learner_id" | "submission_id"> extends never
      ? never
      : Name;
  }[keyof Schema];

/**
 * Describes which columns of a table a learner can export, and what happens to its rows when the
 * learner is deleted.
 */
export interface LearnerTableRules<Name extends keyof Schema = keyof Schema> {
  /** Column that refers to the learner, directly or through a submission. */
  readonly by: "id" | "learner_id" | "actor_id" | "submission_id";
  /** Exported columns. Excludes secrets and data that learners may not see. */
  readonly exportedColumns: readonly Column<Name>[];
  /**
   * Treatment of the rows when the learner is deleted: "free" keeps a row without the learner's id,
   * "keep" keeps all of it.
   */
  readonly atDeletion: "remove" | "free" | "keep";
}

const REMOVED_WITH_LEARNER = { atDeletion: "remove" } as const;
const ROWS_OF_LEARNER = { by: "learner_id", ...REMOVED_WITH_LEARNER } as const;
const ROWS_OF_SUBMISSION = { by: "submission_id", ...REMOVED_WITH_LEARNER } as const;

/**
 * All tables with learners' data, in deletion order: a table comes before the tables that it refers
 * to. A missing table is a type error, and fails a test.
 */
export const LEARNER_TABLES: { readonly [Name in LearnerTableName]: LearnerTableRules<Name> } = {
  // Verdicts of dry runs are not part of the learner's record.
  regrade_jobs: { ...ROWS_OF_SUBMISSION, exportedColumns: [] },
  verdict_history: {
    ...ROWS_OF_SUBMISSION,
    exportedColumns: ["submission_id", "verdict", "score", "created_at", "replaced_at", "reason"],
  },
  remarks: {
    ...ROWS_OF_SUBMISSION,
    exportedColumns: ["submission_id", "cohort_id", "line", "text", "created_at"],
  },
  // A class's rules may hide the name of a mistake.
  mistakes: { ...ROWS_OF_LEARNER, exportedColumns: ["submission_id", "slug", "shown_at"] },
  // The export of submissions contains these three, as far as learners may see them.
  deep_checks: { ...ROWS_OF_LEARNER, exportedColumns: [] },
  failures: { ...ROWS_OF_LEARNER, exportedColumns: [] },
  verdicts: { ...ROWS_OF_SUBMISSION, exportedColumns: [] },
  class_submissions: {
    ...ROWS_OF_SUBMISSION,
    exportedColumns: ["submission_id", "cohort_id", "status"],
  },
  kept_attempts: {
    ...ROWS_OF_LEARNER,
    exportedColumns: ["cohort_id", "slug", "language", "created_at", "verdict", "score"],
  },
  gradings: { ...ROWS_OF_LEARNER, exportedColumns: [] },
  standings: {
    ...ROWS_OF_LEARNER,
    exportedColumns: [
      ...["cohort_id", "slug", "state", "score", "is_late", "attempts", "first_at"] as const,
      ...["last_at", "passed_at", "attempts_to_pass", "updated_at"] as const,
    ],
  },
  overrides: {
    ...ROWS_OF_LEARNER,
    exportedColumns: [
      "cohort_id",
      "slug",
      "state",
      "score",
      "reason",
      "created_at",
      "withdrawn_at",
    ],
  },
  checkoffs: {
    ...ROWS_OF_LEARNER,
    exportedColumns: ["cohort_id", "slug", "mark", "note", "created_at"],
  },
  extensions: {
    ...ROWS_OF_LEARNER,
    exportedColumns: [
      "cohort_id",
      "slug",
      "days",
      "percent",
      "due_at",
      "reason",
      "created_at",
      "is_excuse",
    ],
  },
  notifications: {
    ...ROWS_OF_LEARNER,
    exportedColumns: ["kind", "slug", "text", "created_at", "read_at"],
  },
  // A teacher's feedback is the platform's to show, and may be hidden there.
  cell_changes: {
    ...ROWS_OF_LEARNER,
    exportedColumns: ["slug", "old_score", "new_score", "reason", "created_at"],
  },
  sent_scores: {
    ...ROWS_OF_LEARNER,
    exportedColumns: ["cohort_id", "slug", "score", "sent_at", "found_score"],
  },
  course_people: { ...ROWS_OF_LEARNER, exportedColumns: ["course_id", "role", "email"] },
  student_views: { ...ROWS_OF_LEARNER, exportedColumns: ["cohort_id"] },
  cohort_instructors: { ...ROWS_OF_LEARNER, exportedColumns: ["cohort_id", "added_at"] },
  cohort_assistants: {
    ...ROWS_OF_LEARNER,
    exportedColumns: ["cohort_id", "added_at", "is_invited"],
  },
  removed_staff: { ...ROWS_OF_LEARNER, exportedColumns: ["cohort_id", "role"] },
  memberships: {
    ...ROWS_OF_LEARNER,
    exportedColumns: ["cohort_id", "joined_at", "email", "section"],
  },
  removals: { ...ROWS_OF_LEARNER, exportedColumns: ["cohort_id", "removed_at", "email", "entry"] },
  // The roster belongs to the instructor: deleting a learner only frees the entry.
  roster: {
    by: "learner_id",
    exportedColumns: ["cohort_id", "name", "email", "student_number", "added_at", "section"],
    atDeletion: "free",
  },
  drafts: {
    ...ROWS_OF_LEARNER,
    exportedColumns: [
      "slug",
      "language",
      "source",
      "version",
      "versions",
      "begun_at",
      "updated_at",
    ],
  },
  hints: { ...ROWS_OF_LEARNER, exportedColumns: ["slug", "number", "shown_at"] },
  solution_openings: { ...ROWS_OF_LEARNER, exportedColumns: ["slug", "opened_at"] },
  shares: {
    ...ROWS_OF_LEARNER,
    exportedColumns: ["id", "kind", "slug", "promise", "content", "language", "created_at"],
  },
  task_runs: { ...ROWS_OF_LEARNER, exportedColumns: ["task", "steps", "actions", "created_at"] },
  progress: { ...ROWS_OF_LEARNER, exportedColumns: ["entries"] },
  // The site cannot read these answers: only a repeat of the request can decrypt one.
  request_keys: { ...ROWS_OF_LEARNER, exportedColumns: [] },
  tokens: { ...ROWS_OF_LEARNER, exportedColumns: ["name", "created_at", "used_at"] },
  passwords: { ...ROWS_OF_LEARNER, exportedColumns: ["email", "changed_at"] },
  passkeys: { ...ROWS_OF_LEARNER, exportedColumns: ["name", "created_at", "used_at"] },
  identities: {
    ...ROWS_OF_LEARNER,
    exportedColumns: ["issuer", "subject", "created_at", "verified_email"],
  },
  reset_links: { ...ROWS_OF_LEARNER, exportedColumns: ["created_at", "expires_at"] },
  sessions: {
    ...ROWS_OF_LEARNER,
    exportedColumns: ["created_at", "used_at", "expires_at", "means", "browser"],
  },
  // Audit entries have ids instead of names, and `eraseTexts` removes their free texts.
  audit: {
    by: "actor_id",
    exportedColumns: ["created_at", "action", "subject", "detail"],
    atDeletion: "keep",
  },
  // Exported separately, by code that knows which fields of a verdict learners may see.
  submissions: { ...ROWS_OF_LEARNER, exportedColumns: [] },
  learners: {
    by: "id",
    ...REMOVED_WITH_LEARNER,
    exportedColumns: ["id", "name", "role", "created_at", "account_since", "wants_mail"],
  },
};

export type LearnerRows = Readonly<Record<string, readonly Record<string, unknown>[]>>;

/** Reads all data stored about a learner, by table, except submissions and verdicts. */
export async function readLearnerRecord(db: Database, learnerId: string): Promise<LearnerRows> {
  const tables: [string, readonly Record<string, unknown>[]][] = [];
  for (const [table, description] of listLearnerTables().toReversed()) {
    if (description.exportedColumns.length === 0) continue;
    const rows = await db.selectFrom(table)
      .where(createLearnerFilter(db, description, learnerId))
      .select(description.exportedColumns as never[])
      .execute();
    tables.push([table, rows]);
  }
  return Object.fromEntries(tables);
}

/**
 * Deletes a learner with their data, including submissions, and records the request in the audit
 * log. Classes keep their record: see `leaveRemainsToClasses`. The verdict of a running grading is
 * discarded.
 */
export async function deleteLearner(db: Database, learnerId: string): Promise<void> {
  await inTransaction(db, async (transaction) => {
    // Record nothing if no data was stored about the learner.
    if (await findLearner(transaction, learnerId) === undefined) return;
    const { ids, names } = await readIdentifiers(transaction, learnerId);
    const entryIds = await leaveRemainsToClasses(transaction, learnerId);
    await deleteLearnerRows(transaction, learnerId);
    await eraseTexts(transaction, [learnerId, ...entryIds, ...ids], names);
    const entry = { actorId: learnerId, action: "account.delete", subject: learnerId } as const;
    await recordAudit(transaction, entry);
  });
}

/** Reads the ids and names by which `eraseTexts` finds the texts about a learner. */
async function readIdentifiers(db: Database, learnerId: string) {
  const read = async <Name extends LearnerTableName>(table: Name, column: Column<Name>) => {
    const rows = await db.selectFrom(table as LearnerTableName)
      .where(createLearnerFilter(db, LEARNER_TABLES[table] as LearnerTableRules, learnerId))
      .select(sql.ref<string | null>(column).as("value")).execute();
    return rows.flatMap(({ value }) => value ?? []);
  };
  const removedEntries = (await read("removals", "entry")).map((entry) => JSON.parse(entry));
  return {
    ids: [...await read("submissions", "id"), ...await read("notifications", "announcement_id")],
    names: [
      ...await read("learners", "name"),
      ...await read("passwords", "email"),
      ...await read("memberships", "email"),
      ...removedEntries.flatMap(({ name, email }): string[] => [name, email ?? name]),
    ],
  };
}

/** Deletes a learner and all their data, without an audit entry. */
export async function deleteLearnerRows(transaction: Database, learnerId: string): Promise<void> {
  for (const [table, description] of listLearnerTables()) {
    const belongsToLearner = createLearnerFilter(transaction, description, learnerId);
    if (description.atDeletion === "remove") {
      await transaction.deleteFrom(table).where(belongsToLearner).execute();
    } else if (description.atDeletion === "free") {
      await transaction.updateTable(table).set({ learner_id: null } as never).where(
        belongsToLearner,
      )
        .execute();
    }
  }
}

export function listLearnerTables(): [LearnerTableName, LearnerTableRules][] {
  return Object.entries(LEARNER_TABLES) as [LearnerTableName, LearnerTableRules][];
}

/**
 * Returns a condition that selects a learner's rows. Untyped, since the column depends on the
 * table.
 */
function createLearnerFilter(db: Database, { by }: LearnerTableRules, learnerId: string): never {
  return ((each: (...parts: unknown[]) => unknown) => {
    if (by !== "submission_id") return each(by, "=", learnerId);
    const submissionIds = db.selectFrom("submissions").where("learner_id", "=", learnerId).select(
      "id",
    );
    return each(by, "in", submissionIds);
  }) as never;
}
