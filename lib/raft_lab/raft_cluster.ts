import type { Context, Node, NodeId } from "@/engine/types.ts";
import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { LogEntry, MessageLook } from "../scene/looks.ts";
import { placeInCircle } from "../scene/places.ts";
import type { SceneSetup } from "../scene/scene_setup.ts";
import { listCrashedPrograms } from "../scene/scene_world.ts";
import type { Simulation } from "../scene/simulation.ts";
import { RaftNode } from "./raft_node.ts";
import { type RaftState, readRaftState } from "./raft_state.ts";

/** Returns the engine options of a Raft cluster, for a scene's setup. */
export function createRaftClusterSetup(count: number) {
  return {
    nodes: Array.from({ length: count }, (_, index) => `n${index + 1}`),
    spawn: (context: Context) => new RaftNode(context) as Node,
    faults: { delayMs: [18, 24] as const },
    describeMessage: describeVote,
  };
}

function describeVote(
  { payload, from, node }: PendingEvent,
  nodes: readonly NodeId[],
): string | undefined {
  const message = payload as Parameters<RaftNode["onMessage"]>[1] | null;
  if (message?.type !== "RequestVoteReply") return undefined;
  return `${nodes[from]} ${message.voteGranted ? "votes" : "refuses to vote"} for ${nodes[node]}.`;
}

/** Returns the cluster of the home page, which also runs the learner's Raft at the core's end. */
export function createFiveServersSetup(): Omit<SceneSetup, "goals"> {
  return {
    ...createRaftClusterSetup(5),
    seed: 7,
    pace: 80,
    // The circle is wide and flat, so that it fits into the first screen of a phone.
    places: placeInCircle(5, { x: 180, y: 0 }, 135).map(({ x, y }) => ({ x, y: 145 + 0.64 * y })),
    describe: ({ world }) => describeFiveServers(world),
  };
}

export function listCrashedNodes(world: World): number[] {
  return world.nodes.map((_, node) => node).filter((node) => !world.isRunning(node));
}

export function hasMajority(world: World): boolean {
  return listCrashedNodes(world).length < world.nodes.length / 2;
}

function describeFiveServers(world: World): string {
  const runningCount = world.nodes.length - listCrashedNodes(world).length;
  if (runningCount === 0) return "All servers are down.";
  if (!hasMajority(world)) return `With ${runningCount} of 5 servers, nobody can win an election.`;
  const leader = findLeader(world);
  if (leader !== undefined) {
    return `${world.nodes[leader]} leads, and keeps telling the others that it's alive.`;
  }
  const candidate = world.nodes.find((id) => readRaftState(world, id)?.role === "candidate");
  if (candidate !== undefined) {
    return `${candidate} has waited long enough, and asks the others for their votes.`;
  }
  const isFirstElection = world.nodes.every((id) => !readRaftState(world, id)?.term);
  const situation = isFirstElection ? "There is no leader yet." : "The leader is silent.";
  return `${situation} Whose timer will run out first?`;
}

/** Returns the running leader with the highest term, if any. */
export function findLeader(world: World): number | undefined {
  return findLeaders(world).at(-1);
}

/** Returns all running nodes in the leader role, in order of their terms. */
export function findLeaders(world: World): number[] {
  const termOf = (node: number) => readRaftState(world, world.nodes[node])!.term;
  return world.nodes.map((_, node) => node)
    .filter((node) => readRaftState(world, world.nodes[node])?.role === "leader")
    .sort((one, other) => termOf(one) - termOf(other));
}

/** True if no other running server can receive this node's messages. */
export function isCutOff(world: World, node: number): boolean {
  return listReachableServers(world, node).length === 0;
}

/** Returns the running servers that can receive this node's messages. */
export function listReachableServers(world: World, node: number): NodeId[] {
  return world.nodes.filter((id, other) =>
    other !== node && !world.isCut(node, other) && readRaftState(world, id)?.role !== undefined
  );
}

/**
 * Explains why the servers cannot elect a leader or commit anything, if too many of them are down.
 */
