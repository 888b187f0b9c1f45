/**
 * The members who wait for a roster entry. Anybody can type a name or an address, so these only
 * suggest an entry, and staff decide: see `settleClaims`.
 */
import { formatCount } from "@/lib/format_count.ts";
import type { Database, RosterTable } from "@/server/db/schema.ts";
import { normalizeEmail } from "@/server/learners/email_address.ts";
import { sortByName } from "@/server/people/compare_names.ts";
import { countUnlistedMembers } from "./count_unlisted_members.ts";
import { selectUnlistedMembers } from "./link_entries.ts";
import { nameKey, splitName } from "./match_people.ts";
import { listRemovedPeople } from "./list_removed_people.ts";
import { listRoster } from "./roster.ts";

/** A member without a roster entry, with the name and addresses that they gave. */
export interface Claimant {
  readonly id: string;
  readonly name: string;
  readonly addresses: readonly string[];
  readonly joinedAt: string;
}

export interface OpenClaim {
  readonly member: Claimant;
  /** Entries with the member's address, then those with their name. They may have an account. */
  readonly entries: readonly RosterTable[];
  /** True if one free entry matches, no other member claims it, and nothing contradicts it. */
  readonly isClear: boolean;
  /** True if an account with the member's address was removed from the cohort. */
  readonly wasRemoved: boolean;
  /** An address that another waiting member has given too. */
  readonly sharedAddress: string | undefined;
}

/**
 * Lists the open claims of a cohort, sorted by name. If the cohort has a roster, a member who matches
 * no entry waits too: they may be on it under another name, or have a second account. Members who
 * share an address wait even without a roster, since a gradebook has one row for it. So does a new
 * member with the address of a removed one. In an archived cohort, these two reasons do not count.
 */
export async function listOpenClaims(db: Database, cohortId: string): Promise<OpenClaim[]> {
  const members = await listClaimants(db, cohortId);
  if (members.length === 0) return [];
  const roster = await listRoster(db, cohortId);
  const byAddress = Map.groupBy(roster, ({ email }) => normalizeEmail(email ?? ""));
  const byName = Map.groupBy(roster, ({ name }) => toWordKey(name));
  const awaited = roster.filter((entry) => entry.learner_id === null && !entry.account_deleted_at);
  const hasRoster = await countUnlistedMembers(db, cohortId) > 0;
  const removed = await listRemovedPeople(db, cohortId);
  const removedByAddress = Map.groupBy(removed, ({ email }) => normalizeEmail(email ?? ""));
  const { archived_at } = await db.selectFrom("cohorts").where("id", "=", cohortId)
    .select("archived_at").executeTakeFirstOrThrow();
  const sharedAddresses = findSharedAddresses(archived_at === null ? members : []);
  const claims = members.flatMap(({ separatedFrom, rejectedAt, ...member }) => {
    const isPossible = ({ id, added_at }: RosterTable): boolean =>
      id !== separatedFrom && (rejectedAt === null || added_at > rejectedAt);
    const withAddress = member.addresses.flatMap((address) => byAddress.get(address) ?? []);
    const withName = byName.get(toWordKey(member.name)) ?? [];
    // The address tells namesakes apart.
    const withBoth = withAddress.filter((entry) => withName.includes(entry));
    const fitting = withBoth.length > 0 ? withAddress : [...withAddress, ...withName];
    const entries = fitting.filter(isPossible);
    const removals = member.addresses.flatMap((address) => removedByAddress.get(address) ?? []);
    const hasReturned = archived_at === null &&
      removals.some(({ removedAt }) => removedAt <= member.joinedAt);
    const isUndecided = (hasRoster || hasReturned) && rejectedAt === null && separatedFrom === null;
    const wasRemoved = removals.length > 0;
    const sharedAddress = sharedAddresses.get(member.id);
    const isWaiting = entries.length > 0 || isUndecided || sharedAddress !== undefined ||
      awaited.some(isPossible);
    return isWaiting ? [{ member, entries, wasRemoved, sharedAddress }] : [];
  });
  const claimsByEntry = Map.groupBy(claims.flatMap(({ entries }) => entries), ({ id }) => id);
  return claims.map(({ member, entries, wasRemoved, sharedAddress }) => ({
    member,
    entries,
    wasRemoved,
    sharedAddress,
    isClear: !wasRemoved && entries.length === 1 && entries[0].learner_id === null &&
      claimsByEntry.get(entries[0].id)!.length === 1 && agreesWithEntry(member, entries[0]),
  }));
}

/**
 * Returns the address that a member shares with another one, by the member's id. A rejection settles
 * this only for the members who had joined by then.
 */
function findSharedAddresses(
  members: readonly (Claimant & { readonly rejectedAt: string | null })[],
): Map<string, string> {
  const uses = members.flatMap((member) =>
    member.addresses.map((address) => ({ address, member }))
  );
  const shared = new Map<string, string>();
  for (const [address, group] of Map.groupBy(uses, ({ address }) => address)) {
    const users = group.map(({ member }) => member);
    const undecided = users.filter(({ rejectedAt }) => rejectedAt === null);
    const rivals = users.filter(({ rejectedAt }) =>
      rejectedAt === null || undecided.some(({ joinedAt }) => joinedAt > rejectedAt)
    );
    if (rivals.length < 2) continue;
    for (const { id } of rivals) shared.set(id, address);
  }
  return shared;
}

export function describeWaiting(claimCount: number): string {
  const verb = claimCount === 1 ? "is" : "are";
  return `${formatCount(claimCount, "student")} ${verb} waiting for confirmation`;
}

/** Returns a key that ignores accents, punctuation and the order of a name's words. */
function toWordKey(name: string): string {
  return splitName(name).toSorted().join(" ") || nameKey(name);
}

/** Returns whether the address is the entry's, and one name has all the words of the other. */
function agreesWithEntry({ name, addresses }: Claimant, entry: RosterTable): boolean {
  if (entry.email !== null && !addresses.includes(normalizeEmail(entry.email))) return false;
  // An address stands in for the name of a person from a list without names.
  if (entry.name === entry.email) return true;
  const [typed, listed] = [name, entry.name].map((each) => new Set(splitName(each)));
  return typed.size > 0 && (typed.isSubsetOf(listed) || typed.isSupersetOf(listed));
}

async function listClaimants(db: Database, cohortId: string) {
  const rows = await selectUnlistedMembers(db)
    .innerJoin("learners", "learners.id", "memberships.learner_id")
    .leftJoin("passwords", "passwords.learner_id", "learners.id")
    .where("memberships.cohort_id", "=", cohortId)
    .orderBy("memberships.joined_at")
    .orderBy("learners.id")
    .select(["learners.id", "learners.name", "joined_at as joinedAt"])
    .select(["separated_from as separatedFrom", "claim_rejected_at as rejectedAt"])
    .select(["memberships.email as joinEmail", "passwords.email as signInEmail"])
    .select(({ selectFrom }) =>
      selectFrom("identities").whereRef("identities.learner_id", "=", "learners.id")
        .select(({ fn }) => fn.max("verified_email").as("email")).as("verifiedEmail")
    )
    .execute();
  return sortByName(rows).map(({ joinEmail, signInEmail, verifiedEmail, ...member }) => ({
    ...member,
    rejectedAt: member.rejectedAt ?? null,
    addresses: [...new Set([verifiedEmail, joinEmail, signInEmail].flatMap((each) => each ?? []))],
  }));
}
