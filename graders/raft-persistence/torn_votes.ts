// hidden: truthlab-hidden-7f3a
import { type Scenario, scriptedPlan, scriptPeerMessage } from "@/engine/mod.ts";
import { type Backstop, cluster, crashInHandler } from "@/engine/raft/mod.ts";

const LOG_LENGTH = 5;

const scriptVoteRequest = (candidateId: string, term: number, lastLogIndex: number): string =>
  scriptPeerMessage(candidateId, "n1", {
    type: "RequestVote",
    term,
    candidateId,
    lastLogIndex,
    lastLogTerm: lastLogIndex === 0 ? 0 : 2,
  });

/** Commits enough entries for a snapshot. */
const ENTRIES = scriptPeerMessage("n2", "n1", {
  type: "AppendEntries",
  term: 2,
  leaderId: "n2",
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: Array.from({ length: LOG_LENGTH }, (_, index) => ({
    term: 2,
    command: { id: `c${index + 1}`, client: "client", body: `x = ${index + 1}` },
  })),
  leaderCommit: LOG_LENGTH - 1,
});

/** What n1 has on its disk. After its own timeout, it is no longer loyal to its leader. */
const PASTS = {
  "a vote for its rival": scriptVoteRequest("n3", 2, 0) + ENTRIES,
  "a vote for the same node": scriptVoteRequest("n2", 2, 0) + ENTRIES,
  "a timeout": `${ENTRIES}urge n1 > n2\n`,
  "a refusal in that term": `${ENTRIES}urge n1 > n2\n${scriptVoteRequest("n3", 5, 0)}`,
};

/**
 * Creates plans in which n1 loses power after each effect of its answer to one candidate of term 5.
 * Then both candidates ask, in turn: n2 with the whole log, and n3 with an empty one. A new term
 * next to an old vote must not get n3 a vote, and n1 must still know its own log.
 */
export function planTornVotes(spawn: Scenario["spawn"], monitors: Backstop["monitors"]): Backstop {
  // Among five nodes, n2 can win a term in which n1 has voted for n3.
  const scenario = { ...cluster(5), spawn };
  const requests = {
    vote: scriptVoteRequest("n2", 5, LOG_LENGTH),
    refusal: scriptVoteRequest("n3", 5, 0),
  };
  const probes = `${requests.refusal}${requests.vote}${requests.refusal}urge n1 > n3`;
  const plans = Object.entries(PASTS).flatMap(([past, lines]) =>
    Object.entries(requests).flatMap(([answer, request]) =>
      [1, 2, 3, 4, 5, 6].map((count) =>
        scriptedPlan(
          `entries, and a crash after effect ${count} of a ${answer} that follows ${past}`,
          scenario,
          lines + crashInHandler(request, count) + probes,
        )
      )
    )
  );
  return { plans, monitors };
}
