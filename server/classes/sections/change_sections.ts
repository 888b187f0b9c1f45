import { HttpError } from "fresh";
import { recordAudits } from "@/server/audit/audit.ts";
import { isAmong } from "@/server/db/is_among.ts";
import type { Database } from "@/server/db/schema.ts";
import { refreshLateStandings } from "../grades/standings.ts";
import { type CohortChangeOptions, runCohortChange } from "../run_cohort_change.ts";
import { carrySectionTimes, findSectionRenames } from "./renamed_sections.ts";
import { findSectionNameError, respellSection, SECTIONS_MAX } from "./section_name.ts";
import { listSections, readSectionsOfPeople } from "./sections.ts";

export interface SectionMove {
  /** Ids of members or of roster entries. */
  readonly personIds: readonly string[];
  /** Null for no section. */
  readonly section: string | null;
}

/**
 * Moves people to a section, and notifies members of their new due times.
 *
 * @throws LoweredScoresError if that lowers a score but must not.
 * @throws HttpError 422 if the name is invalid, or the cohort would have too many sections.
 */
export async function setSection(
  db: Database,
  cohortId: string,
  { personIds, section: typed }: SectionMove,
  { actorId, ...options }: CohortChangeOptions,
): Promise<void> {
  const error = findSectionNameError(typed);
  if (error !== undefined) throw new HttpError(422, error);
  await runCohortChange(db, cohortId, options, async (transaction) => {
    // Somebody may have joined since the instructor chose their entry.
    const entries = await transaction.selectFrom("roster").where("cohort_id", "=", cohortId)
      .where(isAmong(transaction, "id", personIds)).select("learner_id").execute();
    const chosenIds = new Set([...personIds, ...entries.map(({ learner_id }) => learner_id)]);
    const people = [...await readSectionsOfPeople(transaction, cohortId)];
    // Only those who stay keep a spelling in use, so a whole section can get another one.
    const kept = people.flatMap(([id, name]) => chosenIds.has(id) ? [] : name ?? []);
    const section = typed && respellSection(typed, [...new Set(kept)]);
    const moved = people.filter(([id, before]) => chosenIds.has(id) && before !== section);
    const changes = people.map(([id, from]) => ({ from, to: chosenIds.has(id) ? section : from }));
    const renames = await findSectionRenames(transaction, cohortId, changes);
    await storeSection(transaction, cohortId, { personIds: moved.map(([id]) => id), section });
    await carrySectionTimes(transaction, cohortId, renames, actorId);
    if (section !== null) await assertSectionCount(transaction, cohortId);
    await recordAudits(
      transaction,
      moved.map(([subject, before]) => ({
        actorId,
        action: "member.section",
        subject,
        detail: { cohort: cohortId, section: `${before ?? "none"} → ${section ?? "none"}` },
      })),
    );
  });
}

/** @throws HttpError 422 if a cohort has too many sections. */
export async function assertSectionCount(transaction: Database, cohortId: string): Promise<void> {
  if ((await listSections(transaction, cohortId)).length <= SECTIONS_MAX) return;
  throw new HttpError(
    422,
    `A class can have at most ${SECTIONS_MAX} sections. Nothing was saved: go back and use fewer.`,
  );
}

/**
 * Gives members the section of their roster entry, or the entry theirs if it has none. Part of each
 * transaction that links the two or changes an entry's section.
 */
export async function syncSections(transaction: Database, cohortId: string): Promise<void> {
  const rows = await transaction.selectFrom("roster")
    .innerJoin("memberships", "memberships.learner_id", "roster.learner_id")
    .where("roster.cohort_id", "=", cohortId)
    .where("memberships.cohort_id", "=", cohortId)
    .whereRef("roster.section", "is distinct from", "memberships.section")
    .select(["memberships.learner_id as id", "roster.section", "memberships.section as own"])
    .execute();
  for (const [section, members] of Map.groupBy(rows, (row) => row.section ?? row.own ?? null)) {
    await storeSection(transaction, cohortId, { personIds: members.map(({ id }) => id), section });
  }
}

/** Stores people's section and recomputes their late scores, as part of a transaction. */
export async function storeSection(
  transaction: Database,
  cohortId: string,
  { personIds, section }: SectionMove,
): Promise<void> {
  const isChosen = (column: string) => isAmong(transaction, column, personIds);
  await transaction.updateTable("memberships").set({ section }).where("cohort_id", "=", cohortId)
    .where(isChosen("learner_id")).execute();
  await transaction.updateTable("roster").set({ section }).where("cohort_id", "=", cohortId)
    .where(({ or }) => or([isChosen("id"), isChosen("learner_id")])).execute();
  const slugs = transaction.selectFrom("section_due_times").where("cohort_id", "=", cohortId)
    .select("slug");
  const exercises = await transaction.selectFrom("cohort_exercises")
    .where("cohort_id", "=", cohortId).where("slug", "in", slugs).selectAll().execute();
  await refreshLateStandings(transaction, cohortId, exercises, personIds);
}
