import { HttpError } from "fresh";
import { recordAudits } from "@/server/audit/audit.ts";
import { isAmong } from "@/server/db/is_among.ts";
import type { Database } from "@/server/db/schema.ts";
import { type CohortChangeOptions, runCohortChange } from "../run_cohort_change.ts";
import { carrySectionTimes, findSectionRenames } from "./renamed_sections.ts";
import { findSectionNameError, respellSection, SECTIONS_MAX } from "./section_name.ts";
import { listSections, readSectionsOfPeople } from "./sections.ts";
import { type SectionMove, storeSection } from "./store_sections.ts";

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
