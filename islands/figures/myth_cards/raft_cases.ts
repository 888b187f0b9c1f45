import type { World } from "@/engine/world/world.ts";
import { readRaftState } from "@/lib/raft_lab/raft_state.ts";
import { type ClaimRun, runScriptOnNewCluster } from "../claims/claim_run.ts";
import { RAFT_SETUP } from "../claims/clusters.ts";
import { ELECT_LEADER_SCRIPT, findFirstLeader, listLeaders } from "../claims/raft_leaders.ts";
import { runFigure8 } from "./figure_8.ts";

/** Returns the latest value that a node knows to be committed. */
function readCommittedValue(world: World, id: string): string {
  const { log, commitIndex } = readRaftState(world, id)!;
  return String(log[commitIndex - 1]?.command ?? "nothing");
}

export const testLeaderRead = () => testRead("The network works", false);
export const testCutOffLeaderRead = () => testRead("The leader is cut off", true);

function testRead(name: string, isCut: boolean): ClaimRun {
  const { leader, others } = findFirstLeader();
  const beforeScript = `${ELECT_LEADER_SCRIPT}command ${leader} "old"\nrun 200ms\n`;
  const cutScript = isCut ? `partition ${leader} | ${others.join(" ")}\nrun 1000ms\n` : "";
  const [writer] = listLeaders(runScriptOnNewCluster(RAFT_SETUP, beforeScript + cutScript));
  const world = runScriptOnNewCluster(
    RAFT_SETUP,
    `${beforeScript}${cutScript}command ${writer} "new"\nrun 200ms`,
  );
  const readValue = readCommittedValue(world, leader);
  const newestValue = readCommittedValue(world, listLeaders(world)[0]);
  return {
    name,
    lines: [
      `${leader} is the leader, and “old” is committed.`,
      ...(isCut ? [`${leader} is cut off. The others elect ${writer}.`] : []),
      `A client writes “new” to ${writer}. The latest committed value there is “${newestValue}”.`,
      `A client reads from ${leader}, which believes that it is the leader, and gets “${readValue}”.`,
    ],
    holds: readValue === newestValue,
  };
}

/** Runs a leader that copies an entry of its own term to a majority, and then crashes. */
export function testEntryOfCurrentTerm(): ClaimRun {
  const { leader, others } = findFirstLeader();
  const script = `${ELECT_LEADER_SCRIPT}cut ${leader} > ${
    others[1]
  }\ncommand ${leader} "x"\nrun 60ms\n`;
  const holders = listHolders(runScriptOnNewCluster(RAFT_SETUP, script), "x");
  const world = runScriptOnNewCluster(RAFT_SETUP, `${script}crash ${leader}\nheal\nrun 2000ms`);
  const [nextLeader] = listLeaders(world);
  const isEntryKept = readRaftState(world, nextLeader)!.log.some(({ command }) => command === "x");
  return {
    name: "An entry of the current term",
    lines: [
      `${leader} is the leader and writes “x”. ${
        holders.join(" and ")
      } have stored it, which is a majority of 3.`,
      `${leader} crashes, and ${nextLeader} is elected.`,
      `${nextLeader}'s log ${isEntryKept ? "contains" : "does not contain"} “x”.`,
    ],
    holds: isEntryKept,
  };
}

/**
 * Runs figure 8 of the Raft paper, in which an entry of an earlier term is on three of five nodes,
 * and is lost.
 */
export function testEntryOfEarlierTerm(): ClaimRun {
  const { worldWithCopy, finalWorld } = runFigure8();
  const { command, term } = readRaftState(worldWithCopy, "n1")!.log[0];
  const remainingHolders = listHolders(finalWorld, command);
  return {
    name: "Figure 8 of the Raft paper",
    lines: [
      `n1 is the leader in term ${
        readRaftState(worldWithCopy, "n1")!.term
      } and copies an entry of term ${term}. The entry is now on ${
        listHolders(worldWithCopy, command).join(", ")
      }, which is a majority of 5.`,
      `n1 crashes. n5, whose last entry has a higher term, is elected in term ${
        readRaftState(finalWorld, "n5")!.term
      }.`,
      `n5 replaces the entries in the other logs. Running machines that still have the entry: ${
        remainingHolders.length === 0 ? "none" : remainingHolders.join(", ")
      }.`,
    ],
    holds: remainingHolders.length > 0,
  };
}

/** Returns the running nodes whose logs contain a command. */
function listHolders(world: World, wantedCommand: unknown): string[] {
  return world.nodes.filter((id) =>
    readRaftState(world, id)?.log.some(({ command }) => command === wantedCommand)
  );
}
