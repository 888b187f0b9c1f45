import { type DraftVersion, joinDrafts } from "@/lib/draft.ts";
import { keepGradesApart } from "@/server/classes/grades/final_grades.ts";
import { withdrawReplacedManualGrades } from "@/server/classes/grades/manual_grades.ts";
import { refreshStandings } from "@/server/classes/grades/standings.ts";
import { listCohortsOfLearner } from "@/server/classes/roster/members.ts";
import { syncSections } from "@/server/classes/sections/store_sections.ts";
import type { Database, Schema } from "@/server/db/schema.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { refreshMistakes } from "@/server/classes/mistakes/refresh_mistakes.ts";
import { refreshVerdictCounts } from "@/server/submissions/regrades/verdict_counts.ts";
import { listTaskRuns, storeTaskRun } from "@/server/practice/task_runs.ts";
import { refreshDeepChecks } from "@/server/submissions/deep_checks/refresh_deep_checks.ts";
import { listDrafts, readDraft, writeDraft } from "@/server/submissions/drafts.ts";
import { copyProgress } from "./account_progress.ts";

/**
 * Tables whose rows move from the anonymous learner to the account. They cannot conflict with the
 * account's rows.
 */
const MOVED_TABLES = [
  "submissions",
  "failures",
  "mistakes",
  "deep_checks",
  "overrides",
  "checkoffs",
  "kept_attempts",
  "extensions",
  "notifications",
  "roster",
  "hints",
  "solution_openings",
  "shares",
  "request_keys",
] as const satisfies readonly (keyof Schema)[];

/** Tables in which both learners may have a row for the same cohort. The account's row wins. */
const MOVED_UNLESS_DUPLICATE = ["memberships", "removals", "removed_staff"] as const;

/**
 * Tables whose rows are deleted: data that only accounts have, data computed from other tables, and
 * tokens, since a previous user of the browser may have created one, which would give access to the
 * account.
 */
const DELETED_TABLES = [
  "sessions",
  "standings",
  "gradings",
  "tokens",
  "reset_links",
  "student_views",
  "cohort_instructors",
  "cohort_assistants",
  // `mergeLearners` copies runs that are better than the account's.
  "task_runs",
  // `copyProgress` adds it to the account's.
  "progress",
] as const satisfies readonly (keyof Schema)[];

/** All tables that a merge handles. A test compares them with the schema. */
export const MERGED_TABLES: readonly string[] = [
  ...MOVED_TABLES,
  ...MOVED_UNLESS_DUPLICATE,
  ...DELETED_TABLES,
  "drafts",
  // Only `connectAccounts` moves these.
  "passwords",
  "passkeys",
  "identities",
  // A learner with rows in these tables is never merged into another.
  "course_people",
  "sent_scores",
  "cell_changes",
];

/**
 * Moves everything from an anonymous learner to an account: submissions with verdicts, drafts,
 * memberships. If both have the same draft, it keeps both versions, with the account's first.
 * Deletes the anonymous learner.
 */
export async function mergeLearners(db: Database, fromId: string, intoId: string): Promise<void> {
  if (fromId === intoId) return;
  await inTransaction(db, async (transaction) => {
    const anonymousLearner = await transaction.selectFrom("learners")
      .where("id", "=", fromId)
      .select("account_since")
      .executeTakeFirst();
    // The learner stored nothing, or has an account.
    if (anonymousLearner === undefined || anonymousLearner.account_since !== null) return;
    const cohorts = await listCohortsOfLearner(transaction, fromId);
    await moveDrafts(transaction, { fromId, intoId, first: "the account's" });
    await dissolveLearner(transaction, fromId, intoId);
    for (const { id } of cohorts) await syncSections(transaction, id);
  });
}

/**
 * Moves everything from a learner to another and deletes the first, as part of a transaction. The
 * first must have no password, passkey, identity or role.
 */
