import { RAFT_PROPERTIES, type RaftProperty } from "@/engine/raft/raft_properties.ts";
import type { Monitor } from "@/engine/types.ts";
import { leaderCompletenessAtElection } from "./leader_completeness_at_election.ts";

/** A property of Raft, as the lab shows it. */
export interface LabProperty extends RaftProperty {
  readonly title: string;
  /** Describes what users of the cluster lose if the property is broken. */
  readonly consequence: string;
}

/** Raft's five properties, from figure 3 of the paper. */
export const LAB_PROPERTIES: readonly LabProperty[] = [
  {
    title: "Election Safety",
    ...RAFT_PROPERTIES.electionSafety,
    consequence: "Two leaders of one term can confirm different writes, and one of them gets lost.",
  },
  {
    title: "Leader Append-Only",
    ...RAFT_PROPERTIES.leaderAppendOnly,
    consequence: "The entries that a leader removes may be writes that clients rely on.",
  },
  {
    title: "Log Matching",
    ...RAFT_PROPERTIES.logMatching,
    consequence:
      "Servers compare only their last entries. Now that no longer tells them what differs.",
  },
  {
    title: "Leader Completeness",
    ...RAFT_PROPERTIES.leaderCompleteness,
    consequence: "A server has executed this write, and the new leader does not have it.",
  },
  {
    title: "State Machine Safety",
    ...RAFT_PROPERTIES.stateMachineSafety,
    consequence: "The servers' data now differ, and the answer depends on which one a client asks.",
  },
];

/** Creates the monitors of all properties for a program that the course provides. */
export function createCourseProgramMonitors(servers: number): Monitor[] {
  const { name: completeness } = RAFT_PROPERTIES.leaderCompleteness;
  return LAB_PROPERTIES.map(({ name, watch }) =>
    name === completeness ? leaderCompletenessAtElection() : watch(servers)
  );
}
