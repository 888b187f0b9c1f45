import { ANSWER_MS_MAX } from "../schedulers/script/patience.ts";

/**
 * Requirements of the Raft exercises for a program's timers, in milliseconds of its own clock. Keep
 * them equal to the READMEs. The paper suggests election timeouts of 150 to 300 ms (section 9.3);
 * twice as much is still accepted.
 */
export const RAFT_TIMING = {
  /** A node that receives messages from a leader at least this often does not start an election. */
  electionMsMin: 150,
  /** A node that receives nothing from a leader for this long starts an election. */
  electionMsMax: 600,
  /** A candidate may wait this long before it tries again, to avoid another collision. */
  candidateMsMax: 900,
  /** A node may ignore vote requests for an election timeout, and may read a heartbeat late. */
  loyaltyMsMax: 600 + ANSWER_MS_MAX,
  /** Maximum interval between a leader's heartbeats. */
  heartbeatMsMax: 100,
  /** Maximum time until a node answers a message. */
  answerMsMax: ANSWER_MS_MAX,
  /**
   * Time within which a cluster makes progress after all faults have ended: 20 times the longest
   * election timeout, so that even several split votes in a row are no failure.
   */
  progressMsMax: 12_000,
  progressWords: "20 times the longest election timeout",
} as const;
