import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { suite } from "@/exercises/vector-clock/examples.ts";
import { suite as counterSuite } from "@/graders/gcounter/grader.ts";
import { createGuest, openTypeScript } from "@/sandbox/inner/create_guest.ts";
import { createLineGuest } from "@/languages/create_line_guest.ts";
import { runSuite } from "../run_suite.ts";
import { replayCounterexample } from "./replay_request.ts";

/** `compare` is wrong for concurrent clocks only, and logs each call with different clocks. */
const PROGRAM = `
type Clock = Record<string, number>;
export const create = (): Clock => ({});
export function increment(clock: Clock, node: string): Clock {
  return { ...clock, [node]: (clock[node] ?? 0) + 1 };
}
export function merge(one: Clock, other: Clock): Clock {
  const merged = { ...one };
  for (const node in other) merged[node] = Math.max(other[node], merged[node] ?? 0);
  return merged;
}
export function compare(one: Clock, other: Clock): string {
  const isPast = Object.keys(one).every((node) => one[node] <= (other[node] ?? 0));
  const isFuture = Object.keys(other).every((node) => other[node] <= (one[node] ?? 0));
  const isEqual = isPast && isFuture;
  if (!isEqual) console.log(isPast, isFuture);
  if (isEqual) return "equal";
  if (isPast) return "before";
  if (isFuture) return "after";
  return "before";
}
`;

Deno.test("replayCounterexample() includes the lines of the call for which a check failed, and no other call of the check", () => {
  const guest = createGuest(PROGRAM, suite.exports);
  const claim = runSuite(suite, guest, { seed: 1 }).checks
    .find(({ name }) => name === "knows-concurrent")!.counterexample!;

  const { lines, logs, counterexample } = replayCounterexample({
    suite,
    guest,
    seed: 1,
    claim,
    lineGuest: createLineGuest(openTypeScript(), { source: PROGRAM, exports: suite.exports }),
  })!;

  const text = PROGRAM.split("\n");
  const ranIn = (step: number) => lines[step].map((line) => text[line - 1].trim());
  const { culprit, trace: { events } } = counterexample;
  const failed = ranIn(culprit);
  assert.ok(failed.some((line) => line.startsWith("return { ...clock")), "the node's own step");
  assert.equal(failed.at(-1), 'return "before";');
  assert.deepEqual(logs![culprit], [[false, false]]);
  for (const { step } of events.filter(({ step }) => step !== culprit)) {
    assert.ok(!ranIn(step).some((line) => line.includes("isPast")), `step ${step}`);
  }
});

/** Adds the counts of both states, so merging a state again changes the value. */
const COUNTER = `
export class GCounter {
  #counts: Record<string, number> = {};
  constructor(readonly id: string) {}
  increment(by = 1): void {
    this.#counts[this.id] = (this.#counts[this.id] ?? 0) + by;
  }
  value(): number {
    return Object.values(this.#counts).reduce((sum, count) => sum + count, 0);
  }
  state() {
    return this.#counts;
  }
  merge(other: Record<string, number>): void {
    for (const id in other) this.#counts[id] = (this.#counts[id] ?? 0) + other[id];
  }
}
`;

Deno.test("replayCounterexample() includes the lines of methods that a failed check called after the run", () => {
  const guest = createGuest(COUNTER, counterSuite.exports);
  const { checks } = runSuite(counterSuite, guest, { seed: 1, only: ["merge-idempotent"] });
  const claim = checks[1].counterexample!;

  const { lines, counterexample } = replayCounterexample({
    suite: counterSuite,
    guest,
    seed: 1,
    claim,
    lineGuest: createLineGuest(openTypeScript(), {
      source: COUNTER,
      exports: counterSuite.exports,
    }),
  })!;

  const merging = COUNTER.split("\n").findIndex((line) => line.includes("for (const id")) + 1;
  assert.ok(lines[counterexample.culprit].includes(merging));
  // No node has merged a state in this run, so the line ran in a call by the check.
  assert.ok(counterexample.trace.events.every(({ kind }) => kind === "command"));
});
