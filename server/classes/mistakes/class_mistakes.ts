import { sql } from "kysely";
import type { CheckResult } from "@/engine/types.ts";
import type { Database } from "@/server/db/schema.ts";
import { sortByName } from "@/server/people/compare_names.ts";
import { rosterName } from "@/server/people/roster_names.ts";
import { selectStaffMemberIds } from "../roster/staff_members.ts";
import { describeMistake } from "./describe_mistake.ts";

/** Identifies a mistake of a class. */
interface MistakeId {
  readonly slug: string;
  /** The family's id, otherwise the first broken check, otherwise the verdict: see `MISTAKE_KEY`. */
  readonly key: string;
}

/** Members whose latest programs for an exercise fail in the same way. */
export interface ClassMistake extends MistakeId {
  readonly count: number;
  /** The words after "12 programs": see `describeMistake`. */
  readonly predicate: string;
  /** Id of the newest of these submissions. */
  readonly exampleId: string;
  /** The members, sorted by name. At most `namesMax`. */
  readonly learners: readonly { readonly id: string; readonly name: string }[];
}

export interface MistakeQuery {
  readonly slugs: readonly string[];
  /** Only the mistake with this key. */
  readonly key?: string;
  /** Maximum number of mistakes. Default: all. */
  readonly limit?: number;
  /** Maximum number of names for each mistake. Default: all. */
  readonly namesMax?: number;
}

/** SQL for the key of a row of `mistakes`. Rows with the same key and exercise are one mistake. */
const MISTAKE_KEY = sql<string>`coalesce('like.' || mistakes.family,
  'check.' || mistakes.check_name, mistakes.verdict)`;

/**
 * Lists the mistakes that members of a cohort have now, the most common first. A member counts once
 * for each exercise that they have not passed, with their latest graded program.
 */
export async function listClassMistakes(
  db: Database,
  cohortId: string,
  { slugs, key, limit, namesMax }: MistakeQuery,
): Promise<ClassMistake[]> {
  if (slugs.length === 0) return [];
  const groups = await selectMistakes(db, cohortId, slugs)
    .$if(key !== undefined, (query) => query.where(MISTAKE_KEY, "=", key!))
    .groupBy(["mistakes.slug", MISTAKE_KEY])
    .select((each) => [
      "mistakes.slug",
      MISTAKE_KEY.as("key"),
      each.fn.countAll().as("count"),
      each.fn.max("mistakes.submission_id").as("exampleId"),
    ])
    .orderBy("count", "desc")
    .orderBy("exampleId", "desc")
    .$if(limit !== undefined, (query) => query.limit(limit!))
    .execute();
  const mistakes = await Promise.all(groups.map(async (group) => {
    const count = Number(group.count);
    const predicate = await describeMistakeOf(db, group.exampleId, count);
    const learners = (await listLearnersWithMistake(db, cohortId, group)).slice(0, namesMax);
    // The example's learner may have submitted again since the first query.
    return predicate === undefined ? [] : { ...group, count, predicate, learners };
  }));
  return mistakes.flat();
}

/** Lists the members who have a mistake now, sorted by name. */
async function listLearnersWithMistake(
  db: Database,
  cohortId: string,
  { slug, key }: MistakeId,
): Promise<ClassMistake["learners"]> {
  const rows = await selectMistakes(db, cohortId, [slug])
    .innerJoin("learners", "learners.id", "mistakes.learner_id")
    .where(MISTAKE_KEY, "=", key)
    .select(["learners.id", rosterName(cohortId).as("name")])
    .orderBy("learners.id")
    .execute();
  return sortByName(rows);
}

function selectMistakes(db: Database, cohortId: string, slugs: readonly string[]) {
  return db.selectFrom("standings")
    .innerJoin("mistakes", (join) =>
      join.onRef("mistakes.learner_id", "=", "standings.learner_id")
        .onRef("mistakes.slug", "=", "standings.slug")
        .on("mistakes.is_latest", "=", 1))
    .where("standings.cohort_id", "=", cohortId)
    .where("standings.slug", "in", slugs)
    // A literal lets the databases use the partial index `standings_unfinished`.
    .where("standings.state", "<>", sql.lit("passed" as const))
    .where("standings.learner_id", "not in", selectStaffMemberIds(db, cohortId));
}

/** Returns `describeMistake` for a submission, or undefined if the submission has no mistake. */
export async function describeMistakeOf(
  db: Database,
  id: string,
  count: number,
): Promise<string | undefined> {
  const mistake = await db.selectFrom("mistakes").where("submission_id", "=", id)
    .select(["does", "check_name", "verdict"]).executeTakeFirst();
  if (mistake === undefined) return undefined;
  const { does, check_name: name } = mistake;
  const check = does === null && name !== null ? await findCheck(db, id, name) : undefined;
  return describeMistake({ ...mistake, check }, count);
}

/** Reads a check from the verdict, since today's suite may have other checks or other words. */
async function findCheck(db: Database, id: string, name: string): Promise<CheckResult | undefined> {
  const verdict = await db.selectFrom("verdicts").where("submission_id", "=", id).select("json")
    .executeTakeFirst();
  const { checks }: { checks?: CheckResult[] } = JSON.parse(verdict?.json ?? "{}");
  return checks?.find((check) => check.name === name);
}