export async function dissolveLearner(
  transaction: Database,
  fromId: string,
  intoId: string,
): Promise<void> {
  await keepGradesApart(transaction, [fromId, intoId]);
  await moveDrafts(transaction, { fromId, intoId, first: "the newer" });
  await copyProgress(transaction, fromId, intoId);
  for (const run of await listTaskRuns(transaction, fromId)) {
    await storeTaskRun(transaction, { ...run, learner_id: intoId });
  }
  for (const table of MOVED_TABLES) {
    await transaction.updateTable(table).set({ learner_id: intoId })
      .where("learner_id", "=", fromId).execute();
  }
  await mergeMemberships(transaction, fromId, intoId);
  await moveUnlessDuplicate(transaction, fromId, intoId);
  for (const table of DELETED_TABLES) {
    await transaction.deleteFrom(table).where("learner_id", "=", fromId).execute();
  }
  await transaction.deleteFrom("learners").where("id", "=", fromId).execute();
  const graded = await transaction.selectFrom("overrides").where("learner_id", "=", intoId)
    .select("cohort_id").distinct().execute();
  for (const { cohort_id: cohortId } of graded) {
    await withdrawReplacedManualGrades(transaction, { cohortId, learnerId: intoId }, intoId);
  }
  await refreshVerdictCounts(transaction, { learnerId: intoId });
  await refreshMistakes(transaction, { learnerId: intoId });
  await refreshDeepChecks(transaction, { learnerId: intoId });
  await refreshStandings(transaction, { learnerId: intoId });
}

async function mergeMemberships(db: Database, fromId: string, intoId: string): Promise<void> {
  const memberships = await db.selectFrom("memberships").where("learner_id", "=", fromId)
    .select(["cohort_id", "joined_at", "section"]).execute();
  for (const { cohort_id, joined_at, section } of memberships) {
    const update = db.updateTable("memberships").where("cohort_id", "=", cohort_id)
      .where("learner_id", "=", intoId);
    // Opening times spare work from before joining, so a second account must not make that time later.
    await update.set({ joined_at }).where("joined_at", ">", joined_at).execute();
    await update.set({ section }).where("section", "is", null).execute();
  }
}

async function moveUnlessDuplicate(db: Database, fromId: string, intoId: string): Promise<void> {
  const selectCohorts = (table: typeof MOVED_UNLESS_DUPLICATE[number]) =>
    db.selectFrom(table).where("learner_id", "=", intoId).select("cohort_id");
  for (const table of MOVED_UNLESS_DUPLICATE) {
    const settled = table === "removed_staff"
      ? selectCohorts(table)
      : selectCohorts("memberships").union(selectCohorts("removals"));
    await db.deleteFrom(table).where("learner_id", "=", fromId).where("cohort_id", "in", settled)
      .execute();
    await db.updateTable(table).set({ learner_id: intoId }).where("learner_id", "=", fromId)
      .execute();
  }
}

async function moveDrafts(db: Database, { fromId, intoId, first }: {
  readonly fromId: string;
  readonly intoId: string;
  /** The version that pages open if both learners have one. */
  readonly first: "the account's" | "the newer";
}): Promise<void> {
  for (const moved of await listDrafts(db, fromId)) {
    const key = { learnerId: intoId, slug: moved.slug, language: moved.language };
    const own = await readDraft(db, key);
    const isMovedFirst = own.summary.updatedAt === null ||
      (first === "the newer" && moved.summary.updatedAt! > own.summary.updatedAt);
    const opened = isMovedFirst ? moved : own;
    const { versions, seen } = joinDrafts(own.draft, moved.draft);
    const isOpened = ({ text }: DraftVersion) => Number(text === opened.summary.source);
    await writeDraft(db, key, {
      draft: { versions: versions.toSorted((a, b) => isOpened(b) - isOpened(a)), seen },
      // API clients notice the change by a number that none of them has seen.
      version: Math.max(moved.summary.version, own.summary.version) + 1,
      updatedAt: opened.summary.updatedAt!,
    });
  }
  await db.deleteFrom("drafts").where("learner_id", "=", fromId).execute();
}
