import { newId } from "../../new_id.ts";
import type { Extension } from "./learner_due_time.ts";
import type { Database, ExtensionTable } from "@/server/db/schema.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";
import { recordAudits } from "@/server/audit/audit.ts";
import { type CohortChangeOptions, runCohortChange } from "../run_cohort_change.ts";
import { refreshLateStandings, refreshStandings } from "../grades/standings.ts";
import { readSchedule } from "./schedule.ts";
import { listPeople, type Person } from "../roster/list_people.ts";
import { removeCopyOfEntry } from "./transfer_roster_extensions.ts";
import { listCohortExercises } from "../cohorts.ts";
import type { RequestContext } from "@/server/learners/request_context.ts";

/** A new extension, which gives some people of a cohort more time for an exercise. */
export interface NewExtension extends Extension {
  readonly learnerIds: readonly string[];
  /** Roster entries of people who have not joined. They get the extension when they join. */
  readonly entryIds?: readonly string[];
  /** 1 to excuse the people instead: see `excuses.ts`. */
  readonly is_excuse?: 1;
  /** Reason, which those who have joined can read. */
  readonly reason: string;
}

/**
 * Gives people more time, in addition to their earlier extensions. Recomputes late scores, which
 * can only rise.
 */
export async function giveExtension(
  db: Database,
  cohortId: string,
  extension: NewExtension,
  { actorId }: Pick<CohortChangeOptions, "actorId">,
): Promise<void> {
  await runCohortChange(db, cohortId, {}, async (transaction) => {
    const chosenIds = [...extension.learnerIds, ...extension.entryIds ?? []];
    const people = await findPeople(transaction, cohortId, chosenIds);
    const created_at = await chooseCreationTime(transaction, cohortId);
    await storeExtensions(transaction, cohortId, people, { ...extension, actorId, created_at });
    const memberIds = people.flatMap(({ member }) => member?.id ?? []);
    const exercises = (await listCohortExercises(transaction, cohortId))
      .filter(({ slug }) => extension.slug === "" || extension.slug === slug);
    await refreshLateStandings(transaction, cohortId, exercises, memberIds);
  });
}

/** Excuses people from exercises. An excuse that somebody already has keeps its reason. */
export async function giveExcuses(
  db: Database,
  cohortId: string,
  { personIds, slugs, reason }: {
    readonly personIds: readonly string[];
    readonly slugs: readonly string[];
    readonly reason: string;
  },
  { actorId }: Pick<CohortChangeOptions, "actorId">,
): Promise<void> {
  const excuse = {
    days: null,
    percent: null,
    due_at: null,
    is_excuse: 1,
    reason,
    actorId,
  } as const;
  await runCohortChange(db, cohortId, {}, async (transaction) => {
    const people = await findPeople(transaction, cohortId, personIds);
    const { isExcused } = await readSchedule(transaction, cohortId);
    const created_at = await chooseCreationTime(transaction, cohortId);
    for (const slug of slugs) {
      const others = people.filter(({ member, entryId }) =>
        !isExcused(member?.id ?? entryId!, slug)
      );
      await storeExtensions(transaction, cohortId, others, { ...excuse, slug, created_at });
    }
  });
}

async function storeExtensions(
  transaction: Database,
  cohortId: string,
  people: readonly Person[],
  extension: Omit<NewExtension, "learnerIds"> & Readonly<Record<"actorId" | "created_at", string>>,
): Promise<void> {
  const { slug, days, percent, due_at, is_excuse = 0, reason, actorId, created_at } = extension;
  const shared = {
    cohort_id: cohortId,
    slug,
    days,
    percent,
    due_at,
    is_excuse,
    reason,
    created_at,
  };
  const amount = is_excuse ? {} : { days, percent, due: due_at };
  for (const batch of splitIntoBatches(people)) {
    await transaction.insertInto("extensions").values(batch.map(({ member, entryId }) => ({
      ...shared,
      id: newId(),
      learner_id: member?.id ?? null,
      entry_id: entryId,
      author_id: actorId,
    }))).execute();
  }
  await recordAudits(
    transaction,
    people.map(({ member, entryId }) => ({
      actorId,
      action: is_excuse ? "excuse.give" : "extension.give",
      subject: member?.id ?? entryId!,
      detail: { cohort: cohortId, exercise: slug || "all", ...amount, reason },
    })),
  );
}

