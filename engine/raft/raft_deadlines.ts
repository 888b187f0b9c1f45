import type { Deadline } from "../declared_world.ts";
import { RAFT_TIMING } from "./raft_timing.ts";
import { DONE_WITHIN_MS, RECOVERY_MS } from "./clusters.ts";

/** The times of elections, as the worlds of Raft exercises declare them. */
export const ELECTION_DEADLINES = {
  heartbeat: { what: "a leader sends a heartbeat at least every", ms: RAFT_TIMING.heartbeatMsMax },
  electionMin: { what: "a follower's election timeout is at least", ms: RAFT_TIMING.electionMsMin },
  electionMax: { what: "a follower's election timeout is at most", ms: RAFT_TIMING.electionMsMax },
  answer: { what: "a node answers a message within", ms: RAFT_TIMING.answerMsMax },
  recovery: { what: "after the faults, the cluster recovers within", ms: RECOVERY_MS },
} as const satisfies Record<string, Deadline>;

/** The times of a Raft that has clients. */
export const LOG_DEADLINES = {
  ...ELECTION_DEADLINES,
  done: { what: "after that, a new command is done within", ms: DONE_WITHIN_MS },
} as const satisfies Record<string, Deadline>;
