import { readRaftState } from "@/lib/raft_lab/raft_state.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import { type Bets, computeBetError } from "../../bets/bets.ts";
import { type ClaimRun, runScriptOnNewCluster } from "../claims/claim_run.ts";
import type { BankNode } from "../claims/bank_node.ts";
import { type CopyNode, LEADER_TIMEOUT_MS } from "../claims/copy_node.ts";
import { BANK_SETUP, COPIES_SETUP, RAFT_SETUP } from "../claims/clusters.ts";
import { ELECT_LEADER_SCRIPT, findFirstLeader, listLeaders } from "../claims/raft_leaders.ts";
import type { World } from "@/engine/world/world.ts";

/** A claim to bet on, with its test runs. */
export interface Claim {
  /** Two letters that identify the claim in stored bets. Never reuse them for another claim. */
  readonly key: string;
  readonly text: string;
  /** Tests the claim on a day with or without a fault. */
  readonly run: (hasFault: boolean) => ClaimRun;
  /** Explains why the claim was true or false on the day with the fault. */
  readonly explanation: string;
}

const findCopy = (world: World, id: string) => findProgram<CopyNode>(world, id);
const formatDay = (hasFault: boolean) => hasFault ? "On a bad day" : "On a good day";

export const CLAIMS: readonly Claim[] = [
  {
    key: "ev",
    text: "A confirmed write reaches every copy.",
    run: testConfirmedWrite,
    explanation:
      "A confirmation only covers what the server did before sending it. This server had written to its own disk and nowhere else.",
  },
  {
    key: "sa",
    text: "Two clients that read at the same moment get the same value.",
    run: testSimultaneousReads,
    explanation:
      "A write reaches the copies one after the other, and a client can read in between. On a good day, that gap lasts milliseconds. On a bad day, it lasts as long as the failure.",
  },
  {
    key: "de",
    text: "A machine that has been silent for a second is dead.",
    run: testSilentMachine,
    explanation:
      "From outside, a dead machine looks the same as one that is slow, paused or cut off.",
  },
  {
    key: "no",
    text: "If the client gets no answer, the write did not happen.",
    run: testUnansweredWrite,
    explanation:
      "Here, only the answer was lost. To the client, this looks the same as a lost request.",
  },
  {
    key: "on",
    text: "At any moment, at most one machine believes that it is the leader.",
    run: testSingleLeader,
    explanation:
      "While the old leader is cut off, nobody can tell it that it has been replaced. The data is safe because the old leader cannot reach a majority, so it cannot confirm anything new.",
  },
  {
    key: "cu",
    text: "A leader that waits for a majority confirms no new write while it is cut off.",
    run: testCutOffLeader,
    explanation:
      "The leader waits for answers before it confirms anything, and while it is cut off, no answers arrive.",
  },
  {
    key: "ma",
    text:
      "A write that a majority stores before it is confirmed survives the loss of any one machine.",
    run: testMajorityWrite,
    explanation:
      "Any majority that elects the next leader includes a machine with the write, and only a machine with the write can win.",
  },
];

/** Returns whether the claim was also true with the fault. */
export function isClaimTrue(claim: Claim): boolean {
  return claim.run(true).holds;
}

function testConfirmedWrite(hasFault: boolean): ClaimRun {
  const lossScript = `drop n1>n2 all\ncrash n1\nrun ${2 * LEADER_TIMEOUT_MS}ms`;
  const world = runScriptOnNewCluster(
    COPIES_SETUP,
    `run 50ms\ncommand n1 "new"\n${hasFault ? lossScript : "run 50ms"}`,
  );
  const { isLeader, written } = findCopy(world, "n2")!;
  return {
    name: formatDay(hasFault),
    lines: [
      "A client writes “new” to n1, and n1 confirms it.",
      hasFault
        ? "n1's disk fails before n2 has received the write."
        : "50 ms later, n2 has received the write.",
      ...(isLeader ? [`n2 hears nothing from the leader for a second, and takes over.`] : []),
      `A client reads from n2 and gets “${written.value}”.`,
    ],
    holds: written.value === "new",
  };
}

