import type { Random } from "@/engine/world/random.ts";
import { changeCohortExercises, listCohortExercises } from "@/server/classes/cohorts.ts";
import { addCalendarDays } from "@/server/classes/due_times/zoned_time.ts";
import { giveExtension } from "@/server/classes/due_times/extensions.ts";
import type { CheckoffTable, Database } from "@/server/db/schema.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";
import { formatId } from "../../new_id.ts";
import { TIME_ZONE } from "./plan_term.ts";

/** Default author of everything that staff have done in a generated class. */
export const ACTOR_ID = "generate";

const EARLY_SLUG = "vector-clock";
const SEEN_SHARE = 0.85;

/** Marks most of those who have passed one exercise. The others are still waiting. */
export async function addCheckoffs(
  db: Database,
  random: Random,
  { cohortId, actorId, slug, nowMs }: {
    readonly slug: string;
    readonly actorId: string;
    readonly cohortId: string;
    readonly nowMs: number;
  },
): Promise<void> {
  const passes = await db.selectFrom("standings").where("cohort_id", "=", cohortId)
    .where("slug", "=", slug).where("state", "=", "passed")
    .orderBy("learner_id").select(["cohort_id", "learner_id", "slug", "passed_at"]).execute();
  const checkoffs = passes.filter(() => random.chance(SEEN_SHARE)).map(({ passed_at, ...key }) => {
    const passedMs = Date.parse(passed_at!);
    const createdMs = Math.floor(passedMs + random.unit() * (nowMs - passedMs));
    const created_at = new Date(createdMs).toISOString();
    const id = formatId(createdMs, 0);
    return { id, ...key, ...drawMark(random), author_id: actorId, created_at };
  });
  for (const batch of splitIntoBatches(checkoffs)) {
    await db.insertInto("checkoffs").values(batch).execute();
  }
}

function drawMark(random: Random): Pick<CheckoffTable, "mark" | "note"> {
  if (random.chance(0.8)) return { mark: "explained", note: "" };
  return random.chance(0.7)
    ? { mark: "partly", note: "Clear on the usual case, less so on failures." }
    : { mark: "come back", note: "Draw a run with a lost message, and bring it along." };
}

export const SECTIONS = ["Lab 1", "Lab 2", "Lab 3"] as const;

/** Makes every exercise due a day later for the last section. */
export async function addSectionTimes(db: Database, cohortId: string): Promise<void> {
  const sectionTimes = (await listCohortExercises(db, cohortId)).map(({ slug, due_at }) => ({
    section: SECTIONS[2],
    slug,
    due_at: new Date(addCalendarDays(Date.parse(due_at!), 1, TIME_ZONE)).toISOString(),
  }));
  const changes = { set: [], removed: [], sectionTimes };
  await changeCohortExercises(db, cohortId, changes, { actorId: ACTOR_ID });
}

/** Gives a few learners more time, and excuses two. */
export async function addExtensions(
  db: Database,
  random: Random,
  { cohortId, actorId, slug, learnerIds }: {
    readonly actorId: string;
    readonly cohortId: string;
    readonly slug: string;
    readonly learnerIds: readonly string[];
  },
): Promise<void> {
  const extensions = [
    { slug: "", days: null, percent: 25, reason: "Agreed with the accessibility office" },
    { slug, days: 3, percent: null, reason: "Illness" },
    { slug, days: 2, percent: null, reason: "Away at a competition" },
    { slug, days: null, percent: null, is_excuse: 1, reason: "In the hospital" },
    { slug: EARLY_SLUG, days: null, percent: null, is_excuse: 1, reason: "Family emergency" },
  ] as const;
  for (const [index, id] of random.shuffle(learnerIds).slice(0, extensions.length).entries()) {
    const extension = { ...extensions[index], due_at: null, learnerIds: [id] };
    await giveExtension(db, cohortId, extension, { actorId });
  }
}
