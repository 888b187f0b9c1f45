import { findEntryOfMember } from "@/server/classes/roster/link_entries.ts";
import type { MemberKey } from "@/server/classes/roster/members.ts";
import { removePerson } from "@/server/classes/roster/removals.ts";
import type { Database } from "@/server/db/schema.ts";

/** Does what "Remove from the class" does on a member's row. */
export async function removeMember(db: Database, member: MemberKey, actorId: string) {
  const entryId = (await findEntryOfMember(db, member))?.id ?? null;
  await removePerson(db, member.cohortId, { entryId, learnerId: member.learnerId }, actorId);
}
