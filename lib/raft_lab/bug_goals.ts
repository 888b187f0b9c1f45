import type { Goal, Simulation } from "../scene/simulation.ts";
import { findTiedTerm } from "./presets.ts";
import type { ProgramName } from "./programs.ts";
import { findLeader } from "./raft_cluster.ts";
import { readRaftState } from "./raft_state.ts";

export function isAnyPropertyBroken({ world }: Simulation): boolean {
  return world.violations.some((violation) => violation !== undefined);
}

/** Returns whether a server asks for votes although there is a leader of an earlier term. */
function isLeaderChallenged({ world }: Simulation): boolean {
  const leader = findLeader(world);
  if (leader === undefined) return false;
  const { term } = readRaftState(world, world.nodes[leader])!;
  return world.nodes.some((id) => {
    const state = readRaftState(world, id);
    return state?.role === "candidate" && state.term > term;
  });
}

const createBreakGoals = (text: string): readonly Goal[] => [
  { text, isReached: isAnyPropertyBroken },
  { text: "Broken! Raft without this bug survives the same run." },
];

/**
 * Goals of a guided tour for each program with a bug. They replace the tour's own goals, whose
 * texts describe Raft without bugs.
 */
export const BUG_GOALS: Readonly<Record<Exclude<ProgramName, "raft">, readonly Goal[]>> = {
  "votes-twice": createBreakGoals(
    "Stop time below the picture, time out two servers, and start time again.",
  ),
  "half-is-enough": createBreakGoals(
    "Choose 4 servers, cut them into two halves, and write in both.",
  ),
  "forgets-vote": createBreakGoals(
    "Choose 3 servers, and cut n2 from n3. Time out n2, and restart n1 before n3 times out.",
  ),
  "ignores-logs": createBreakGoals(
    "Cut off a follower, and write. Mend the links, and let the follower time out.",
  ),
  "counts-old-entries": createBreakGoals(
    "Commit an old entry, and let a server without it win. In “Commit rule”, just start n5.",
  ),
  "drops-uncommitted": createBreakGoals(
    "Write. Before the entry is solid in a follower's log, cut it from the leader. Let it lead.",
  ),
  "skips-check": createBreakGoals(
    "Cut a follower from the leader, and write. Let a third server lead, and write to it.",
  ),
  "keeps-conflicts": createBreakGoals(
    "Cut off the leader, and write to it. Write to the new leader too, and mend the links.",
  ),
  "applies-early": createBreakGoals(
    "Leave the leader only one link, and write. Then let a server without the entry lead.",
  ),
  "same-timeouts": [
    {
      text: "Watch the next election. If there is a leader, crash it first.",
      isReached: (simulation) => findTiedTerm(simulation) !== undefined,
    },
    { text: "A tie. The next election will end the same way: all timers run out together." },
  ],
  "rare-heartbeats": [
    { text: "Watch the leader. How long will the others wait?", isReached: isLeaderChallenged },
    {
      text: "No heartbeat came in time, so another server wants to lead. No leader stays for long.",
    },
  ],
};

/**
 * Adds a goal to the start of a tour. It is shown once a learner's program breaks a property, after
 * which the texts of the other goals are no longer true.
 */
export function addPropertyBrokenGoal(goals: readonly Goal[]): readonly Goal[] {
  const isIntact = (simulation: Simulation) => !isAnyPropertyBroken(simulation);
  return [
    {
      text: "The program broke a property, so the tour ends here.",
      isReached: isIntact,
      isStuck: isAnyPropertyBroken,
    },
    ...goals.map((goal): Goal => ({
      ...goal,
      isUndone: isAnyPropertyBroken,
      isReached: goal.isReached &&
        ((simulation) => isIntact(simulation) && goal.isReached!(simulation)),
    })),
  ];
}
