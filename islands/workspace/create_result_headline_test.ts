import assert from "node:assert/strict";
import type { CheckResult } from "@/engine/types.ts";
import { SAVED_TEST_PREFIX } from "../run/protocol.ts";
import type { SubmissionVerdict } from "./api_client.ts";
import { createResultHeadline } from "./create_result_headline.ts";
import type { RunStatus } from "./use_run_result.ts";

function check(verdict: CheckResult["verdict"], message = ""): CheckResult {
  return { name: "x", promise: "X.", verdict, message, counterexample: null, coverage: "" };
}

function savedTest(verdict: CheckResult["verdict"]): CheckResult {
  return { ...check(verdict), name: `${SAVED_TEST_PREFIX}1` };
}

function ran(verdict: "passed" | "failed" | "ran out", checks: CheckResult[]): RunStatus {
  const stats = { schedules: 0, events: 0, states: 0 };
  return { kind: "ran", outcome: { kind: "done", verdict, checks, stats } };
}

Deno.test("createResultHeadline() counts the public checks that did not pass", () => {
  const failed = ran("failed", [check("passed"), check("ran out", "slow"), check("failed", "bad")]);

  assert.deepEqual(createResultHeadline(failed), {
    title: "1 of 3 public checks failed, 1 ran out of time or memory",
    detail: "",
    verdict: "failed",
  });
  assert.equal(
    createResultHeadline(ran("passed", [check("passed")])).title,
    "All 1 public checks passed",
  );
});

Deno.test("createResultHeadline() praises no saved test while a public check fails", () => {
  const title = (...checks: CheckResult[]) => createResultHeadline(ran("failed", checks)).title;

  assert.equal(
    title(savedTest("passed"), check("failed"), check("passed")),
    "1 of 2 public checks failed",
  );
  assert.equal(
    title(savedTest("failed"), check("passed"), check("passed")),
    "Both public checks passed, the saved test failed",
  );
});

function graded(verdict: Partial<SubmissionVerdict>, showsPoints = true): RunStatus {
  return {
    kind: "graded",
    url: "/submissions/s1",
    showsPoints,
    submission: {
      id: "s1",
      createdAt: "",
      state: "done",
      verdict: { verdict: "failed", reason: "", score: 40, checks: [], ...verdict },
    },
  };
}

Deno.test("createResultHeadline() counts neither unjudged checks nor limits as failures", () => {
  const title = (verdict: Partial<SubmissionVerdict>) =>
    createResultHeadline(graded(verdict)).title;

  assert.equal(
    title({ checks: [check("passed"), check("failed"), check("not run"), check("not run")] }),
    "Not yet: 1 of 4 hidden checks failed, 2 not judged",
  );
  assert.equal(
    title({ verdict: "ran out", checks: [check("ran out")] }),
    "Not yet: 1 of 1 hidden checks ran out of time or memory",
  );
  assert.equal(title({ verdict: "ran out" }), "Out of time or memory");
});

Deno.test("createResultHeadline() explains points with the stored reason, and only in a class", () => {
  const detail = (status: RunStatus) => createResultHeadline(status).detail;

  assert.equal(detail(graded({ scoreReason: "Because." })), "40 of 100 points. Because.");
  assert.equal(detail(graded({})), "40 of 100 points.");
  assert.equal(detail(graded({ scoreReason: "Because." }, false)), "");
});

Deno.test("createResultHeadline() never says that a stored program was not submitted", () => {
  const noAnswer: RunStatus = { kind: "refused", message: "No answer.", url: "/submissions/s1" };

  assert.match(createResultHeadline(noAnswer).title, /^Submitted/);
  assert.equal(createResultHeadline({ kind: "refused", message: "Empty." }).title, "Not submitted");
});

Deno.test("createResultHeadline() names the stage, unless only a saved test fails", () => {
  const readTitle = (...checks: CheckResult[]) =>
    createResultHeadline(ran("failed", checks), "Stage 2").title;

  assert.equal(readTitle(check("failed"), savedTest("failed")), "Stage 2");
  assert.match(readTitle(check("passed"), savedTest("failed")), /the saved test failed$/);
});
