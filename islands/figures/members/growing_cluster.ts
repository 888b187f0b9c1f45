import type { Command, Context, Node, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { createRaftClusterSetup } from "@/lib/raft_lab/raft_cluster.ts";
import { RaftNode } from "@/lib/raft_lab/raft_node.ts";
import { readRaftState } from "@/lib/raft_lab/raft_state.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneAction } from "@/lib/scene/simulation.ts";

export const OLD_MEMBERS: readonly NodeId[] = ["n1", "n2", "n3"];
/** A split of the network separates this many servers, from n1 on, from the others. */
const LEFT_SIDE_SIZE = 2;
/** Election timeouts, far enough apart that the reader does not have to wait for split votes. */
const TIMEOUTS_MS: Readonly<Record<NodeId, number>> = {
  n1: 150,
  n2: 230,
  n3: 190,
  n4: 265,
  n5: 300,
};

/**
 * A Raft server that reads the list of members from its disk when it starts. As in Raft, it answers
 * every server, and uses its list only for its own elections and commits (Ongaro, 2014, section 4.1).
 */
class MemberNode extends RaftNode {
  readonly members: readonly NodeId[];

  constructor(context: Context) {
    const { id, peers, load } = context;
    const hasNewList = load("hasNewList") ?? !OLD_MEMBERS.includes(id);
    const listedPeers = peers.filter((peer) => hasNewList || OLD_MEMBERS.includes(peer));
    super({ ...context, peers: listedPeers });
    this.members = [id, ...listedPeers];
  }

  /** A new server starts no election until the cluster has contacted it. */
  override onStart(): void {
    if (OLD_MEMBERS.includes(this.context.id)) super.onStart();
  }

  /** Chooses the list for the next start. */
  override onCommand({ body }: Command): void {
    this.context.save("hasNewList", body);
  }

  protected override electionTimeoutMs(): number {
    return TIMEOUTS_MS[this.context.id];
  }
}

/** Returns the engine options of three servers that n3 leads, and of new ones that wait to join. */
export function createGrowingClusterSetup(newSize: number) {
  return {
    ...createRaftClusterSetup(newSize),
    spawn: (context: Context) => new MemberNode(context) as Node,
    seed: 1,
    opening: [{ atMs: 1, action: { kind: "fire", node: 2 } }] as const,
    startMs: 100,
  };
}

/** Returns the list of members that a server uses. It is empty while the server restarts. */
export function readMembers(world: World, id: NodeId): readonly NodeId[] {
  return findProgram<MemberNode>(world, id)?.members ?? [];
}

export function hasNewList(world: World, id: NodeId): boolean {
  return readMembers(world, id).length > OLD_MEMBERS.length;
}

/** Returns the actions that restart a server with the list that it does not have now. */
export function planSwitchOfList(world: World, node: number): SceneAction[] {
  const body = !hasNewList(world, world.nodes[node]);
  return [{ kind: "command", node, body }, { kind: "crash", node }, { kind: "restart", node }];
}

/** True once the last link of a split is cut, so that no goal is reached halfway through it. */
export function isSplit(world: World): boolean {
  return world.isCut(LEFT_SIDE_SIZE - 1, world.nodes.length - 1);
}

/** Returns the actions that split the network, or mend it if it is split. */
export function planSplitOrMend(world: World): SceneAction[] {
  const kind = isSplit(world) ? "heal" : "cut";
  const nodes = world.nodes.map((_, node) => node);
  return nodes.slice(0, LEFT_SIDE_SIZE).flatMap((from) =>
    nodes.slice(LEFT_SIDE_SIZE).map((to) => ({ kind, from, to } as const))
  );
}

/** Returns the members on a server's list that it can reach, including itself. */
function listReachableMembers(world: World, id: NodeId): NodeId[] {
  return readMembers(world, id).filter((member) =>
    !world.isCut(world.indexOf(id), world.indexOf(member))
  );
}

/** Returns the members that a server can reach and that are in its term, including itself. */
function listSupporters(world: World, id: NodeId): NodeId[] {
  return listReachableMembers(world, id).filter((member) =>
    readRaftState(world, member)?.term === readRaftState(world, id)!.term
  );
}

function countMajority(world: World, id: NodeId): number {
  return Math.floor(readMembers(world, id).length / 2) + 1;
}

/** Returns the leaders that could commit an entry, since a majority of their list follows them. */
export function listWorkingLeaders(world: World): NodeId[] {
  return world.nodes.filter((id) =>
    readRaftState(world, id)?.role === "leader" &&
    listSupporters(world, id).length >= countMajority(world, id)
  );
}

/** Returns the caption of a figure with a growing cluster. */
export function describeCluster(world: World): string {
  const restartingServer = world.nodes.find((_, node) => !world.isRunning(node));
  if (restartingServer !== undefined) return `${restartingServer} restarts with the other list.`;
  const sentences = listWorkingLeaders(world).map((id) => describeLeader(world, id));
  if (sentences.length === 0) sentences.push("No leader has a majority.");
  const loser = OLD_MEMBERS.findLast((id) =>
    listReachableMembers(world, id).length < countMajority(world, id)
  );
  if (loser !== undefined) sentences.push(describeLoser(world, loser));
  else if (!OLD_MEMBERS.some((id) => hasNewList(world, id))) {
    sentences.push("Click an old server to switch its list.");
  }
  return sentences.join(" ");
}

function describeLeader(world: World, id: NodeId): string {
  const share = `${listSupporters(world, id).length} of ${readMembers(world, id).length}`;
  return `${id} leads term ${readRaftState(world, id)!.term} with ${share} servers.`;
}

function describeLoser(world: World, id: NodeId): string {
  const share = `${countMajority(world, id)} of ${readMembers(world, id).length}`;
  return `${id} needs ${share}, but can get only ${listReachableMembers(world, id).length}.`;
}
