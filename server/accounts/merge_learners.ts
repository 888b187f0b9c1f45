import type { Selectable } from "kysely";
import { withdrawReplacedManualGrades } from "@/server/classes/grades/manual_grades.ts";
import { refreshStandings } from "@/server/classes/grades/standings.ts";
import { listCohortsOfLearner } from "@/server/classes/roster/members.ts";
import { syncSections } from "@/server/classes/sections/store_sections.ts";
import type { Database, DraftTable, Schema } from "@/server/db/schema.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { refreshMistakes } from "@/server/classes/mistakes/refresh_mistakes.ts";
import { refreshVerdictCounts } from "@/server/submissions/regrades/verdict_counts.ts";
import { listTaskRuns, storeTaskRun } from "@/server/practice/task_runs.ts";
import { refreshDeepChecks } from "@/server/submissions/deep_checks/refresh_deep_checks.ts";
import { newId } from "../new_id.ts";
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
  "extensions",
  "notifications",
  "roster",
  "set_aside",
  "hints",
  "solution_openings",
  "shares",
  "request_keys",
] as const satisfies readonly (keyof Schema)[];

/**
 * Tables in which both learners may have the same row, with the column that identifies it. The
 * account's row wins.
 */
const MOVED_UNLESS_DUPLICATE = { memberships: "cohort_id" } as const satisfies Partial<
  Record<keyof Schema, string>
>;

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
  ...Object.keys(MOVED_UNLESS_DUPLICATE),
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
 * memberships. If both have a draft of an exercise in one language, the account's stays the draft,
 * and the other is set aside. Deletes the anonymous learner.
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
    // Anybody may have used the browser before the sign-in.
    await mergeDrafts(transaction, { fromId, intoId, kept: "the account's" });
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
  await mergeDrafts(transaction, { fromId, intoId, kept: "the newer" });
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
  const { memberships } = MOVED_UNLESS_DUPLICATE;
  await db.deleteFrom("memberships").where("learner_id", "=", fromId)
    .where(
      memberships,
      "in",
      db.selectFrom("memberships").where("learner_id", "=", intoId).select(memberships),
    )
    .execute();
  await db.updateTable("memberships").set({ learner_id: intoId }).where("learner_id", "=", fromId)
    .execute();
}

async function mergeDrafts(db: Database, { fromId, intoId, kept }: {
  readonly fromId: string;
  readonly intoId: string;
  /** The draft that stays if both have one. The other is set aside. */
  readonly kept: "the account's" | "the newer";
}): Promise<void> {
  const movedDrafts = await listDrafts(db, fromId);
  const accountDrafts = await listDrafts(db, intoId);
  for (const draft of movedDrafts) {
    const { slug, language } = draft;
    const accountDraft = accountDrafts.find((each) =>
      each.slug === slug && each.language === language
    );
    const isReplaced = accountDraft === undefined ||
      (kept === "the newer" && draft.updated_at > accountDraft.updated_at);
    const [keptDraft, otherDraft] = isReplaced ? [draft, accountDraft] : [accountDraft, draft];
    // Use a higher version than any that a page has loaded, so that pages notice the change.
    const version = Math.max(draft.version, accountDraft?.version ?? 0) + 1;
    const { source, updated_at } = keptDraft;
    const mergedDraft = { source, updated_at, version };
    await db.insertInto("drafts")
      .values({ learner_id: intoId, slug, language, ...mergedDraft })
      .onConflict((conflict) =>
        conflict.columns(["learner_id", "slug", "language"]).doUpdateSet(mergedDraft)
      )
      .execute();
    if (otherDraft !== undefined && otherDraft.source !== source) {
      await storeReplacedDraft(db, intoId, otherDraft);
    }
  }
  await db.deleteFrom("drafts").where("learner_id", "=", fromId).execute();
}

async function listDrafts(db: Database, learnerId: string): Promise<Selectable<DraftTable>[]> {
  return await db.selectFrom("drafts").where("learner_id", "=", learnerId).selectAll().execute();
}

async function storeReplacedDraft(
  db: Database,
  learnerId: string,
  draft: Selectable<DraftTable>,
): Promise<void> {
  const { slug, language, source, updated_at } = draft;
  await db.insertInto("set_aside")
    .values({ id: newId(), learner_id: learnerId, slug, language, source, updated_at })
    .execute();
}
