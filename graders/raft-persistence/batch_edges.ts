// hidden: truthlab-hidden-7f3a
/** Plans for programs that page, sync or compact their log every so many entries. */
import { type Plan, planBatchEdges, type Scenario, withStandIns } from "@/engine/mod.ts";
import { elect } from "@/engine/raft/mod.ts";
import { HISTORY_LENGTH, WITHOUT_CLIENTS } from "@/graders/raft-election/batch_edges.ts";
import { CountingLeader, type LeaderInstruction } from "./counting_leader.ts";

const scriptLeader = (...instructions: readonly LeaderInstruction[]): string =>
  instructions.map((each) => `command n2 "${each}"\ndeliver n2>n1\nawait n1 > n2\n`).join("");

/**
 * Creates a plan in which n1 gets entries one by one, and loses power at the edge of a batch. It
 * must still have them, also after one more entry and a second restart.
 */
export function planFollowerEdges(cluster: Scenario): Plan {
  const withLeader = withStandIns(cluster, ["n2"], (context) => new CountingLeader(context));
  const secondLife = scriptLeader("heartbeat", "again", "next");
  const scenario = { ...withLeader, settleMs: 100 };
  return planBatchEdges("entries one by one, and the power fails", scenario, {
    ...WITHOUT_CLIENTS,
    commands: Array(HISTORY_LENGTH).fill(scriptLeader("next")),
    ending: `${secondLife}power off n1\nrestart n1\n${scriptLeader("heartbeat")}`,
  });
}

/** Creates a plan in which the leader of two nodes gets commands one by one, and loses power. */
export function planLeaderEdges(twoNodes: Scenario): Plan {
  const commands = Array.from(
    { length: HISTORY_LENGTH },
    (_, index) =>
      `${index === 0 ? elect("n1", "n2") : ""}command n1 "x = ${index + 1}"\nexchange n1 n2`,
  );
  return planBatchEdges("commands one by one, and the power fails", twoNodes, {
    commands,
    waitMsMax: 300,
    // Answers to pre-votes come only once the other node has stopped waiting for its leader.
    ending: `drop n2>n1 all ?\nurge n2 > n1 ?\ndrop n2>n1 all ?\nurge n1 > n2 ?\nexchange n1 n2`,
  });
}
