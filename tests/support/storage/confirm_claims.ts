import { listOpenClaims } from "@/server/classes/roster/open_claims.ts";
import { settleClaims } from "@/server/classes/roster/settle_claims.ts";
import type { Database } from "@/server/db/schema.ts";

/** Gives each waiting member the free entry that fits them best, or leaves them off the roster. */
export async function confirmClaims(db: Database, cohortId: string): Promise<void> {
  const decisions = (await listOpenClaims(db, cohortId)).map(({ member, entries }) => ({
    learnerId: member.id,
    entryId: entries.find(({ learner_id }) => learner_id === null)?.id ?? null,
  }));
  if (decisions.length > 0) await settleClaims(db, cohortId, decisions, { actorId: "teacher" });
}
