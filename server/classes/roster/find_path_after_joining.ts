import type { Database } from "@/server/db/schema.ts";
import { listCohortsWithFirstAccount } from "./match_members.ts";

/**
 * Returns the page that a learner sees after joining a cohort: the assigned exercises, unless they
 * were on their way to another page. If they seem to have joined for the second time, it is the
 * account page, which says what to do.
 */
export async function findPathAfterJoining(
  db: Database,
  learnerId: string,
  returnPath = "/exercises",
): Promise<string> {
  return (await listCohortsWithFirstAccount(db, learnerId)).length > 0 ? "/account" : returnPath;
}
