/** Gives roster entries to members who have proved that they are that person. */
import { sql } from "kysely";
import { recordAudit } from "@/server/audit/audit.ts";
import type { Database, RosterTable } from "@/server/db/schema.ts";
import { transferEntryHoldings } from "./entry_holdings.ts";
import type { MemberKey } from "./members.ts";
import { IS_STAFF_MEMBER } from "./staff_members.ts";

export interface EntryLink {
  readonly entryId: string;
  readonly learnerId: string;
}

/** The evidence that a member is the person of an entry. For platforms, see `placeOnRoster`. */
export type Proof =
  | { readonly proof: "link" | "provider" }
  | { readonly proof: "staff"; readonly actorId: string };

/** Links free entries to members without one, as part of a transaction. Skips other entries. */
export async function linkEntries(
  transaction: Database,
  cohortId: string,
  links: readonly EntryLink[],
  evidence: Proof,
): Promise<void> {
  if (links.length === 0) return;
  for (const { entryId, learnerId } of links) {
    const { numUpdatedRows } = await transaction.updateTable("roster")
      .set({ learner_id: learnerId, mail_after: null })
      .where("id", "=", entryId).where("learner_id", "is", null).executeTakeFirst();
    if (numUpdatedRows === 0n) continue;
    await recordAudit(transaction, {
      actorId: evidence.proof === "staff" ? evidence.actorId : learnerId,
      action: "claim.confirm",
      subject: learnerId,
      detail: { cohort: cohortId, entry: entryId, proof: evidence.proof },
    });
  }
  await transferEntryHoldings(transaction, cohortId);
}

/**
 * Links members to the entry with the address that single sign-on has verified, as part of a
 * transaction. Skips archived cohorts, and any address that fits more than one entry or member.
 *
 * @param scope an omitted field means all.
 */
export async function linkVerifiedMembers(
  transaction: Database,
  { cohortId, learnerId }: Partial<MemberKey>,
): Promise<void> {
  const matches = await selectUnlistedMembers(transaction)
    .innerJoin("cohorts", "cohorts.id", "memberships.cohort_id")
    .innerJoin("identities", "identities.learner_id", "memberships.learner_id")
    .innerJoin("roster", "roster.cohort_id", "memberships.cohort_id")
    .$if(cohortId !== undefined, (query) => query.where("cohorts.id", "=", cohortId!))
    .$if(learnerId !== undefined, (query) => query.where("identities.learner_id", "=", learnerId!))
    .where("cohorts.archived_at", "is", null)
    .where("identities.verified_email", "=", sql<string>`lower(roster.email)`)
    .where("roster.learner_id", "is", null)
    .whereRef("roster.id", "is distinct from", "memberships.separated_from")
    .select(["roster.cohort_id", "roster.id as entryId", "memberships.learner_id as learnerId"])
    .distinct()
    .execute();
  for (const [id, links] of Map.groupBy(matches, (match) => match.cohort_id)) {
    const byEntry = Map.groupBy(links, (link) => link.entryId);
    const byMember = Map.groupBy(links, (link) => link.learnerId);
    const certain = links.filter((link) =>
      byEntry.get(link.entryId)!.length === 1 && byMember.get(link.learnerId)!.length === 1
    );
    await linkEntries(transaction, id, certain, { proof: "provider" });
  }
}

/** Selects the memberships of students who have no roster entry. */
export function selectUnlistedMembers(db: Database) {
  return db.selectFrom("memberships")
    .where(({ not }) => not(IS_STAFF_MEMBER))
    .where(({ not, exists, selectFrom }) =>
      not(exists(
        selectFrom("roster as own").select("own.id")
          .whereRef("own.cohort_id", "=", "memberships.cohort_id")
          .whereRef("own.learner_id", "=", "memberships.learner_id"),
      ))
    );
}

export async function findEntryOfMember(
  db: Database,
  { cohortId, learnerId }: MemberKey,
): Promise<RosterTable | undefined> {
  return await db.selectFrom("roster").where("cohort_id", "=", cohortId)
    .where("learner_id", "=", learnerId).selectAll().executeTakeFirst();
}
