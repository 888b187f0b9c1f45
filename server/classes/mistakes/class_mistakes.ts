import { type RawBuilder, sql } from "kysely";
import type { CheckResult } from "@/engine/types.ts";
import { ROOT } from "@/files/root.ts";
import type { Database } from "@/server/db/schema.ts";
import { readExercise } from "@/server/exercises/exercises.ts";
import { readStages } from "@/server/exercises/read_stages.ts";
import { sortByName } from "@/server/people/compare_names.ts";
import { rosterName } from "@/server/people/roster_names.ts";
import { describeStage } from "./class_stages.ts";
import { describeMistake } from "./describe_mistake.ts";
import { type ExerciseScope, selectUnpassed } from "./select_unpassed.ts";

/** Identifies a mistake of a class. */
interface MistakeId extends ExerciseScope {
  /** See `MISTAKE_KEY`, `JOINED_KEY` and `DATED_KEY_PATTERN`. */
  readonly key: string;
}

/** Members whose latest programs for an exercise fail in the same way. */
export interface ClassMistake extends MistakeId {
  readonly count: number;
  /** True if the analysis found no name, so the programs share only a failed check or a verdict. */
  readonly isSymptom: boolean;
  /** The words after "12 programs": see `describeMistake`. */
  readonly predicate: string;
  /** Id of the newest of these submissions. */
  readonly exampleId: string;
  /** The members, sorted by name. At most `namesMax`. */
  readonly learners: readonly { readonly id: string; readonly name: string }[];
}

export interface MistakeQuery {
  readonly slugs: readonly string[];
  /** Default: the whole cohort. */
  readonly section?: string;
  /** If true, a symptom is one row. Default: the programs that may still get a name have their own. */
  readonly joinsWaiting?: boolean;
  /** Only the mistake with this key. */
  readonly key?: string;
  /** Maximum number of mistakes. Default: all. */
  readonly limit?: number;
  /** Maximum number of names for each mistake. Default: all. */
  readonly namesMax?: number;
}

const NAME_KEY = sql`case when mistakes.is_starter = 1 then 'starter'
  else 'like.' || mistakes.family end`;
const SYMPTOM_KEY = sql`coalesce('check.' || mistakes.check_name, mistakes.verdict)`;
/** Condition on a row of `mistakes`: the program may still get a name. */
const IS_WAITING = sql<boolean>`(mistakes.state <> 'done' and mistakes.verdict <> 'not gradable')`;
/** SQL for the key of a row of `mistakes`. Rows with the same key and exercise are one mistake. */
const MISTAKE_KEY = sql<string>`coalesce(${NAME_KEY},
  case when ${IS_WAITING} then 'waiting.' else '' end || ${SYMPTOM_KEY})`;
/** Prefix of the key for all programs with a symptom and no name, waiting or not. */
const JOINED_PREFIX = "any.";
const JOINED_KEY = sql<string>`coalesce(${NAME_KEY}, ${sql.lit(JOINED_PREFIX)} || ${SYMPTOM_KEY})`;
/** Key in bookmarks with `?mistake=unnamed`, for all programs that load and have no name. */
const UNNAMED_KEY = "unnamed";
/**
 * The key of a group with waiting programs ends in the time at which it was listed. Programs that
 * have been analyzed since then stay in that group, so a page's links lead to the people that it shows.
 */
const DATED_KEY_PATTERN = /^(any\.|waiting\.).+~(\d{13})$/;

/** Returns the SQL that gives rows keys of the same kind as this one. */
function selectKeyLike(key: string): RawBuilder<string> {
  const [, prefix, listedMs] = DATED_KEY_PATTERN.exec(key) ?? [];
  if (prefix !== undefined) {
    return sql`(case when mistakes.analyzed_ms >= ${sql.lit(Number(listedMs))}
      then ${sql.lit(prefix)} || ${SYMPTOM_KEY}
      else ${selectKeyLike(prefix)} end || ${sql.lit(`~${listedMs}`)})`;
  }
  if (key !== UNNAMED_KEY) return key.startsWith(JOINED_PREFIX) ? JOINED_KEY : MISTAKE_KEY;
  return sql`coalesce(${NAME_KEY}, case mistakes.verdict when 'not gradable' then mistakes.verdict
    else ${sql.lit(UNNAMED_KEY)} end)`;
}

/**
 * Lists the mistakes that members of a cohort have now, the most common first. In a tie, named
 * mistakes come first. A member counts once for each exercise that they have not
 * passed, with their latest graded program.
 */
