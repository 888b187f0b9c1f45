// hidden: truthlab-hidden-7f3a
/** A snapshot or its answer arrives in a later term, and must stop none of n1's timers. */
import type { Plan } from "@/engine/mod.ts";
import { cluster } from "@/exercises/raft-election/cluster.ts";
import {
  createPlan,
  scriptHeartbeat,
  scriptInstruction,
  scriptWinningVotes,
  START_ELECTION,
} from "@/exercises/raft-election/peer_steps.ts";
import { ScriptedLeader } from "@/exercises/raft-snapshots/follower_plans.ts";
import { spawnAmongPeers } from "@/graders/raft-election/inherit_election_checks.ts";
import { SILENCE } from "@/graders/raft-election/late_replies.ts";
import { SPEAKER } from "./one_node.ts";

/** Its peers answer a snapshot as the learner's program would. */
const scenario = { ...cluster(3, { programs: 1 }), spawn: spawnAmongPeers(SPEAKER) };

const OLD_SNAPSHOT = new ScriptedLeader(1, [1, 1, 1, 1, 1]).snapshot(5);

/** n1 leads, and sends n3 a snapshot. n3 answers, and forgets its script in a restart. */
const HOLD_ANSWER = `${OLD_SNAPSHOT}
  ${scriptInstruction("n3", { follow: true })}
  ${START_ELECTION}
  ${scriptWinningVotes("n2")}
  urge n1 > n3
  deliver n1>n3 all
  deliver n3>n1 all?
  urge n1 > n3
  deliver n1>n3 all
  expect n3 send {"message": {"type": "InstallSnapshotReply"}}
  crash n3
  restart n3`;

const STAND = "urge n1 > n2\nexchange n1 n2\n";

const ROLES = { follower: "", candidate: STAND, leader: STAND + scriptWinningVotes("n2") };

export const LATE_MESSAGE_PLANS: readonly Plan[] = Object.entries(ROLES).map(([role, lines]) =>
  createPlan(
    `an old snapshot and an old answer to one reach a ${role}`,
    scenario,
    HOLD_ANSWER,
    scriptHeartbeat("n2", 9, [5, 1]),
    lines,
    OLD_SNAPSHOT,
    "deliver n3>n1 all?",
    SILENCE,
  )
);
