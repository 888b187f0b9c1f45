import assert from "node:assert/strict";
import { setImmediate } from "node:timers/promises";
import type { JobOutcome } from "@/sandbox/child.ts";
import { BackgroundRuns } from "./background_runs.ts";
import type { LanguageGrader } from "./language_grader.ts";
import type { SubmissionVerdict } from "./verdict.ts";

const JOB = { slug: "x", source: "", nonce: "", seed: 1 };

/** Returns whether a background job that is running gets abandoned for a program's grading. */
async function isAbandoned(
  createRun: "createRun" | "createSliceRun",
  { workerCount, verdict }: Pick<SubmissionVerdict, "verdict"> & { workerCount: number },
): Promise<boolean> {
  const { promise, resolve } = Promise.withResolvers<JobOutcome>();
  const background = { abandonJobs: () => resolve({ kind: "abandoned" }) };
  const language = { run: () => promise, pools: { background } } as unknown as LanguageGrader;
  const runs = new BackgroundRuns([language], workerCount);
  const job = runs[createRun](language)(JOB);
  await runs.makeWayFor(() => Promise.resolve({ verdict } as SubmissionVerdict));
  resolve({ kind: "ran out", reason: "" });
  return (await job).kind === "abandoned";
}

Deno.test("all background jobs give way to the last free worker", async () => {
  for (const createRun of ["createRun", "createSliceRun"] as const) {
    assert.equal(await isAbandoned(createRun, { workerCount: 1, verdict: "passed" }), true);
    assert.equal(await isAbandoned(createRun, { workerCount: 2, verdict: "passed" }), false);
  }
});

Deno.test("only a slice gives way to the naming of a program that has just failed", async () => {
  const grading = { workerCount: 2, verdict: "failed" } as const;

  assert.equal(await isAbandoned("createSliceRun", grading), true);
  assert.equal(await isAbandoned("createRun", grading), false);
});

Deno.test("background jobs run again once a grading has moved to the slow lane", async () => {
  const pools = { background: { abandonJobs() {} } };
  const language = { run: () => ({ kind: "stage" }), pools } as unknown as LanguageGrader;
  const runs = new BackgroundRuns([language], 1);
  const lowerPriority = new AbortController();
  runs.makeWayFor(() => new Promise(() => {}), lowerPriority.signal);

  assert.equal((await runs.createRun(language)(JOB)).kind, "abandoned");
  lowerPriority.abort();
  assert.equal((await runs.createRun(language)(JOB)).kind, "stage");
});

Deno.test("a spare run needs an idle core and an idle worker, and gives them to the next grading", async () => {
  const run = (_pool, _job, { signals }) =>
    new Promise((resolve) => signals.abandon.onabort = () => resolve({ kind: "gave way" }));
  const language = { run, pools: { background: { abandonJobs() {} } } };
  const runSpare = async (workerCount: number, coreCount: number) => {
    const runs = new BackgroundRuns([language], workerCount, coreCount);
    const grade = () => void runs.makeWayFor(() => new Promise(() => {}));
    grade();
    const job = runs.createSpareRun(language)(JOB);
    grade();
    return (await Promise.race([job, setImmediate({ kind: "runs on" })])).kind;
  };

  const kinds = [runSpare(1, 8), runSpare(8, 1), runSpare(2, 8), runSpare(3, 3)];

  assert.deepEqual(await Promise.all(kinds), ["abandoned", "abandoned", "gave way", "runs on"]);
});
