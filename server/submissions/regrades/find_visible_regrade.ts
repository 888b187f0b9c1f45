import { HttpError } from "fresh";
import type { Role } from "../../roles.ts";
import { findRegrade, type StoredRegrade } from "./regrades.ts";
import type { RequestContext } from "@/server/learners/request_context.ts";
import { isCohortInstructor } from "@/server/classes/cohort_instructors.ts";
import type { RegradableLearners } from "./stale_verdicts.ts";
import type { Database } from "@/server/db/schema.ts";
import { assertNotWithheld } from "@/server/classes/studying_staff.ts";

/**
 * Returns the regrade in the URL, and the learners whose verdicts the current user may change with it.
 *
 * @throws HttpError 404 if there is none, or if it belongs to a cohort that the user may not see.
 */
export async function findVisibleRegrade(
  ctx: RequestContext,
): Promise<StoredRegrade & { readonly learners: RegradableLearners }> {
  const { learner, services: { db } } = ctx.state;
  const regrade = await findRegrade(db, ctx.params.id);
  const learners = regrade && await findRegradableLearners(db, learner!, regrade.cohort_id);
  if (!regrade || !learners) throw new HttpError(404, "There is no such regrade.");
  await assertNotWithheld(ctx, { slug: regrade.slug });
  return { ...regrade, learners };
}

/**
 * Returns the learners whose submissions a staff member may regrade: all learners for owners, the
 * members of one of their own cohorts for instructors. Returns undefined if they may not regrade
 * this cohort.
 *
 * @param cohortId null for the learners of all cohorts.
 */
export async function findRegradableLearners(
  db: Database,
  actor: { readonly id: string; readonly role: Role },
  cohortId: string | null,
): Promise<RegradableLearners | undefined> {
  if (actor.role === "owner") return { cohortId, instructorId: null };
  if (cohortId === null || !await isCohortInstructor(db, cohortId, actor.id)) return undefined;
  return { cohortId, instructorId: actor.id };
}
