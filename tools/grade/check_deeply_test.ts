import assert from "node:assert/strict";
import { DEEP_SLICE_COUNT, type DeepSlice } from "@/server/submissions/grader/deep_check.ts";
import type { SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";
import { checkDeeply, describeDeepCheck } from "./check_deeply.ts";

const PASSED = { verdict: "passed", score: 100 } as SubmissionVerdict;
const FAILED = { verdict: "failed", score: 40 } as SubmissionVerdict;

async function check(resultOf: (slice: number) => DeepSlice) {
  const progress: string[] = [];
  const checkSlice = (slice: number) => Promise.resolve(resultOf(slice));
  const verdict = await checkDeeply(PASSED, checkSlice, (line) => progress.push(line));
  return { verdict, progress, text: describeDeepCheck(verdict) };
}

Deno.test("checkDeeply() adds up the runs of all slices, and reports its progress", async () => {
  const { verdict, progress, text } = await check(() => ({ runs: 8_000 }));

  assert.equal(verdict.verdict, "passed");
  assert.equal(text, "The program also survived 40,000 more runs.");
  assert.equal(progress.length, DEEP_SLICE_COUNT);
  assert.equal(progress[1], "Deep check, part 2 of 5: 8,000 more runs so far");
});

Deno.test("checkDeeply() stops at the first finding, which becomes the verdict", async () => {
  const { verdict, progress } = await check((slice) => ({
    runs: 10,
    finding: slice === 1 ? FAILED : undefined,
  }));

  assert.deepEqual(verdict, { ...FAILED, deepCheck: { runs: 20, incompleteSlices: 0 } });
  assert.equal(progress.length, 2);
});

Deno.test("a slice that runs out leaves the program passed, and is mentioned", async () => {
  const { verdict, text } = await check((slice) =>
    slice === 0 ? { runs: 0, isIncomplete: true } : { runs: 10 }
  );

  assert.equal(verdict.verdict, "passed");
  assert.match(text, /survived 40 more runs\. 1 of the deep check's 5 parts could not finish/);
});
