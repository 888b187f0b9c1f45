import assert from "node:assert/strict";
import type { CheckResult, Counterexample } from "@/engine/types.ts";
import type { Submission } from "./grading_service.ts";
import {
  resolveCheckName,
  toPublicCounterexample,
  toPublicSubmission,
} from "./public_submission.ts";

const check = (name: string, verdict: CheckResult["verdict"]): CheckResult => ({
  name,
  verdict,
  promise: `Promise of ${name}.`,
  message: "n1 lost it.",
  coverage: "",
  counterexample: verdict !== "failed" ? null : {
    check: name,
    plan: "",
    seed: 1,
    schedule: [],
    program: "",
    culprit: 1,
    slice: [],
    trace: { version: 1, slug: "", seed: 1, nodes: [], events: [] },
  } as unknown as Counterexample,
});

const SUBMISSION: Submission = {
  id: "s1",
  learnerId: "ada",
  learnerName: "Ada",
  slug: "x",
  language: "typescript",
  source: "",
  createdAt: "",
  state: "done",
  verdict: {
    version: 1,
    slug: "x",
    verdict: "failed",
    reason: "",
    score: 50,
    seeds: [],
    checks: [check("order", "passed"), check("merge", "failed")],
    hashes: { submission: "", grader: "", engine: "" },
    stats: { schedules: 0, events: 0, states: 0, milliseconds: 0 },
  },
};

Deno.test("toPublicSubmission() shows only names that the cohort allows, but always the messages", () => {
  const shownChecks = (["all", "failed", "none"] as const).map((names) =>
    toPublicSubmission(SUBMISSION, names).verdict!.checks
  );

  assert.deepEqual(shownChecks.map((checks) => checks.map(({ name }) => name)), [
    ["order", "merge"],
    ["hidden-1", "merge"],
    ["hidden-1", "hidden-2"],
  ]);
  assert.doesNotMatch(JSON.stringify(shownChecks[2]), /order|merge/);
  assert.equal(shownChecks[2][1].message, "n1 lost it.");
  assert.equal(shownChecks[2][1].counterexample?.check, "hidden-2");
});

Deno.test("resolveCheckName() returns the check's real name", () => {
  const { verdict } = SUBMISSION;

  assert.deepEqual(
    ["hidden-2", "merge", "hidden-9", "x"].map((name) => resolveCheckName({ verdict }, name)),
    ["merge", "merge", "hidden-9", "x"],
  );
});

Deno.test("toPublicCounterexample() contains only the listed fields", () => {
  const trace = { version: 1, slug: "x", seed: 3, nodes: ["n1"], events: [] } as const;
  const publicFields = {
    check: "merge",
    plan: "walk",
    seed: 3,
    schedule: [],
    program: "let a;",
    culprit: 2,
    trace,
    slice: [1, 2],
    doomedFrom: 1,
    isDoomProved: true,
    sentence: [{ node: "n1" }, " lost it."],
  };
  const allFields = { ...publicFields, secret: "s", trace: { ...trace, secret: "t" } };

  assert.deepEqual(toPublicCounterexample(allFields as unknown as Counterexample), publicFields);
  const { doomedFrom: _, isDoomProved: __, ...older } = publicFields;
  assert.deepEqual(toPublicCounterexample(older as unknown as Counterexample), older);
});
