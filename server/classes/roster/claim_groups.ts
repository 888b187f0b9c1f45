/** Arranges a cohort's open claims for the page "Confirm students". */
import { findNewestAudit } from "@/server/audit/audit.ts";
import type { Database, RosterTable } from "@/server/db/schema.ts";
import { listMembers, type Member } from "./members.ts";
import { listOpenClaims, type OpenClaim } from "./open_claims.ts";
import { listRoster } from "./roster.ts";
import { createSimilaritySort } from "./similarity_sort.ts";

const GROUPS_SHOWN_MAX = 50;
/** Maximum number of further entries to choose from. */
const OTHER_ENTRIES_MAX = { free: 30, taken: 5 };

/** The members who claim one entry. Those who match none are grouped by their address. */
export interface ClaimGroup {
  readonly entry: RosterTable | undefined;
  /** The member who already has the entry. */
  readonly holder: Holder | undefined;
  readonly claims: readonly (OpenClaim & {
    /** The entries that match, then other free and taken ones, by similarity. */
    readonly choices: readonly RosterTable[];
  })[];
  /** Number of exercises with points, by the id of the member. */
  readonly scoredCounts: ReadonlyMap<string, number>;
}

export interface Holder extends Member {
  /** True if they got the entry by its personal link or by single sign-on. */
  readonly hasOwnProof: boolean;
}

export interface ClaimGroups {
  readonly clear: readonly OpenClaim[];
  readonly unclear: readonly ClaimGroup[];
  /** Number of groups that appear once these are settled. */
  readonly hiddenCount: number;
}

export async function readClaimGroups(db: Database, cohortId: string): Promise<ClaimGroups> {
  const claims = await listOpenClaims(db, cohortId);
  const clear = claims.filter(({ isClear }) => isClear);
  const clearIds = new Set(clear.map(({ entries }) => entries[0].id));
  const roster = (await listRoster(db, cohortId)).filter(({ id }) => !clearIds.has(id));
  const sortRoster = createSimilaritySort(roster, ({ name }) => name);
  const listChoices = ({ member, entries }: OpenClaim): RosterTable[] => {
    const others = sortRoster(member.name).filter(({ id }) =>
      entries.every((each) => each.id !== id)
    );
    const free = others.filter(({ learner_id }) => learner_id === null);
    const taken = others.filter(({ learner_id }) => learner_id !== null);
    return [
      ...entries,
      ...free.slice(0, OTHER_ENTRIES_MAX.free),
      ...taken.slice(0, OTHER_ENTRIES_MAX.taken),
    ];
  };
  const members = new Map((await listMembers(db, cohortId)).map((each) => [each.id, each]));
  const groups = Map.groupBy(
    claims.filter(({ isClear }) => !isClear),
    ({ member, entries, sharedAddress }) => entries.at(0)?.id ?? sharedAddress ?? member.id,
  );
  const scoredCounts = await countScoredExercises(db, cohortId);
  const unclear: ClaimGroup[] = [];
  for (const rivals of groups.values().take(GROUPS_SHOWN_MAX)) {
    const entry = rivals[0].entries.at(0);
    const member = members.get(entry?.learner_id ?? "");
    unclear.push({
      entry,
      scoredCounts,
      holder: member && { ...member, hasOwnProof: await hasOwnProof(db, entry!) },
      claims: rivals.map((claim) => ({ ...claim, choices: listChoices(claim) })),
    });
  }
  return { clear, unclear, hiddenCount: groups.size - unclear.length };
}

async function countScoredExercises(db: Database, cohortId: string): Promise<Map<string, number>> {
  const rows = await db.selectFrom("standings").where("cohort_id", "=", cohortId)
    .where("score", ">", 0).groupBy("learner_id")
    .select(({ fn }) => ["learner_id", fn.countAll().as("count")]).execute();
  return new Map(rows.map(({ learner_id, count }) => [learner_id, Number(count)]));
}

async function hasOwnProof(db: Database, { id, learner_id }: RosterTable): Promise<boolean> {
  const confirmation = await findNewestAudit(db, {
    actions: ["claim.confirm"],
    subject: learner_id!,
    matches: ({ entry }) => entry === id,
  });
  return confirmation?.actorId === learner_id;
}
