/** Finds what upgrades have changed for an instructor's cohorts. Each change is shown once. */
import type { LanguageName } from "@/languages/languages.ts";
import type { Database } from "@/server/db/schema.ts";
import type { Learner } from "@/server/learners/request_context.ts";
import { countStaleVerdicts, type GraderVersion } from "./stale_verdicts.ts";
import { listCohortInstructors } from "@/server/classes/cohort_instructors.ts";
import { listCohorts, type StoredCohort } from "@/server/classes/cohorts.ts";

export interface CohortChanges {
  readonly cohort: StoredCohort;
  /** A language that the site did not have when the cohort was created. */
  readonly newLanguage?: LanguageName;
  /** Exercises in which members have verdicts from an earlier version of the grading. */
  readonly slugs: readonly string[];
}

interface Change {
  /** Differs for each later upgrade that changes the same thing again. */
  readonly key: string;
  readonly cohort: StoredCohort;
  readonly language?: LanguageName;
  readonly slug?: string;
}

export async function listUnseenChanges(
  db: Database,
  instructor: Learner,
  graders: readonly GraderVersion[],
): Promise<CohortChanges[]> {
  const row = await db.selectFrom("learners").where("id", "=", instructor.id)
    .select("seen_changes").executeTakeFirst();
  const seenKeys = new Set<string>(JSON.parse(row?.seen_changes ?? "[]"));
  const unseen = (await listChanges(db, instructor, graders)).filter(({ key }) =>
    !seenKeys.has(key)
  );
  return [...Map.groupBy(unseen, ({ cohort }) => cohort)].map(([cohort, changes]) => ({
    cohort,
    newLanguage: changes.find(({ language }) => language !== undefined)?.language,
    slugs: changes.flatMap(({ slug }) => slug ?? []),
  }));
}

export async function markChangesSeen(
  db: Database,
  instructor: Learner,
  graders: readonly GraderVersion[],
): Promise<void> {
  const keys = (await listChanges(db, instructor, graders)).map(({ key }) => key);
  await db.updateTable("learners").where("id", "=", instructor.id)
    .set({ seen_changes: JSON.stringify(keys) }).execute();
}

async function listChanges(
  db: Database,
  { id, role }: Learner,
  graders: readonly GraderVersion[],
): Promise<Change[]> {
  const changes: Change[] = [];
  for (const cohort of await listCohorts(db)) {
    if (cohort.archived_at !== null) continue;
    const isTheirs = role === "owner" ||
      (await listCohortInstructors(db, cohort.id)).some((each) => each.id === id);
    if (!isTheirs) continue;
    const language = cohort.new_language;
    if (language !== null) changes.push({ key: `${cohort.id} ${language}`, cohort, language });
    const stale = await countStaleVerdicts(db, graders, {
      cohortId: cohort.id,
      instructorId: null,
    });
    for (const { slug, graderHash, engineHash } of graders) {
      const key = [cohort.id, slug, graderHash.slice(0, 8), engineHash.slice(0, 8)].join(" ");
      if (stale.get(slug)!.submissions > 0) changes.push({ key, cohort, slug });
    }
  }
  return changes;
}
