import type { NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { LAB_PROPERTIES } from "./properties.ts";
import { findLeaders, readLogEntries } from "./raft_cluster.ts";
import { readRaftState } from "./raft_state.ts";

/**
 * Describes in a sentence or two which property is broken, or who leads and whether that leader can
 * commit anything.
 *
 * @param isCorrect True if the program follows all rules of Raft. Otherwise, nothing is said about
 * what these rules prevent, since the program may do it.
 */
export function describeCluster(world: World, isCorrect: boolean): string {
  if (world.exception !== undefined) return world.exception.message;
  const brokenProperty = world.violations.findIndex((violation) => violation !== undefined);
  if (brokenProperty >= 0) {
    const { message, messageWithoutSteps = message } = world.violations[brokenProperty]!;
    const reason = brokenProperty === 0 && describeRivalLeaders(world) || messageWithoutSteps;
    return `${LAB_PROPERTIES[brokenProperty].title} is broken. ${reason}`;
  }
  const paused = world.nodes.filter((_, node) => world.states[node].isPaused);
  const activeCount = world.nodes.length - paused.length;
  if (activeCount === 0 || isCorrect && activeCount < computeMajoritySize(world)) {
    return describePausedServers(world, paused);
  }
  const leaders = findLeaders(world);
  const newestLeader = leaders.at(-1);
  if (newestLeader === undefined) return describeElection(world, isCorrect);
  if (leaders.length === 1) return describeLeader(world, newestLeader, isCorrect);
  const leaderNames = leaders.map((node) => `${world.nodes[node]} (term ${readTerm(world, node)})`);
  return `${leaders.length} servers believe that they lead: ${leaderNames.join(", ")}. ` +
    "Raft allows that in different terms.";
}

/** Names two leaders of the same term, if the picture still shows them. */
function describeRivalLeaders(world: World): string | undefined {
  const leaders = findLeaders(world);
  const terms = leaders.map((node) => readTerm(world, node));
  const index = terms.findIndex((term, index) => term === terms[index + 1]);
  if (index < 0) return undefined;
  const [one, other] = leaders.slice(index).map((node) => world.nodes[node]);
  return `${one} and ${other} both lead term ${terms[index]}.`;
}

function describePausedServers({ nodes }: World, paused: readonly NodeId[]): string {
  const situation = paused.length === nodes.length
    ? "All servers are frozen, so nothing happens"
    : `${paused.join(", ")} are frozen, and the other servers are not a majority`;
  return `${situation}. To resume a server, choose “Freeze” and click it.`;
}

function describeLeader(world: World, leader: number, isCorrect: boolean): string {
  const id = world.nodes[leader];
  const term = readTerm(world, leader);
  const leaderText = `${id} leads term ${term}`;
  if (world.states[leader].isPaused) {
    return `${leaderText}, but is frozen.` +
      (isCorrect ? " Without heartbeats, the others will elect a new leader." : "");
  }
  const challenger = listCandidates(world).find((node) => readTerm(world, node) > term);
  if (challenger !== undefined) {
    const wantedTerm = `term ${readTerm(world, challenger)}`;
    return `${leaderText}, but ${world.nodes[challenger]} asks for votes for ${wantedTerm}.`;
  }
  const reachableCount = countReachableServers(world, leader);
  if (reachableCount < computeMajoritySize(world)) {
    return `${leaderText}, but reaches only ${formatServerCount(world, reachableCount)}.` +
      (isCorrect ? " It can commit nothing new." : "");
  }
  const uncommittedEntry = readLogEntries(world, id).find(({ isCommitted }) => !isCommitted);
  if (uncommittedEntry === undefined) {
    const followers = reachableCount === world.nodes.length ? "others" : "servers that it reaches";
    return `${leaderText}. Its heartbeats reset the timers of the ${followers}.`;
  }
  return uncommittedEntry.term === term || !isCorrect
    ? `${leaderText}. ${uncommittedEntry.text} is not committed yet.`
    : `${leaderText}. It commits older entries only together with one of its own term.`;
}

function describeElection(world: World, isCorrect: boolean): string {
  const runningServers = world.nodes.filter((_, node) => world.isRunning(node));
  const majoritySize = computeMajoritySize(world);
  if (runningServers.length < majoritySize) {
    return `Only ${formatServerCount(world, runningServers.length)} are up.` +
      (isCorrect ? ` A leader needs ${majoritySize} votes, so nobody can lead.` : "");
  }
  const candidates = listCandidates(world);
  if (candidates.length === 0) {
    return "Nobody leads. The first server whose timer runs out will ask for votes.";
  }
  const names = candidates.map((node) => world.nodes[node]);
  return `${names.join(", ")} ${names.length === 1 ? "asks" : "ask"} for votes.` +
    (isCorrect ? ` A leader needs ${majoritySize} of ${world.nodes.length}.` : "");
}

/** Returns the servers that ask for votes. Paused ones do not. */
function listCandidates(world: World): number[] {
  return world.nodes.map((_, node) => node).filter((node) =>
    readServerState(world, node)?.role === "candidate" && !world.states[node].isPaused
  );
}

/** Returns how many servers a node can exchange messages with, itself included. */
function countReachableServers(world: World, node: number): number {
  return world.nodes.filter((_, other) =>
    other === node ||
    world.isRunning(other) && !world.states[other].isPaused && !world.isCut(node, other) &&
      !world.isCut(other, node)
  ).length;
}

export function computeMajoritySize(world: World): number {
  return Math.floor(world.nodes.length / 2) + 1;
}

function formatServerCount(world: World, count: number): string {
  return `${count} of ${world.nodes.length} servers`;
}

function readTerm(world: World, node: number): number {
  return readServerState(world, node)!.term;
}

function readServerState(world: World, node: number) {
  return readRaftState(world, world.nodes[node]);
}
