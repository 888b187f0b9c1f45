/** Arranges a cohort's open claims for the page on which staff settle them. */
import type { Database, RosterTable } from "@/server/db/schema.ts";
import { listMembers, type Member } from "./members.ts";
import { listOpenClaims, type OpenClaim } from "./open_claims.ts";
import { listRoster } from "./roster.ts";
import { createSimilaritySort } from "./similarity_sort.ts";

/** Maximum number of groups per page, and of further entries to choose from. */
const GROUPS_SHOWN_MAX = 50;
const OTHER_ENTRIES_MAX = 30;

/** The members who claim one entry. A member who fits no entry is a group without one. */
export interface ClaimGroup {
  readonly entry: RosterTable | undefined;
  /** The member who already has the entry. */
  readonly holder: Member | undefined;
  readonly claims: readonly (OpenClaim & {
    /** The entries that fit, then other free ones, by similarity. */
    readonly choices: readonly RosterTable[];
  })[];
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
  const takenIds = new Set(clear.map(({ entries }) => entries[0].id));
  const free = (await listRoster(db, cohortId))
    .filter(({ id, learner_id }) => learner_id === null && !takenIds.has(id));
  const sortFree = createSimilaritySort(free, ({ name }) => name);
  const listChoices = ({ member, entries }: OpenClaim): RosterTable[] => {
    const others = sortFree(member.name).filter(({ id }) => entries.every((fit) => fit.id !== id));
    return [...entries, ...others.slice(0, OTHER_ENTRIES_MAX)];
  };
  const members = new Map((await listMembers(db, cohortId)).map((each) => [each.id, each]));
  const groups = Map.groupBy(
    claims.filter(({ isClear }) => !isClear),
    ({ member, entries }) => entries.at(0)?.id ?? member.id,
  );
  const unclear = [...groups.values()].slice(0, GROUPS_SHOWN_MAX).map((rivals) => {
    const entry = rivals[0].entries.at(0);
    return {
      entry,
      holder: members.get(entry?.learner_id ?? ""),
      claims: rivals.map((claim) => ({ ...claim, choices: listChoices(claim) })),
    };
  });
  return { clear, unclear, hiddenCount: groups.size - unclear.length };
}
