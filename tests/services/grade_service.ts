import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { type Edit, hiddenServiceSuite, runSuite, withPublicPlans } from "@/engine/mod.ts";
import type { ServiceSuite, SuiteResult } from "@/engine/mod.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { applyEdits } from "@/server/exercises/apply_edits.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";
import { checkCounterexample } from "@/tools/check/grade_programs.ts";

export const FAULTS = ["loss", "duplication", "delay", "partition", "crash"] as const;

export function readProgram(name: string, edits: readonly Edit[] = []): string {
  return applyEdits(Deno.readTextFileSync(`tests/services/programs/${name}.txt`), edits);
}

/** Grades a program like Submit. */
export function grade(suite: ServiceSuite, source: string): SuiteResult {
  const hidden = withPublicPlans(hiddenServiceSuite(suite), suite);
  return runSuite(hidden, createGuest(source, suite.exports), { seed: HIDDEN_SUITE_SEED });
}

export function assertPasses(suite: ServiceSuite, source: string): void {
  const others = grade(suite, source).checks.filter(({ verdict }) => verdict !== "passed");
  assert.deepEqual(others.map(({ message }) => message), []);
}

/** Asserts that a check fails with a short story, and returns the points. */
export function assertFails(suite: ServiceSuite, source: string, name: string): number {
  const { checks, score } = grade(suite, source);
  const check = checks.find((each) => each.name === name)!;
  assert.equal(check.verdict, "failed");
  assert.deepEqual(checkCounterexample("The program", check), []);
  return score;
}
