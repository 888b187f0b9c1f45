import type { World } from "@/engine/world/world.ts";
import type { Goal, Simulation } from "../scene/simulation.ts";
import { computeMajoritySize } from "./describe_cluster.ts";
import {
  findLeader,
  findLeaders,
  findLostWrite,
  isCutOff,
  readLogEntries,
  willWriteBeLost,
} from "./raft_cluster.ts";
import { readRaftState } from "./raft_state.ts";

/** Effect of a click on a server. `fire` is a timeout, and `rate` another clock speed. */
export type Tool = "crash" | "isolate" | "fire" | "pause" | "rate" | "inspect";

/** A situation with which the lab can start, and a guided tour that begins there. */
export interface Preset {
  /** Title in the list of tours. Empty if the preset is not in that list. */
  readonly title: string;
  /** Description of the tour and its result, for readers who cannot see the picture. */
  readonly inWords: string;
  readonly servers: number;
  /** True if the tour works only with `servers` servers. */
  readonly hasFixedServerCount?: boolean;
  /** Actions before the start, in the format of `encodeActions`. */
  readonly opening?: string;
  readonly startMs: number;
  readonly tool?: Tool;
  /** True if the tour cannot be finished with a program that ignores writes. */
  readonly needsWrites?: boolean;
  readonly goals: readonly Goal[];
}

const readServerState = (world: World, node: number) => readRaftState(world, world.nodes[node]);
const listNodeIndexes = ({ nodes }: World) => nodes.map((_, node) => node);
const findCrashedNode = (world: World) =>
  listNodeIndexes(world).find((node) => !world.isRunning(node));
const isLeading = ({ world }: Simulation) => findLeader(world) !== undefined;

/** Returns whether all servers are up and have the leader's log. */
function areLogsEqual({ world }: Simulation): boolean {
  const leader = findLeader(world);
  if (leader === undefined || findCrashedNode(world) !== undefined) return false;
  const textOf = (node: number) =>
    readLogEntries(world, world.nodes[node]).map(({ text }) => text).join();
  return listNodeIndexes(world).every((node) => textOf(node) === textOf(leader));
}

/** Returns the last entry in a node's log. */
function findLastEntry(world: World, node: number | undefined) {
  return node === undefined ? undefined : readLogEntries(world, world.nodes[node]).at(-1);
}

/** Returns the number of logs that contain a write. */
function countCopies({ world }: Simulation, write: string): number {
  return world.nodes.filter((id) => readLogEntries(world, id).some(({ text }) => text === write))
    .length;
}

/** Returns whether at least two logs contain the reader's first write, which is then safe. */
function isFirstWriteCopied(simulation: Simulation): boolean {
  return countCopies(simulation, "C") > 1;
}

/** Returns whether n1 has committed an entry of its own term, and so all entries before it. */
function hasLeaderCommitted({ world }: Simulation): boolean {
  const state = readServerState(world, 0);
  const lastCommittedEntry = readLogEntries(world, "n1").findLast(({ isCommitted }) => isCommitted);
  return state?.role === "leader" && lastCommittedEntry?.term === state.term;
}

/**
 * Returns the current term if its election ended in a tie: all votes are counted, and no candidate
 * has a majority.
 */
export function findTiedTerm(simulation: Simulation): number | undefined {
  const { world } = simulation;
  const terms = listNodeIndexes(world).map((node) => readServerState(world, node))
    .flatMap((state) => state?.role === "candidate" ? [state.term] : []);
  const newestTerm = Math.max(...terms);
  const isElectionOpen = findLeader(world) !== undefined || simulation.messages().length > 0;
  return isElectionOpen || terms.filter((term) => term === newestTerm).length < 2
    ? undefined
    : newestTerm;
}

