import { listCohortsOfLearner } from "@/server/classes/roster/members.ts";
import type { RequestContext } from "@/server/learners/request_context.ts";

/** Returns whether pages show points to the current user. They only matter in a class. */
export async function seesPoints({ state }: Pick<RequestContext, "state">): Promise<boolean> {
  const { learner, isStaff, services } = state;
  if (isStaff) return true;
  return learner !== undefined && (await listCohortsOfLearner(services.db, learner.id)).length > 0;
}
