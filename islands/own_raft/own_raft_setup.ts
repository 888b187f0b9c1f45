import type { Node } from "@/engine/types.ts";
import {
  createFiveServersSetup,
  findLeader,
  listCrashedNodes,
} from "@/lib/raft_lab/raft_cluster.ts";
import { readRaftState } from "@/lib/raft_lab/raft_state.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Goal, Simulation } from "@/lib/scene/simulation.ts";
import type { Recording } from "../raft_lab/recording.ts";

/** The first exercise whose programs the figure runs. */
export const RAFT_EXERCISE = "raft-election";
/** All such exercises, in order. Like the lab, the figure does not support snapshots. */
export const RAFT_PARTS_IN_LAB = [RAFT_EXERCISE, "raft-replication", "raft-persistence"];

/** Virtual time at which a run ends. Each action makes the worker repeat the whole run so far. */
export const RUN_MS_MAX = 20_000;

/** Five servers that run the course's Raft, for learners without a program that has passed. */
export const COURSE_RAFT_SETUP: SceneSetup = {
  ...createFiveServersSetup(),
  goals: createGoals("Our code", "Your Raft can do this, too."),
};

/** Five servers that do nothing. They hold the figure's place until the learner's program runs. */
export const IDLE_SETUP: SceneSetup = {
  ...createFiveServersSetup(),
  spawn: () => ({ role: "follower", term: 0, onMessage() {}, onTimer() {} }) as Node,
  knownUntilMs: () => 0,
  goals: createGoals("Your code", "And you wrote every rule that got them there."),
};

/** Returns five servers that repeat what the learner's program does in the worker. */
export function createOwnRaftSetup(recording: Recording): SceneSetup {
  return {
    ...IDLE_SETUP,
    ...recording.setup,
    knownUntilMs: () => Math.min(recording.recordedUntilMs, RUN_MS_MAX),
  };
}

function createGoals(code: string, conclusion: string): Goal[] {
  return [
    {
      text: "Watch five servers elect their first leader.",
      isReached: (simulation) => hasAcceptedLeader(simulation) || hasCrashedWinner(simulation),
    },
    {
      text: `${code} has elected a leader. Now crash it.`,
      isReached: ({ world }) =>
        findLeader(world) === undefined && listCrashedNodes(world).length > 0,
    },
    {
      text: "The leader is gone. Can the others replace it?",
      isReached: hasAcceptedLeader,
    },
    {
      text: `${code} has replaced it. Now restart what you crashed.`,
      isReached: (simulation) =>
        listCrashedNodes(simulation.world).length === 0 && hasAcceptedLeader(simulation),
      nodeToClick: (world) => listCrashedNodes(world).at(0),
    },
    { text: `All five agree on one leader again. ${conclusion}` },
  ];
}

/**
 * True once the leader's heartbeats are answered, and all running servers are in its term. Winning
 * is not enough: a server whose timer fires before the first heartbeat still unseats the winner.
 */
function hasAcceptedLeader(simulation: Simulation): boolean {
  const { world } = simulation;
  const leader = findLeader(world);
  const terms = world.nodes.flatMap((id) => readRaftState(world, id)?.term ?? []);
  return new Set(terms).size === 1 &&
    simulation.messages().some(({ node, payload }) =>
      node === leader && Object(payload).type === "AppendEntriesReply"
    );
}

/** True if a quick learner has crashed a leader while its heartbeats, or their answers, travel. */
function hasCrashedWinner(simulation: Simulation): boolean {
  const crashed = listCrashedNodes(simulation.world);
  return simulation.messages().some(({ from, node, payload }) =>
    Object(payload).type === "AppendEntries"
      ? crashed.includes(from)
      : Object(payload).type === "AppendEntriesReply" && crashed.includes(node)
  );
}
