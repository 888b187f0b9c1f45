import assert from "node:assert/strict";
import type { CheckResult } from "@/engine/types.ts";
import { ROOT } from "@/files/root.ts";
import type { JobOutcome } from "@/sandbox/child.ts";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import type { GradingJob } from "./confirm_failures.ts";
import { runSlice } from "./deep_check.ts";
import { type Grader, openGrader } from "./grader.ts";
import { readSuiteSummary } from "./suite_summary.ts";
import { removeVerdictTimes } from "./verdict.ts";

const SLUG = "gcounter";
const RIGHT = Deno.readTextFileSync(`solutions/${SLUG}/solution.ts`);
const WRONG = await readMutant(SLUG, "merge_adds");

async function withGrader(body: (grader: Grader) => Promise<void>): Promise<void> {
  const grader = await openGrader({
    root: ROOT,
    slugs: [SLUG],
    workerCount: 1,
    backgroundNiceness: 0,
  });
  await body(grader).finally(() => grader.close());
}

Deno.test("a right program survives a slice, which has more runs than its verdict", () =>
  withGrader(async (grader) => {
    const { runs, ...rest } = await grader.checkSlice(SLUG, RIGHT, { slice: 0 });

    assert.deepEqual(rest, {});
    assert.ok(runs > 2 * (await grader.grade(SLUG, RIGHT)).stats.schedules, `${runs} runs`);
  }));

Deno.test("a finding is a failed verdict that repeats, and each slice has its own runs", () =>
  withGrader(async (grader) => {
    const find = async (slice: number) =>
      removeVerdictTimes((await grader.checkSlice(SLUG, WRONG, { slice })).finding!);

    const finding = await find(0);

    assert.equal(finding.verdict, "failed");
    assert.ok(finding.score < 100);
    assert.ok(finding.checks.some(({ counterexample }) => counterexample !== null));
    assert.deepEqual(await find(0), finding);
    assert.notDeepEqual(await find(1), finding);
  }));

Deno.test("a program that runs out in a slice has no finding", () =>
  withGrader(async (grader) => {
    const endless = RIGHT.replace("merge(state: State): void {", "$& while (true);");

    const result = await grader.checkSlice(SLUG, endless, { slice: 0 });

    assert.deepEqual(result, { runs: 0, isIncomplete: true });
  }));

Deno.test("a slice gives way to grading", () =>
  withGrader(async (grader) => {
    const grading = grader.grade(SLUG, WRONG);

    const slice = grader.checkSlice(SLUG, RIGHT, { slice: 0, givesWay: true });

    await assert.rejects(slice, { kind: "abandoned" });
    await grading;
  }));

const summary = await readSuiteSummary(ROOT, SLUG);
const FAILURE = {
  ...summary.allChecks[1],
  verdict: "failed",
  message: "It broke.",
  coverage: "",
  counterexample: { schedule: [] },
} as unknown as CheckResult;
const RAN_OUT: JobOutcome = { kind: "ran out", reason: "Too slow." };

/** Runs a slice whose first child reports a failure and then runs out. */
function runWithSecondChild(second: GradingJob["run"], verdictChecks?: readonly CheckResult[]) {
  const run: GradingJob["run"] = (job, hooks) => {
    if (job.confirm !== undefined) return second(job, hooks);
    hooks?.onCheck?.(FAILURE, 0);
    return Promise.resolve(RAN_OUT);
  };
  return runSlice({ run, job: { slug: SLUG, source: "", seed: 1 }, summary }, 0, verdictChecks);
}

Deno.test("a failure counts only if a second child repeats it, even if the first ran out", async () => {
  const repeated = await runWithSecondChild((_, hooks) => {
    hooks?.onCheck?.(FAILURE, 0);
    return Promise.resolve(RAN_OUT);
  });
  const unconfirmed = await runWithSecondChild(() => Promise.resolve(RAN_OUT));

  assert.equal(repeated.kind === "done" && repeated.verdict, "failed");
  assert.equal(unconfirmed.kind, "our fault");
});

Deno.test("a finding does not show a check as passed that the verdict has not judged", async () => {
  const unjudged = summary.allChecks.slice(1, 3).map((check): CheckResult => (
    { ...FAILURE, ...check, verdict: "not run", counterexample: null, isUnreached: true }
  ));

  const outcome = await runWithSecondChild((_, hooks) => {
    hooks?.onCheck?.(FAILURE, 0);
    return Promise.resolve(RAN_OUT);
  }, unjudged);

  assert.ok(outcome.kind === "done");
  const verdicts = outcome.checks.slice(0, 4).map(({ verdict }) => verdict);
  assert.deepEqual(verdicts, ["passed", "failed", "not run", "passed"]);
});

Deno.test("a slice whose second child is abandoned has no result, so it can be repeated", async () => {
  const outcome = await runWithSecondChild(() => Promise.resolve({ kind: "abandoned" }));

  assert.equal(outcome.kind, "abandoned");
});
