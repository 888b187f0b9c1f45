import { recordAudit } from "@/server/audit/audit.ts";
import type { Database } from "@/server/db/schema.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { type CohortChangeOptions, runCohortChange } from "../run_cohort_change.ts";
import { type EntryLink, linkEntries } from "./link_entries.ts";
import { updateMembership } from "./members.ts";
import { listOpenClaims } from "./open_claims.ts";
import { listRoster } from "./roster.ts";
import { separateAccount } from "./roster_entries.ts";

/** A staff member's answer to an open claim. */
export interface ClaimDecision {
  readonly learnerId: string;
  /** Null if the member is not on the roster. */
  readonly entryId: string | null;
  /** The account that has the entry now, and loses it. */
  readonly replacedId?: string;
}

/**
 * Gives members their entries, or rejects their claims. Skips claims that are no longer open.
 *
 * @throws RequestError if an entry is chosen twice, or has changed hands. Then nothing changes.
 * @throws LoweredScoresError if a score falls but must not. Then nothing changes.
 */
export async function settleClaims(
  db: Database,
  cohortId: string,
  decisions: readonly ClaimDecision[],
  options: CohortChangeOptions,
): Promise<void> {
  const { actorId } = options;
  await runCohortChange(db, cohortId, options, async (transaction) => {
    const claims = await listOpenClaims(transaction, cohortId);
    const waitingIds = new Set(claims.map(({ member }) => member.id));
    const entries = new Map((await listRoster(transaction, cohortId)).map((row) => [row.id, row]));
    const links = new Map<string, EntryLink>();
    for (const { learnerId, entryId, replacedId = null } of decisions) {
      if (!waitingIds.delete(learnerId)) continue;
      if (entryId === null) {
        await rejectClaim(transaction, cohortId, learnerId, actorId);
        continue;
      }
      const entry = entries.get(entryId);
      if (entry === undefined || entry.learner_id !== replacedId) {
        throw refuse(`The roster entry${entry ? ` of ${entry.name}` : ""} has changed meanwhile.`);
      }
      if (links.has(entryId)) throw refuse(`You chose two accounts for ${entry.name}.`);
      if (replacedId !== null) await separateAccount(transaction, cohortId, entryId, { actorId });
      links.set(entryId, { entryId, learnerId });
    }
    await linkEntries(transaction, cohortId, [...links.values()], { proof: "staff", actorId });
  });
}

async function rejectClaim(
  transaction: Database,
  cohortId: string,
  learnerId: string,
  actorId: string,
): Promise<void> {
  const values = { claim_rejected_at: new Date().toISOString() };
  await updateMembership(transaction, { cohortId, learnerId }, values);
  const detail = { cohort: cohortId };
  await recordAudit(transaction, { actorId, action: "claim.reject", subject: learnerId, detail });
}

function refuse(reason: string): RequestError {
  return new RequestError(409, "conflict", `Nothing was saved. ${reason} Check your choices.`);
}