function testSimultaneousReads(hasFault: boolean): ClaimRun {
  const cutScript = hasFault ? "partition n1 | n2\n" : "";
  const world = runScriptOnNewCluster(
    COPIES_SETUP,
    `run 50ms\n${cutScript}command n1 "new"\nrun 500ms`,
  );
  const [one, other] = ["n1", "n2"].map((id) => findCopy(world, id)!.written.value);
  return {
    name: formatDay(hasFault),
    lines: [
      hasFault ? "The link between n1 and n2 breaks." : "The link between n1 and n2 works.",
      "A client writes “new” to n1.",
      `500 ms later, two clients read at the same time and get “${one}” from n1 and “${other}” from n2.`,
    ],
    holds: one === other,
  };
}

function testSilentMachine(hasFault: boolean): ClaimRun {
  return hasFault ? testPausedMachine() : testHeartbeats();
}

function testHeartbeats(): ClaimRun {
  const { arrivalTimesMs } = findCopy(runScriptOnNewCluster(COPIES_SETUP, "run 3000ms"), "n2")!;
  const longestSilenceMs = Math.max(
    ...arrivalTimesMs.map((atMs, index) => atMs - (arrivalTimesMs[index - 1] ?? 0)),
  );
  return {
    name: formatDay(false),
    lines: [
      "n1 sends heartbeats to n2 for three seconds.",
      `n2 never waits longer than ${longestSilenceMs} ms for the next one.`,
      "No machine is silent for a second, so nothing contradicts the claim.",
    ],
    holds: longestSilenceMs < LEADER_TIMEOUT_MS,
  };
}

function testPausedMachine(): ClaimRun {
  const world = runScriptOnNewCluster(
    COPIES_SETUP,
    `run 250ms\npause n1\nrun ${LEADER_TIMEOUT_MS + 200}ms`,
  );
  const hasTakenOver = findCopy(world, "n2")!.isLeader;
  world.resume(0);
  const isUp = world.isRunning(0);
  return {
    name: formatDay(true),
    lines: [
      "n1 pauses for garbage collection.",
      `n2 hears nothing for a second${hasTakenOver ? ", and takes over" : ""}.`,
      `n1 continues${findCopy(world, "n1")!.isLeader ? ", and still acts as the leader" : ""}.`,
    ],
    holds: !isUp,
  };
}

function testUnansweredWrite(hasFault: boolean): ClaimRun {
  const cutScript = hasFault ? "cut bank > client\n" : "";
  const world = runScriptOnNewCluster(
    BANK_SETUP,
    `${cutScript}command client {"amount":10}\nrun 500ms`,
  );
  const { booked } = findProgram<BankNode>(world, "bank")!;
  const isAnswered = findProgram<BankNode>(world, "client")!.observations.length > 1;
  return {
    name: formatDay(hasFault),
    lines: [
      `A client sends a payment of 10 and waits for 500 ms. It ${
        isAnswered ? "gets a confirmation" : "gets no answer"
      }.`,
      `The bank has booked ${booked}.`,
      ...(isAnswered ? ["The client has its answer, so nothing contradicts the claim."] : []),
    ],
    holds: isAnswered || booked === 0,
  };
}

function testSingleLeader(hasFault: boolean): ClaimRun {
  const { leader, others } = findFirstLeader();
  const cutScript = hasFault ? `partition ${leader} | ${others.join(" ")}\n` : "";
  const world = runScriptOnNewCluster(RAFT_SETUP, `${ELECT_LEADER_SCRIPT}${cutScript}run 1000ms`);
  const leaders = listLeaders(world);
  return {
    name: formatDay(hasFault),
    lines: [
      `Three machines run Raft, and ${leader} is the leader.`,
      hasFault
        ? `${leader} is cut off from the others for 1,000 ms.`
        : "Nothing happens for 1,000 ms.",
      `Machines that believe they are the leader: ${
        leaders.map((id) => `${id}, in term ${readRaftState(world, id)!.term}`).join("; ")
      }.`,
    ],
    holds: leaders.length <= 1,
  };
}

