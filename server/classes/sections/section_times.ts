/** Sections' own due times. A section has one only where its cohort has one too. */
import { recordAudits } from "@/server/audit/audit.ts";
import type { Database, SectionDueTimeTable } from "@/server/db/schema.ts";
import { refreshLateStandings } from "../grades/standings.ts";
import { readSectionTimes } from "./sections.ts";

export interface SectionTimeChange extends Pick<SectionDueTimeTable, "section" | "slug"> {
  /** Null to use the cohort's time. */
  readonly due_at: string | null;
}

/**
 * Changes sections' due times, and deletes those of exercises that have left the cohort or lost
 * their due time. Part of a transaction that has stored the cohort's own times.
 */
export async function storeSectionTimes(
  transaction: Database,
  cohortId: string,
  changes: readonly SectionTimeChange[],
  actorId: string,
): Promise<void> {
  await replaceTimes(transaction, cohortId, changes);
  await recordAudits(
    transaction,
    changes.map(({ section, slug, due_at }) => ({
      actorId,
      action: "cohort.exercise",
      subject: `${cohortId}/${slug}`,
      detail: { section, due: due_at ?? "with the class" },
    })),
  );
}

/** Moves sections' due times. Call it after moving the cohort's own times. */
export async function moveSectionTimes(
  transaction: Database,
  cohortId: string,
  move: (dueAt: string) => string,
): Promise<void> {
  const changes = (await readSectionTimes(transaction, cohortId))
    .map((time) => ({ ...time, due_at: move(time.due_at) }));
  await replaceTimes(transaction, cohortId, changes);
}

async function replaceTimes(
  db: Database,
  cohortId: string,
  changes: readonly SectionTimeChange[],
): Promise<void> {
  const oldTimes = await readSectionTimes(db, cohortId);
  const deletion = db.deleteFrom("section_due_times").where("cohort_id", "=", cohortId);
  for (const { section, slug, due_at } of changes) {
    await deletion.where("section", "=", section).where("slug", "=", slug).execute();
    if (due_at === null) continue;
    await db.insertInto("section_due_times").values({ cohort_id: cohortId, section, slug, due_at })
      .execute();
  }
  const dueExercises = db.selectFrom("cohort_exercises").where("cohort_id", "=", cohortId)
    .where("due_at", "is not", null);
  const dropped = await deletion.where("slug", "not in", dueExercises.select("slug"))
    .returning("slug").execute();
  const slugs = new Set([...changes, ...dropped].map(({ slug }) => slug));
  const times = [...oldTimes, ...await dueExercises.selectAll().execute()];
  await refreshLateStandings(db, cohortId, times.filter(({ slug }) => slugs.has(slug)));
}
