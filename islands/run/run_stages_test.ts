import assert from "node:assert/strict";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import { findStage } from "@/sandbox/find_stage.ts";
import { createExercise, type Outcome } from "@/tests/support/create_exercise.ts";
import { runToEnd } from "@/tests/support/run_to_end.ts";
import { runStages } from "./run_stages.ts";

const guest = trustedGuest(() => ({}));

function run(outcomes: readonly Outcome[], current: number, firstSeed?: number) {
  const { suite, stages } = createExercise(outcomes);
  let nowMs = 0;
  const options = { guest, now: () => nowMs += 1_000, firstSeed, startMs: undefined };
  return runToEnd(runStages(suite, { stages, current }, options));
}

function countPassed(outcomes: readonly Outcome[], current: number): number {
  return run(outcomes, current).result.stages.passedCount;
}

Deno.test("a program is passing from the learner's stage on, whatever seed failed last", () => {
  const outcomes: Outcome[] = ["passes", "passes", "fails"];

  // There is a pause after each stage that passes, and before each further seed.
  assert.deepEqual(run(outcomes, 2).yielded, [false, true, true, true]);
  assert.deepEqual(run(outcomes, 2, 77).yielded, [false, true, true, true]);
  assert.deepEqual(run(outcomes, 3).yielded, [false, false]);
});

Deno.test("a stage that judges nothing passes only together with a later one", () => {
  const cases: [Outcome[], number][] = [
    [["passes", "judges nothing", "passes"], 3],
    [["passes", "judges nothing", "fails"], 1],
    [["passes", "judges nothing", "judges nothing"], 1],
  ];

  for (const [outcomes, passedCount] of cases) {
    const { suite, stages } = createExercise(outcomes);
    assert.equal(countPassed(outcomes, 2), passedCount, outcomes.join());
    assert.equal(findStage(suite, stages, guest), passedCount + 1, outcomes.join());
  }
});

Deno.test("a stage that judges nothing does not hide the failure in the learner's later stage", () => {
  assert.equal(countPassed(["passes", "judges nothing", "fails"], 3), 2);
});
