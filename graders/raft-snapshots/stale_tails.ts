// hidden: truthlab-hidden-7f3a
import {
  type Check,
  type MonitorFactory,
  type Plan,
  scriptedPlan,
  scriptPeerMessage,
} from "@/engine/mod.ts";
import { dropInFlight } from "@/engine/raft/mod.ts";
import { heartbeat } from "@/graders/raft-replication/leader_steps.ts";
import { cluster, scriptCommands } from "@/exercises/raft-snapshots/state_machine.ts";
import { createAppendEntries, type LeaderMessage } from "./one_node.ts";

/** n2 is a scripted leader, since a program may never send a commit index without later entries. */
const scenario = cluster(5, ["n2"]);

const COMMITTED_COUNT = 5;
const TAIL_LENGTH = 8;

const scriptOldLeader = (followers: readonly string[], message: LeaderMessage) =>
  followers.map((to) => scriptPeerMessage("n2", to, { ...message, term: 1, leaderId: "n2" }))
    .join("");

/** Returns script lines in which a node wins an election, and then reaches only one other node. */
const scriptLeaderOfTwo = (leader: string, follower: string, number: number) => `urge ${leader} > n5
  deliver ${leader}>n5 all\ndeliver ${leader}>${follower} all
  deliver n5>${leader} all?\ndeliver ${follower}>${leader} all?
  ${scriptCommands(leader, number, 1)}exchange ${leader} ${follower}
  ${heartbeat(leader, follower)}${dropInFlight(leader, "n5")}`;

/**
 * n3 has the five entries in the others' snapshots, and eight more that were never committed. Two
 * later leaders append other entries in their place, which only n1 and n4 get.
 */
const STALE_TAIL_SCRIPT =
  scriptOldLeader(["n1", "n4", "n5"], createAppendEntries(0, COMMITTED_COUNT)) +
  scriptOldLeader(["n3"], createAppendEntries(0, COMMITTED_COUNT + TAIL_LENGTH)) +
  scriptOldLeader(["n1", "n4", "n5"], createAppendEntries(COMMITTED_COUNT, 0, COMMITTED_COUNT)) +
  scriptLeaderOfTwo("n1", "n4", 50) + scriptLeaderOfTwo("n4", "n1", 60);

/** By name: lines after which n4 may go back far enough to send n3 its snapshot. */
const REFUSAL_SCRIPTS: Readonly<Record<string, string>> = {
  "a refusal": dropInFlight("n4", "n3"),
  "many refusals": `${"urge n4 > n3\n".repeat(2)}deliver n4>n3 all?
    deliver n3>n4 all?\ndrop n4>n3 all?\n`,
};

/** Runs in which a snapshot says nothing about the entries that its receiver has after it. */
const STALE_TAIL_PLANS: readonly Plan[] = Object.entries(REFUSAL_SCRIPTS).map((
  [name, refusals],
) =>
  scriptedPlan(
    `n3 has old entries after the snapshot that it gets for ${name}`,
    scenario,
    `${STALE_TAIL_SCRIPT}${refusals}${heartbeat("n4", "n3")}${heartbeat("n4", "n1")}`,
  )
);

/**
 * Adds these runs to a check, and hides from it the entries that the scripted leader has committed.
 * Shrinking could otherwise make that leader commit too early, and blame the program for it.
 */
export function withStaleTails(check: Check): Check {
  const monitor: MonitorFactory = (runContext, watched) => {
    const original = check.monitor(runContext, watched);
    return {
      observe: (moment, observation) =>
        observation.kind === "apply" && observation.index <= COMMITTED_COUNT
          ? undefined
          : original.observe(moment, observation),
      hasJudged: () => original.hasJudged?.(),
      describeProgress: () => original.describeProgress?.(),
    };
  };
  const added = STALE_TAIL_PLANS.map((plan) => ({ plan, monitor }));
  return { ...check, plans: [...check.plans, ...added] };
}
