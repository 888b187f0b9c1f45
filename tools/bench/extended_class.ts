import { listCohortExercises } from "@/server/classes/cohorts.ts";
import { giveExtension } from "@/server/classes/due_times/extensions.ts";
import { listMemberIds } from "@/server/classes/roster/list_member_ids.ts";
import { openDatabase } from "@/server/db/open_database.ts";
import type { Database } from "@/server/db/schema.ts";
import { generateClass } from "@/server/site/generator/generate_class.ts";

const CLASS_SIZE = { learners: 600, submissions: 60_000 };
/** Number of exercises for which every learner has an extension before the measurement. */
const EXTENDED_EXERCISE_COUNT = 10;

export const EXTENDED_CLASS_TEXT = `a class of ${CLASS_SIZE.learners} learners with ${
  CLASS_SIZE.submissions.toLocaleString("en")
} submissions and ${
  (CLASS_SIZE.learners * EXTENDED_EXERCISE_COUNT).toLocaleString("en")
} extensions, drawn from a fixed seed`;

/** Provides a data folder with a large class that has many extensions already. */
export async function withExtendedClass<Result>(
  measure: (made: { dataDir: string; db: Database; cohortId: string }) => Promise<Result>,
): Promise<Result> {
  const dataDir = await Deno.makeTempDir();
  const db = await openDatabase(dataDir);
  try {
    const cohortId = await generateClass(db, { root: Deno.cwd(), ...CLASS_SIZE, seed: 1 });
    const exercises = await listCohortExercises(db, cohortId);
    for (const { slug } of exercises.slice(0, EXTENDED_EXERCISE_COUNT)) {
      await giveEverybodyADay(db, cohortId, slug);
    }
    return await measure({ dataDir, db, cohortId });
  } finally {
    await db.destroy();
    await Deno.remove(dataDir, { recursive: true });
  }
}

/** @param slug the exercise; empty for all. */
export async function giveEverybodyADay(db: Database, cohortId: string, slug: string) {
  const learnerIds = await listMemberIds(db, cohortId);
  const extension = { slug, days: 1, percent: null, due_at: null, reason: "Outage", learnerIds };
  await giveExtension(db, cohortId, extension, { actorId: "bench" });
}