/**
 * Finds people by the id of their account or roster entry. Call it in the transaction, since
 * somebody may have joined or left since the instructor chose them.
 */
async function findPeople(
  db: Database,
  cohortId: string,
  ids: readonly (string | null)[],
): Promise<Person[]> {
  const chosenIds = new Set<string | null | undefined>(ids.filter((id) => id !== null));
  return (await listPeople(db, cohortId))
    .filter(({ entryId, member }) => chosenIds.has(entryId) || chosenIds.has(member?.id));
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

/** Removes an extension or an excuse. Recomputes late scores. */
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
    const { learner_id: learnerId, slug, is_excuse } = removedExtension;
    if (is_excuse) await removeOtherExcuses(transaction, removedExtension);
    if (learnerId !== null) {
      await removeCopyOfEntry(transaction, removedExtension);
      await refreshStandings(transaction, { cohortId, learnerId, slug: slug || undefined });
    }
    await recordRemovals(transaction, [removedExtension], actorId);
  });
}

/** Like `removeExtension`, for everything that was given in the same action. */
export async function removeExtensionsOfAction(
  db: Database,
  cohortId: string,
  id: string,
  { actorId, ...options }: CohortChangeOptions,
): Promise<void> {
  await runCohortChange(db, cohortId, options, async (transaction) => {
    const action = await transaction.selectFrom("extensions").where("cohort_id", "=", cohortId)
      .where("id", "=", id).select(["cohort_id", "created_at", "is_excuse", "author_id"])
      .executeTakeFirst();
    if (action === undefined) return;
    const removed = await transaction.deleteFrom("extensions").where((each) => each.and(action))
      .returningAll().execute();
    const memberIds = removed.flatMap(({ learner_id }) => learner_id ?? []);
    const exercises = await listCohortExercises(transaction, cohortId);
    await refreshLateStandings(transaction, cohortId, exercises, memberIds);
    await recordRemovals(transaction, removed, actorId);
  });
}

function recordRemovals(db: Database, rows: ExtensionTable[], actorId: string): Promise<void> {
  return recordAudits(
    db,
    rows.map(({ cohort_id, learner_id, entry_id, slug, is_excuse }) => ({
      actorId,
      action: is_excuse ? "excuse.remove" : "extension.remove",
      subject: learner_id ?? entry_id!,
      detail: { cohort: cohort_id, exercise: slug || "all" },
    })),
  );
}

/** Removes the person's other excuses from the same exercise, which a merge can leave. */
async function removeOtherExcuses(transaction: Database, removed: ExtensionTable): Promise<void> {
  const { cohort_id, learner_id, entry_id, slug } = removed;
  for (const person of await findPeople(transaction, cohort_id, [learner_id, entry_id])) {
    await transaction.deleteFrom("extensions")
      .where((each) => each.and({ cohort_id, slug, is_excuse: 1 }))
      .where((each) =>
        each("entry_id", "=", person.entryId).or("learner_id", "=", person.member?.id ?? null)
      )
      .execute();
  }
}

/** Assistants may take back only the extensions that they gave themselves. */
export function mayRemoveExtension(
  { isInstructor, learner }: RequestContext["state"],
  { is_excuse, author_id }: ExtensionTable,
): boolean {
  return isInstructor || (!is_excuse && author_id === learner?.id);
}

export function findExtension(
  db: Database,
  cohortId: string,
  id: string,
): Promise<ExtensionTable | undefined> {
  return db.selectFrom("extensions").where("cohort_id", "=", cohortId).where("id", "=", id)
    .selectAll().executeTakeFirst();
}
