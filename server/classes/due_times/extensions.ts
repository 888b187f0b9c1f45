import { newId } from "@/lib/new_id.ts";
import type { Extension } from "./learner_due_time.ts";
import type { Database, ExtensionTable } from "@/server/db/schema.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";
import { recordAudit, recordAudits } from "@/server/audit/audit.ts";
import { type CohortChangeOptions, runCohortChange } from "../run_cohort_change.ts";
import { refreshLateStandings, refreshStandings } from "../grades/standings.ts";
import { listPeople } from "../roster/list_people.ts";
import { removeCopyOfEntry } from "./transfer_roster_extensions.ts";
import { listCohortExercises } from "../cohorts.ts";

/** A new extension, which gives some people of a cohort more time for an exercise. */
export interface NewExtension extends Extension {
  readonly learnerIds: readonly string[];
  /** Roster entries of people who have not joined. They get the extension when they join. */
  readonly entryIds?: readonly string[];
  /** 1 to excuse the people instead: see `excuses.ts`. */
  readonly is_excuse?: 1;
  /** Reason, which the learner can read. */
  readonly reason: string;
}

/**
 * Gives people more time, in addition to their earlier extensions. Recomputes late scores, which
 * can only rise.
 */
export async function giveExtension(
  db: Database,
  cohortId: string,
  { learnerIds, entryIds = [], ...extension }: NewExtension,
  { actorId }: Pick<CohortChangeOptions, "actorId">,
): Promise<void> {
  const { slug, days, percent, due_at: due, reason } = extension;
  await runCohortChange(db, cohortId, {}, async (transaction) => {
    const recipients = await findRecipients(transaction, cohortId, learnerIds, entryIds);
    const action = {
      cohort_id: cohortId,
      ...extension,
      author_id: actorId,
      created_at: await chooseCreationTime(transaction, cohortId),
    };
    for (const batch of splitIntoBatches(recipients)) {
      await transaction.insertInto("extensions")
        .values(batch.map((recipient) => ({ id: newId(), ...recipient, ...action })))
        .execute();
    }
    const memberIds = recipients.flatMap(({ learner_id }) => learner_id ?? []);
    const exercises = (await listCohortExercises(transaction, cohortId))
      .filter((exercise) => slug === "" || exercise.slug === slug);
    await refreshLateStandings(transaction, cohortId, exercises, memberIds);
    await recordAudits(
      transaction,
      recipients.map(({ learner_id, entry_id }) => ({
        actorId,
        action: "extension.give",
        subject: learner_id ?? entry_id!,
        detail: { cohort: cohortId, exercise: slug || "all", days, percent, due, reason },
      })),
    );
  });
}

/**
 * Returns the account and the roster entry of each chosen person. They are read in the transaction,
 * since somebody may have joined or left since the instructor chose them.
 */
async function findRecipients(
  db: Database,
  cohortId: string,
  learnerIds: readonly string[],
  entryIds: readonly string[],
): Promise<Pick<ExtensionTable, "learner_id" | "entry_id">[]> {
  const chosenIds = new Set<string | null | undefined>([...learnerIds, ...entryIds]);
  return (await listPeople(db, cohortId))
    .filter(({ entryId, member }) => chosenIds.has(entryId) || chosenIds.has(member?.id))
    .map(({ entryId, member }) => ({ learner_id: member?.id ?? null, entry_id: entryId }));
}

/**
 * Returns the current time, or a later one if the cohort already has extensions of that time. The
 * time tells which extensions come from one action: see `identifyAction`.
 */
async function chooseCreationTime(db: Database, cohortId: string): Promise<string> {
  const latest = await findLatestCreationTime(db, cohortId);
  return new Date(Math.max(Date.now(), latest === null ? 0 : Date.parse(latest) + 1)).toISOString();
}

/** Returns when the cohort's newest extension was given; null if it has none. */
export async function findLatestCreationTime(
  db: Database,
  cohortId: string,
): Promise<string | null> {
  const { latest } = await db.selectFrom("extensions").where("cohort_id", "=", cohortId)
    .select(({ fn }) => fn.max<string | null>("created_at").as("latest"))
    .executeTakeFirstOrThrow();
  return latest;
}

/** Removes an extension. Recomputes late scores. */
export async function removeExtension(
  db: Database,
  cohortId: string,
  id: string,
  { actorId, ...options }: CohortChangeOptions,
): Promise<void> {
  await runCohortChange(db, cohortId, options, async (transaction) => {
    const removedExtension = await transaction.deleteFrom("extensions")
      .where("cohort_id", "=", cohortId)
      .where("id", "=", id)
      .returningAll()
      .executeTakeFirst();
    if (removedExtension === undefined) return;
    const { learner_id: learnerId, entry_id: entryId, slug } = removedExtension;
    if (learnerId !== null) {
      await removeCopyOfEntry(transaction, removedExtension);
      await refreshStandings(transaction, { cohortId, learnerId, slug: slug || undefined });
    }
    await recordAudit(transaction, {
      actorId,
      action: "extension.remove",
      subject: learnerId ?? entryId!,
      detail: { cohort: cohortId, exercise: slug || "all" },
    });
  });
}