export async function listClassMistakes(
  db: Database,
  cohortId: string,
  { slugs, section, key, joinsWaiting = false, limit, namesMax }: MistakeQuery,
): Promise<ClassMistake[]> {
  if (slugs.length === 0) return [];
  const listedMs = Date.now();
  const groupKey = joinsWaiting ? JOINED_KEY : selectKeyLike(key ?? "");
  const groups = await selectMistakes(db, cohortId, section)
    .where("standings.slug", "in", slugs)
    .$if(key !== undefined, (query) => query.where(groupKey, "=", key!))
    .groupBy(["standings.slug", groupKey])
    .select((each) => [
      "standings.slug",
      groupKey.as("key"),
      each.fn.countAll().as("count"),
      each.fn.count(NAME_KEY).as("namedCount"),
      each.fn.countAll().filterWhere(IS_WAITING).as("waitingCount"),
      each.fn.max("mistakes.submission_id").$notNull().as("exampleId"),
    ])
    .orderBy("count", "desc")
    .orderBy((each) => each.fn.count("mistakes.family"), "desc")
    .orderBy("exampleId", "desc")
    .$if(limit !== undefined, (query) => query.limit(limit!))
    .execute();
  const mistakes = await Promise.all(groups.map(async ({ namedCount, waitingCount, ...group }) => {
    const count = Number(group.count);
    const isDated = DATED_KEY_PATTERN.test(group.key);
    const isNamed = Number(namedCount) > 0 && !isDated;
    const waiting = isNamed ? 0 : Number(waitingCount);
    const linkKey = waiting > 0 && key === undefined ? `${group.key}~${listedMs}` : group.key;
    const mistake = {
      ...group,
      key: linkKey,
      section,
      count,
      isSymptom: !isNamed && waiting === 0,
    };
    const predicate = group.key === UNNAMED_KEY
      ? `${count === 1 ? "fails" : "fail"} for reasons that Truthlab has not identified`
      : await describeMistakeOf(db, group.exampleId, count, { usesName: !isDated });
    const learners = (await listLearnersWithMistake(db, cohortId, mistake)).slice(0, namesMax);
    // The example's learner may have submitted again since the first query.
    if (predicate === undefined) return [];
    return { ...mistake, predicate: predicate + describeWaiting(waiting, count), learners };
  }));
  return mistakes.flat();
}

function describeWaiting(waitingCount: number, count: number): string {
  if (waitingCount === 0) return "";
  const share = waitingCount === count ? "" : `${waitingCount.toLocaleString("en")} `;
  return ` (${share}waiting to be analyzed)`;
}

/** Lists the submissions that have a mistake now, the newest first. */
export async function listExampleIds(
  db: Database,
  cohortId: string,
  mistake: MistakeId,
): Promise<string[]> {
  const rows = await selectGroup(db, cohortId, mistake)
    .select((each) => each.ref("mistakes.submission_id").$notNull().as("id"))
    .orderBy("id", "desc")
    .execute();
  return rows.map(({ id }) => id);
}

/** Lists the members who have a mistake now, sorted by name. */
async function listLearnersWithMistake(
  db: Database,
  cohortId: string,
  mistake: MistakeId,
): Promise<ClassMistake["learners"]> {
  const rows = await selectGroup(db, cohortId, mistake)
    .innerJoin("learners", "learners.id", "standings.learner_id")
    .select(["learners.id", rosterName(cohortId).as("name")])
    .orderBy("learners.id")
    .execute();
  return sortByName(rows);
}

/** What is wrong with a member's latest graded program for an exercise. */
export interface LearnerMistake {
  readonly submissionId: string;
  /** The words after "The latest program": see `describeMistake`. */
  readonly predicate: string;
  /** For example, "Stage 2: Votes". Undefined if the program has no known stage. */
  readonly stage?: string;
}

/** Returns a member's mistake in each exercise that they have not passed yet, by slug. */
export async function readLearnerMistakes(
  db: Database,
  cohortId: string,
  learnerId: string,
): Promise<Map<string, LearnerMistake>> {
  const rows = await selectMistakes(db, cohortId).where("standings.learner_id", "=", learnerId)
    .select(["standings.slug", "mistakes.stage"])
    .select((each) => each.ref("mistakes.submission_id").$notNull().as("submissionId"))
    .execute();
  const mistakes = new Map<string, LearnerMistake>();
  for (const { slug, submissionId, stage: number } of rows) {
    const predicate = await describeMistakeOf(db, submissionId, 1);
    const stage = number === null ? undefined : describeStage(await readStages(ROOT, slug), number);
    if (predicate !== undefined) mistakes.set(slug, { submissionId, predicate, stage });
  }
  return mistakes;
}

function selectMistakes(db: Database, cohortId: string, section?: string) {
  return selectUnpassed(db, cohortId, section).where("mistakes.verdict", "is not", null);
}

function selectGroup(db: Database, cohortId: string, { slug, section, key }: MistakeId) {
  return selectMistakes(db, cohortId, section).where("standings.slug", "=", slug)
    .where(selectKeyLike(key), "=", key);
}

/** Returns `describeMistake` for a submission, or undefined if the submission has no mistake. */
export async function describeMistakeOf(
  db: Database,
  id: string,
  count: number,
  { usesName = true }: { readonly usesName?: boolean } = {},
): Promise<string | undefined> {
  const mistake = await db.selectFrom("mistakes").where("submission_id", "=", id)
    .select(["slug", "is_starter", "does", "check_name", "verdict"]).executeTakeFirst();
  if (mistake === undefined) return undefined;
  const { check_name: name } = mistake;
  const does = usesName ? mistake.does : null;
  const check = does === null && name !== null ? await findCheck(db, id, name) : undefined;
  const isStarter = usesName && mistake.is_starter === 1;
  const exercise = isStarter ? await readExercise(ROOT, mistake.slug) : undefined;
  return describeMistake(
    { ...mistake, does, isStarter, continues: exercise?.continues, check },
    count,
  );
}

/** Reads a check from the verdict, since today's suite may have other checks or other words. */
async function findCheck(db: Database, id: string, name: string): Promise<CheckResult | undefined> {
  const verdict = await db.selectFrom("verdicts").where("submission_id", "=", id).select("json")
    .executeTakeFirst();
  const { checks }: { checks?: CheckResult[] } = JSON.parse(verdict?.json ?? "{}");
  return checks?.find((check) => check.name === name);
}
