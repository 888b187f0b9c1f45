import { listCohortsOfLearner } from "@/server/classes/roster/members.ts";
import type { Database } from "@/server/db/schema.ts";
import { findLearner } from "@/server/learners/learners.ts";
import { findPasswordOfLearner } from "../credentials.ts";

/** An account, as its owner would recognize it. */
export interface AccountSummary {
  readonly name: string;
  /** Address of its password, if it has one. */
  readonly email: string | undefined;
  readonly classes: readonly string[];
  readonly attempts: number;
}

export async function summarizeAccount(db: Database, id: string): Promise<AccountSummary> {
  const { count } = await db.selectFrom("submissions").where("learner_id", "=", id)
    .select((each) => each.fn.countAll().as("count")).executeTakeFirstOrThrow();
  return {
    name: (await findLearner(db, id))!.name,
    email: (await findPasswordOfLearner(db, id))?.email,
    classes: (await listCohortsOfLearner(db, id)).map(({ name }) => name),
    attempts: Number(count),
  };
}