export const LAB_PRESETS = {
  "calm": {
    title: "Calm start",
    inWords:
      "The timers of the servers run down. The first one whose timer runs out asks for votes, and leads with a majority. A client writes to the leader, which copies the entry to the other logs. When most logs have it, it is committed.",
    servers: 5,
    needsWrites: true,
    startMs: 100,
    goals: [
      { text: "Watch the timers run down. Who will lead?", isReached: isLeading },
      {
        text: "A leader! Send it a command: press Write.",
        isReached: ({ world }) => findLastEntry(world, findLeader(world)) !== undefined,
        isUndone: (simulation) => !isLeading(simulation),
      },
      {
        text: "Let the command reach every log.",
        isReached: ({ world }) =>
          world.nodes.every((id) => readLogEntries(world, id).at(-1)?.isCommitted),
        nodeToClick: findCrashedNode,
      },
      { text: "Every server has committed the command. The next tour crashes the leader." },
    ],
  },
  "crash": {
    title: "Leader crash",
    inWords:
      "The reader crashes the leader. The others no longer hear heartbeats, and elect a new leader in the next term. This works until most servers are down: then nobody can get a majority of the votes. As soon as enough servers are up again, they elect a leader.",
    servers: 5,
    opening: "5t1",
    startMs: 120,
    goals: [
      {
        text: "Crash the leader.",
        isReached: ({ world }) => findLeader(world) === undefined,
        nodeToClick: findLeader,
      },
      { text: "Whose timer runs out first?", isReached: isLeading },
      {
        text: "Keep crashing leaders until nobody can lead.",
        isReached: ({ world }) =>
          listNodeIndexes(world).filter((node) => world.isRunning(node)).length <
          computeMajoritySize(world),
        nodeToClick: findLeader,
      },
      {
        text: "Too few servers are up. Start one again.",
        isReached: isLeading,
        nodeToClick: findCrashedNode,
      },
      { text: "Raft works as long as most servers are up and connected, no matter which." },
    ],
  },
  "two-leaders": {
    title: "Two leaders",
    inWords:
      "The reader cuts all links of the leader. The other servers elect a new leader for the next term, while the old one still believes that it leads. A write to the old leader stays uncommitted, because it cannot reach a majority. When the links are mended, the old leader sees the higher term and becomes a follower.",
    servers: 5,
    needsWrites: true,
    opening: "5t1",
    startMs: 120,
    tool: "isolate",
    goals: [
      {
        text: "Get two leaders: click the leader to cut all its links.",
        // All links must be cut: with one link left, the old leader would soon hear of the new one.
        isReached: ({ world }) =>
          findLeaders(world).length > 1 && isCutOff(world, findLeaders(world)[0]),
      },
      {
        text: "Two leaders! Write to the old one, which has the lower term.",
        isReached: ({ world }) =>
          findLeaders(world).length > 1 &&
          findLastEntry(world, findLeaders(world)[0])?.isCommitted === false,
        isUndone: ({ world }) => findLeaders(world).length < 2,
      },
      {
        text: "It cannot commit. Mend the links: which leader gives up?",
        isReached: ({ world }) =>
          findLeaders(world).length === 1 && findCrashedNode(world) === undefined,
        nodeToClick: findCrashedNode,
      },
      { text: "The higher term wins. The old leader could commit nothing new." },
    ],
  },
  "split-vote": {
    title: "Split vote",
    inWords:
      "The timers of all servers run out at the same moment. Each server votes for itself, so nobody gets a majority. The reader lets all timers run out again, and the next term ends in the same way. Then the servers wait for new, random timeouts. One of them runs out first, and its server is elected. A split vote costs time, but it never leads to two leaders in the same term.",
    servers: 5,
    opening: "5t1.5t2.5t3.5t4.5t5.5t6.5t7",
    startMs: 8,
    tool: "fire",
    goals: [
      {
        text: "All timers ran out at once. Who will get the most votes?",
        isReached: (simulation) => findTiedTerm(simulation) !== undefined,
      },
      {
        text:
          "Nobody won. Make another tie: stop time below the picture, time out every server, and start time again.",
        isReached: (simulation) => (findTiedTerm(simulation) ?? 0) > 1,
        // With three servers, a tie needs three candidates, so it is impossible while one of them
        // leads.
        isStuck: ({ world }) => computeMajoritySize(world) < 3 && findLeader(world) !== undefined,
      },
      { text: "A tie again. Watch the timers: what will end it?", isReached: isLeading },
      { text: "Random timers ended it. It cost time, but no term had two leaders." },
    ],
  },
  "lost-write": {
    title: "Lost write",
    inWords:
      "The leader n1 is cut off from all others. A client writes to it, but n1 cannot commit the entry. The others elect a new leader, which commits another write at the same place in the log. When the links are mended, n1 follows the new leader, and its own entry is replaced. No client had been told that this write was saved.",
    servers: 5,
    needsWrites: true,
    opening: "5t1.80m1.85m1.235c12.235c13.235c14.235c15.235c16.235c17",
    startMs: 238,
    goals: [
      {
        text: "n1 leads. Write to it while all its links are cut.",
        isReached: ({ world }) =>
          isCutOff(world, 0) && findLastEntry(world, 0)?.isCommitted === false,
        isStuck: ({ world }) => readServerState(world, 0)?.role !== "leader",
      },
      {
        text: "Wait for a new leader, and write to that one too.",
        isReached: willWriteBeLost,
        isStuck: isFirstWriteCopied,
      },
      {
        text: "Mend all links, and watch n1's log.",
        isReached: (simulation) => findLostWrite(simulation) !== undefined,
        isStuck: isFirstWriteCopied,
      },
      { text: "The write is lost. But no client was told that it was saved." },
    ],
  },
  "log-repair": {
    title: "Log repair",
    inWords:
      "n1 was cut off, and its log has entries that the others do not have. When the reader mends the links, the leader goes back in n1's log until it finds an entry that both have, and replaces everything after it. A server that was down gets the missing entries in the same way.",
    servers: 5,
    needsWrites: true,
    opening:
      "5t1.80m1.235c12.235c13.235c14.235c15.235c16.235c17.240m1.245m1.250t2.300m2.305m2.310m2",
    startMs: 420,
    goals: [
      {
        text: "n1's log differs from the others. Mend all links.",
        isReached: ({ world }) => listNodeIndexes(world).every((node) => !world.isCut(0, node)),
      },
      {
        text: "The leader looks for the last entry that both have.",
        isReached: areLogsEqual,
        nodeToClick: findCrashedNode,
      },
      {
        text: "Repaired! Now crash a follower, and write twice.",
        isReached: ({ world }) => {
          const crashedNode = findCrashedNode(world);
          const getLogLength = (node: number) => readLogEntries(world, world.nodes[node]).length;
          const leader = findLeader(world);
          return crashedNode !== undefined && leader !== undefined &&
            getLogLength(leader) > getLogLength(crashedNode) + 1;
        },
      },
      {
        text: "Start it again. What is missing in its log?",
        isReached: areLogsEqual,
        nodeToClick: findCrashedNode,
      },
      { text: "Every log is a copy of the leader's again." },
    ],
  },
  "figure-8": {
    title: "Commit rule",
    inWords:
      "This is figure 8 of the Raft paper. The write B is from an earlier term, and the leader n1 copies it to more servers. Most logs have it, but n1 does not count it as committed. Rightly so: n5 has an entry of a later term, wins an election, and replaces B everywhere. If n1 had told a client that B was committed, that promise would now be broken.",
    servers: 5,
    needsWrites: true,
    hasFixedServerCount: true,
    opening: "5t1.80m1.200c13.200c14.200c15.201m1.230x1.240t5.300c25.300c35.300c45.301m5." +
      "302x5.303r5.304t5.305t5.306x5.330h13.330h14.330h25.330h35.330h45.331r1.332t1.333t1",
    startMs: 385,
    goals: [
      {
        text: "n1 leads again. Watch it copy its old write B.",
        isReached: (simulation) =>
          countCopies(simulation, "B") > 2 && !hasLeaderCommitted(simulation),
        isStuck: hasLeaderCommitted,
      },
      {
        text: "Most logs have B, but it is not committed. Start n5.",
        isReached: ({ world }) => world.isRunning(4),
        isUndone: hasLeaderCommitted,
        nodeToClick: ({ nodes }) => nodes.length - 1,
      },
      {
        text: "n5 has C, from a later term. Who will win?",
        isReached: (simulation) => countCopies(simulation, "B") < 2,
        isStuck: hasLeaderCommitted,
      },
      { text: "B is gone, although most logs had it. Now run the bug “Counts old entries”." },
    ],
  },
  /** Preset for breaking another learner's program, or the program of a task. */
  "attack": {
    title: "",
    inWords:
      "All servers run the same Raft program. The reader crashes servers, cuts links, loses messages, changes clocks and sends commands, until one of Raft's properties breaks.",
    servers: 5,
    startMs: 0,
    goals: [
      {
        text: "Make a property fail. Crash, cut, and write at the worst moment.",
        isReached: ({ world }) => world.violations.some((each) => each !== undefined),
      },
      { text: "A property is broken!" },
    ],
  },
  /** Preset that starts with the example run of a program with a bug. */
  "bug": {
    title: "",
    inWords:
      "All servers run Raft with a bug. Something happens that Raft can deal with, but this program cannot, and one of the properties breaks.",
    servers: 5,
    hasFixedServerCount: true,
    startMs: 0,
    goals: [
      {
        text: "This program has a bug. Which property will break?",
        isReached: ({ world }) => world.violations.some((each) => each !== undefined),
      },
      { text: "Broken! Now take a tour with this bug, and break it yourself." },
    ],
  },
} as const satisfies Readonly<Record<string, Preset>>;

export type PresetName = keyof typeof LAB_PRESETS;

export function isPresetName(name: string): name is PresetName {
  return Object.hasOwn(LAB_PRESETS, name);
}