function testCutOffLeader(hasFault: boolean): ClaimRun {
  const { leader, others } = findFirstLeader();
  const cutScript = hasFault ? `partition ${leader} | ${others.join(" ")}\n` : "";
  const world = runScriptOnNewCluster(
    RAFT_SETUP,
    `${ELECT_LEADER_SCRIPT}${cutScript}command ${leader} "new"\nrun 1000ms`,
  );
  const { log, commitIndex } = readRaftState(world, leader)!;
  return {
    name: formatDay(hasFault),
    lines: [
      `Three machines run Raft, and ${leader} is the leader.`,
      hasFault
        ? `${leader} is cut off, and a client writes to it.`
        : `${leader} can reach the others, and a client writes to it.`,
      `1,000 ms later, ${leader} has ${log.length} entry in its log and has confirmed ${commitIndex}.`,
    ],
    holds: commitIndex === (hasFault ? 0 : 1),
  };
}

function testMajorityWrite(hasFault: boolean): ClaimRun {
  const { leader, others } = findFirstLeader();
  const cutScript = hasFault ? `cut ${leader} > ${others[1]}\n` : "";
  const confirmScript = `${ELECT_LEADER_SCRIPT}${cutScript}command ${leader} "new"\nrun 60ms\n`;
  const worldBefore = runScriptOnNewCluster(RAFT_SETUP, confirmScript);
  const copyCount = worldBefore.nodes.filter((id) => hasWrite(worldBefore, id)).length;
  const confirmedIndex = readRaftState(worldBefore, leader)!.commitIndex;
  const lossScript = hasFault ? `crash ${leader}\nheal\n` : "";
  const world = runScriptOnNewCluster(RAFT_SETUP, `${confirmScript}${lossScript}run 2000ms`);
  const [newestLeader] = listLeaders(world);
  const isWriteKept = hasWrite(world, newestLeader);
  return {
    name: formatDay(hasFault),
    lines: [
      `${leader} is the leader${hasFault ? `, and can only reach ${others[0]}` : ""}.`,
      `${copyCount} of the 3 machines have the write, and ${leader} has confirmed ${confirmedIndex}.`,
      hasFault ? `${leader} crashes.` : "No machine is lost.",
      `2,000 ms later, ${newestLeader} is the leader, and its log ${
        isWriteKept ? "contains" : "does not contain"
      } the write.`,
    ],
    holds: confirmedIndex === 1 && isWriteKept,
  };
}

function hasWrite(world: World, id: string): boolean {
  return readRaftState(world, id)!.log.some(({ command }) => command === "new");
}

/** Describes how good the reader's bets were for the claims that have been run. */
export function describeBets(bets: Bets): string {
  const claimsWithBet = CLAIMS.filter(({ key }) => bets[key]?.before !== undefined);
  if (claimsWithBet.length === 0) return "You have not placed a bet yet.";
  const betErrors = claimsWithBet.map((claim) => ({
    text: claim.text,
    miss: computeBetError(bets[claim.key].before!, isClaimTrue(claim)),
  }));
  const worstBet = betErrors.reduce((one, other) => other.miss > one.miss ? other : one);
  const meanError = Math.round(
    betErrors.reduce((sum, { miss }) => sum + miss, 0) / betErrors.length,
  );
  const betCountText = `${claimsWithBet.length} of ${CLAIMS.length} bets placed`;
  if (worstBet.miss < 50) {
    return `${betCountText}, none of them on the wrong side, with an average error of ${meanError} points.`;
  }
  const summary = `${betCountText}, with an average error of ${meanError} points.`;
  return worstBet.miss === 50
    ? `${summary} A bet of 50% says neither true nor false.`
    : `${summary} Your worst bet: “${worstBet.text}”`;
}
