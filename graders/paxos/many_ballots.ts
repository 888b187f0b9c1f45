// hidden: truthlab-hidden-7f3a
/**
 * Runs in which n1 tries ballot after ballot, and a node crashes when it reserves its next block of
 * ballots, or compacts its log. No node learns the value, since many programs stop saving then.
 */
import { type Plan, planBatchEdges } from "@/engine/mod.ts";
import { createCluster, propose } from "@/exercises/paxos/cluster.ts";

/** With three nodes, this many attempts use up a block of 1,000 ballots. */
const LOST_ACCEPTS_COUNT = 340;
/** An acceptor saves twice for each, which fills a log of 128 records. */
const LOST_ANSWERS_COUNT = 70;

const RETRY = "urge n1 > n2?";

/** n1 gets promises from both others, so it does not need its messages to itself. */
const COLLECT_PROMISES = `
  deliver n1>n3?
  deliver n2>n1?
  deliver n3>n1?
  drop n1>n3 all?
  drop n1>n1 all?
`;

/** The new `Prepare` overtakes the last `Accept`, which is still in flight if n2 crashes now. */
const OVERTAKE_ACCEPT = `
  duplicate n1>n2?
  drop n1>n2?
  deliver n1>n2?
  drop n1>n2?
`;

const LOSE_ANSWER = `deliver n1>n2?\n${COLLECT_PROMISES}\ndeliver n1>n2?\ndrop n2>n1 all?`;

export const MANY_BALLOTS_PLANS: readonly Plan[] = [
  planBallots("a crash after many ballots that nobody accepts", {
    first: `deliver n1>n2?\n${COLLECT_PROMISES}`,
    later: Array(LOST_ACCEPTS_COUNT).fill(OVERTAKE_ACCEPT + COLLECT_PROMISES),
    // n2 must refuse the old ballot, and n1 must not use it for another value.
    ending: ["deliver n1>n2?", "partition n1 n3 | n2", "drop n1>n3 all?", propose("n1", "v2")],
  }),
  planBallots("a crash after many ballots that n2 accepts", {
    first: LOSE_ANSWER,
    later: Array(LOST_ANSWERS_COUNT).fill(LOSE_ANSWER),
    ending: ["partition n1 | n2 n3", propose("n3", "v2")],
  }),
];

interface Ballots {
  /** What happens to the messages of the first ballot. */
  readonly first: string;
  readonly later: readonly string[];
  /** Lines that follow the restart. */
  readonly ending: readonly string[];
}

function planBallots(name: string, { first, later, ending }: Ballots): Plan {
  return planBatchEdges(name, createCluster(3), {
    commands: [`${propose("n1", "v1")}\n${first}`, ...later.map((lines) => `${RETRY}\n${lines}`)],
    waitMsMax: 0,
    ending: [...ending, "run 1000ms"].join("\n"),
    // The client waits all the time, which must not hold up the next ballot.
    createLog: () => ({ open: { size: 0 }, observe() {} }),
  });
}