export function describeMissingMajority(
  world: World,
  servers: readonly NodeId[] = world.nodes,
): string | undefined {
  const crashedServers = servers.filter((id) => !world.isRunning(world.indexOf(id)));
  if (crashedServers.length * 2 < servers.length) return undefined;
  const runningCount = servers.length - crashedServers.length;
  return crashedServers.length === servers.length
    ? "All servers are down. Start more than half of them."
    : `${
      crashedServers.join(" and ")
    } are down, and ${runningCount} of ${servers.length} is not a majority. Start one of them.`;
}

/** True if at least one link between two nodes is cut. */
export function isAnyLinkCut(world: World): boolean {
  return world.nodes.some((_, from) => world.nodes.some((_, to) => world.isCut(from, to)));
}

/** Returns a node's log as cells. If the node is down, its log is on its disk. */
export function readLogEntries(world: World, id: NodeId): LogEntry[] {
  const { process } = world.states[world.indexOf(id)];
  const savedState = process.read("state") as Partial<RaftState> | undefined;
  const { log = [], commitIndex = 0 } = readRaftState(world, id) ?? savedState ?? {};
  const statesAtCrashes = listCrashedPrograms<Partial<RaftState>>(world, id);
  return log.map((entry, index) => ({
    text: entryText(entry),
    term: entry.term,
    isCommitted: index < commitIndex,
    // In a Raft with a bug, another entry may have replaced the committed one.
    wasCommitted: statesAtCrashes.some((state) =>
      index < (state.commitIndex ?? 0) && state.log?.[index]?.term === entry.term
    ),
  }));
}

/**
 * Returns an entry's command. Some programs store the client's whole request. A learner's program
 * may also send anything else as an entry.
 */
function entryText(entry: unknown): string {
  const command = (entry as { readonly command?: unknown } | null)?.command ?? undefined;
  const body = (command as { readonly body?: unknown } | undefined)?.body ?? command;
  if (body === undefined) return "–";
  return typeof body === "object" ? JSON.stringify(body) : String(body);
}

/** Returns the name of the n-th write, which is also its command: A, B, C, ..., Z, A2. */
export function nameWrite(count: number): string {
  const round = Math.ceil(count / 26);
  return String.fromCharCode(65 + (count - 1) % 26) + (round > 1 ? round : "");
}

/** Returns the last write in a node's log, if no other log has it. */
export function findUncopiedWrite(world: World, node: number | undefined): string | undefined {
  if (node === undefined) return undefined;
  const lastEntry = readLogEntries(world, world.nodes[node]).at(-1);
  const nodesWithEntry = world.nodes.filter((id) =>
    readLogEntries(world, id).some(({ text }) => text === lastEntry?.text)
  );
  return nodesWithEntry.length === 1 ? lastEntry!.text : undefined;
}

/** Returns whether a write is lost, or will be because another one is committed in its place. */
export function willWriteBeLost(simulation: Simulation): boolean {
  const logs = simulation.world.nodes.map((id) => readLogEntries(simulation.world, id));
  return findLostWrite(simulation) !== undefined ||
    logs.some((log) =>
      log.some((entry, index) =>
        logs.some((other) => other[index]?.isCommitted && other[index].text !== entry.text)
      )
    );
}

/** Returns the first write that has disappeared from all logs. */
export function findLostWrite({ world, commandCount }: Simulation): string | undefined {
  const remainingWrites = world.nodes.flatMap((id) =>
    readLogEntries(world, id).map(({ text }) => text)
  );
  return Array.from({ length: commandCount }, (_, index) => nameWrite(index + 1))
    .find((write) => !remainingWrites.includes(write));
}

/** Returns the look of a Raft message. Only messages that matter to the reader have a label. */
export function styleRaftMessage({ payload }: PendingEvent): MessageLook {
  const message = payload as Parameters<RaftNode["onMessage"]>[1] | null;
  switch (message?.type) {
    case "RequestVote":
      return { name: "vote?", tone: "warn" };
    case "RequestVoteReply":
      return message.voteGranted ? { name: "yes", tone: "good" } : { name: "no", tone: "bad" };
    case "AppendEntries":
      return {
        name: Array.isArray(message.entries) && message.entries.length > 0
          ? entryText(message.entries.at(-1))
          : "heartbeat",
        tone: "accent",
      };
    default:
      return { tone: "muted" };
  }
}
