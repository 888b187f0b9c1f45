import type { Context, Node, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import {
  createRaftClusterSetup,
  describeMissingMajority,
  findLeader,
  findLeaders,
} from "@/lib/raft_lab/raft_cluster.ts";
import { RaftNode } from "@/lib/raft_lab/raft_node.ts";
import { readRaftState } from "@/lib/raft_lab/raft_state.ts";
import { placeInCircle } from "@/lib/scene/places.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Program } from "../../warm_ups/program.ts";
import { MAY_VOTE } from "./warm_up.ts";

/** A Raft server that lets the learner's function decide about its votes. */
class VoterNode extends RaftNode {
  private saysYes = false;

  constructor(context: Context, private readonly program: Program) {
    super(context);
  }

  override onMessage(from: NodeId, message: Parameters<RaftNode["onMessage"]>[1]): void {
    if (message.type === "RequestVote") {
      // The function sees the state before a higher term replaces it.
      const me = { term: this.term, votedFor: this.votedFor };
      this.saysYes = this.program.call(MAY_VOTE, me, from, message.term) === true;
    }
    super.onMessage(from, message);
  }

  protected override mayVoteFor(): boolean {
    return this.saysYes;
  }
}

const readTerm = (world: World, node: number) => readRaftState(world, world.nodes[node])?.term ?? 0;

/** Returns the servers that lead in the same term as another one. */
export function findRivals(world: World): number[] {
  const leaders = findLeaders(world);
  return leaders.filter((one) =>
    leaders.some((other) => other !== one && readTerm(world, other) === readTerm(world, one))
  );
}

/** Returns a scene in which two candidates ask the learner's function for the same term. */
export function createRaceSetup(program: Program): SceneSetup {
  return {
    ...createRaftClusterSetup(3),
    seed: 7,
    places: placeInCircle(3, { x: 180, y: 170 }, 112),
    describe: ({ world }) => describeElection(world),
    spawn: (context) => new VoterNode(context, program) as Node,
    pace: 25,
    opening: [1, 2].map((node) => ({ atMs: 20, action: { kind: "fire", node } })),
    goals: [
      {
        text: "n2 and n3 both want to lead. Who gets the votes?",
        isReached: ({ world }) => findLeader(world) !== undefined,
      },
      {
        text: "Can you get two leaders in one term?",
        isReached: ({ world }) => findRivals(world).length > 0,
      },
      { text: "Two leaders in one term! The code lets a server vote twice." },
    ],
  };
}

function describeElection(world: World): string {
  const name = (nodes: number[]) => nodes.map((node) => world.nodes[node]).join(" and ");
  const rivals = findRivals(world);
  if (rivals.length > 0) {
    return `${name(rivals)} each have a majority in term ${readTerm(world, rivals[0])}.`;
  }
  const missingMajorityText = describeMissingMajority(world);
  if (missingMajorityText !== undefined) return missingMajorityText;
  const leaders = findLeaders(world);
  if (leaders.length > 1) return `${name(leaders)} both lead, but in different terms.`;
  if (leaders.length === 1) return `${name(leaders)} leads in term ${readTerm(world, leaders[0])}.`;
  const candidates = world.nodes.filter((id) => readRaftState(world, id)?.role === "candidate");
  return candidates.length === 0
    ? "There is no leader. The election timers are running."
    : `No leader yet. Waiting for a majority: ${candidates.join(", ")}.`;
}
