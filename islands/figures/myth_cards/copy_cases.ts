import { findProgram } from "@/lib/scene/moves.ts";
import { type ClaimRun, runScriptOnNewCluster } from "../claims/claim_run.ts";
import { COPIES_SETUP } from "../claims/clusters.ts";
import { type CopyNode, LEADER_TIMEOUT_MS } from "../claims/copy_node.ts";

/** Runs a script with two copies of a value. Returns both copies. */
function runCopies(script: string): readonly [CopyNode, CopyNode] {
  const world = runScriptOnNewCluster(COPIES_SETUP, script);
  return [findProgram<CopyNode>(world, "n1")!, findProgram<CopyNode>(world, "n2")!];
}

export function testCrashAndPause(): ClaimRun {
  const formatHeartbeatTimes = (fault: string) => {
    const [, { arrivalTimesMs }] = runCopies(`run 350ms\n${fault} n1\nrun ${LEADER_TIMEOUT_MS}ms`);
    return arrivalTimesMs.map((atMs) => Math.round(atMs - arrivalTimesMs[0])).join(", ");
  };
  const [crashed, paused] = [formatHeartbeatTimes("crash"), formatHeartbeatTimes("pause")];
  return {
    name: "A crash and a pause",
    lines: [
      `n1 crashes. n2 received its heartbeats at these times, in ms after the first: ${crashed}.`,
      `n1 pauses and will continue later. n2 received its heartbeats at: ${paused}.`,
      crashed === paused ? "n2 sees the same in both cases." : "n2 sees a difference.",
    ],
    holds: crashed !== paused,
  };
}

const CLOCK_AHEAD_MS = 40;

export const testWritesFarApart = () => testTwoWrites("100 ms apart", 100);
export const testWritesCloseTogether = () => testTwoWrites("20 ms apart", 20);

/**
 * Runs two writes, one after the other. The first one gets its timestamp from a clock that is fast.
 */
function testTwoWrites(name: string, delayMs: number): ClaimRun {
  const [one, other] = runCopies(
    `skew n1 +${CLOCK_AHEAD_MS}ms\nrun 50ms\ncommand n1 "first"\nrun ${delayMs}ms\ncommand n2 "second"`,
  );
  const timestampDifferenceMs = Math.round(other.confirmed[0].atMs - one.confirmed[0].atMs);
  return {
    name,
    lines: [
      `n1's clock is ${CLOCK_AHEAD_MS} ms ahead of n2's.`,
      `n1 writes a value, and n2 writes another one ${delayMs} ms later.`,
      `The timestamp of the second write is ${Math.abs(timestampDifferenceMs)} ms ${
        timestampDifferenceMs > 0 ? "later" : "earlier"
      } than the first one.`,
    ],
    holds: timestampDifferenceMs > 0,
  };
}

export const testSequentialWrites = () =>
  testLostWrites("One after the other", {
    description:
      "A client writes “a” to n1. When n2 has received it, another client writes “b” to n2.",
    script: 'command n1 "a"\nrun 50ms\ncommand n2 "b"\nrun 50ms',
    replacedValue: "a",
  });

export const testConcurrentWrites = () =>
  testLostWrites("Both at the same time", {
    description:
      "One client writes “a” to n1, and another writes “b” to n2. Neither knows of the other.",
    script: 'command n1 "a"\ncommand n2 "b"\nrun 50ms',
  });

export const testWritesWithSlowClock = () =>
  testLostWrites("A slow clock", {
    description:
      "A client writes “a” to n1. Another client reads it and writes “b” to n2, whose clock is slow.",
    script: 'skew n2 -500ms\ncommand n1 "a"\nrun 50ms\ncommand n2 "b"\nrun 50ms',
    replacedValue: "a",
  });

/**
 * Runs some writes, and checks which values the copies still contain. `replacedValue` was meant to
 * be replaced, so it does not count as lost.
 */
function testLostWrites(
  name: string,
  { description, script, replacedValue }: {
    description: string;
    script: string;
    replacedValue?: string;
  },
): ClaimRun {
  const copies = runCopies(`run 50ms\n${script}`);
  const confirmedValues = copies.flatMap((copy) => copy.confirmed.map(({ value }) => value));
  const storedValues = copies.map(({ written }) => written.value);
  const lostValues = confirmedValues.filter((value) =>
    value !== replacedValue && !storedValues.includes(value)
  );
  return {
    name,
    lines: [
      description,
      `Confirmed: ${confirmedValues.map((value) => `“${value}”`).join(" and ")}.`,
      `The copies contain “${storedValues[0]}” on n1 and “${storedValues[1]}” on n2.`,
      lostValues.length === 0
        ? "No write is lost."
        : `Silently lost: “${lostValues.join("”, “")}”.`,
    ],
    holds: lostValues.length > 0,
  };
}

export const testCopiesAfterWait = () => testOneWrite("After a short wait", "run 50ms");
export const testCopiesRightAfterWrite = () => testOneWrite("Right after a write", "");

function testOneWrite(name: string, waitScript: string): ClaimRun {
  const [one, other] = runCopies(`run 50ms\ncommand n1 "new"\n${waitScript}`);
  return {
    name,
    lines: [
      "A client writes “new” to n1.",
      waitScript === ""
        ? "The message to n2 has not arrived yet."
        : "50 ms pass without another write.",
      `The copies contain “${one.written.value}” on n1 and “${other.written.value}” on n2.`,
    ],
    holds: one.written.value === other.written.value,
  };
}
