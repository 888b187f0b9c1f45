import { deepEqual, equal } from "node:assert/strict";
import { sumGraderScores } from "@/server/submissions/grader_score/score.ts";
import type { GradedProgram, TestProgram } from "../check/grade_programs.ts";
import { formatScores } from "./format_score.ts";
import { samplePrograms } from "./sample_programs.ts";
import { isPerfectScore, listUntestedChecks, scoreExercise } from "./score_exercise.ts";

const ABOUT = {
  version: "1.2.0",
  date: "2026-11-25",
  hashes: { engine: "e", grader: "g", programs: "p", setup: "s" },
  scoring: { safetyRules: ["causal"] },
};

function program(slug: string, kind: TestProgram["kind"], name: string = kind): TestProgram {
  return { path: `${slug}/${name}.ts`, slug, source: "", kind, fails: "causal" };
}

/** Returns a verdict with these failed checks, each explained by one event of n1, or a pass. */
function graded(
  program: TestProgram,
  failed: readonly string[],
  message = "n1 at step 1.",
): GradedProgram {
  const counterexample = { trace: { nodes: ["n1"], events: [{ effects: [] }] } };
  const checks = failed.map((name) => ({
    name,
    promise: "",
    verdict: "failed",
    message,
    counterexample,
  }));
  const stats = { schedules: 2, events: 10, states: 5 };
  const result = failed.length === 0
    ? { verdict: "passed", score: 100 }
    : { verdict: "failed", score: 0 };
  const verdict = { ...result, checks, stats };
  return { program, verdict: verdict as never, cpuMs: 100 + failed.length, complaints: [] };
}

function perfect(slug: string): GradedProgram[] {
  return [
    graded(program(slug, "starter"), ["causal"]),
    graded(program(slug, "solution"), []),
    graded(program(slug, "wrong"), ["causal", "other"]),
  ];
}

Deno.test("scoreExercise() counts caught, accepted and explained programs", () => {
  const score = scoreExercise("x", [...perfect("x"), ...perfect("y")], ABOUT);

  deepEqual(score.wrong, { count: 1, of: 1 });
  deepEqual(score.right, { count: 1, of: 1 });
  deepEqual(score.explained, { count: 2, of: 2 });
  deepEqual([score.passedMs, score.failedMs], [[100], [101, 102]]);
  equal(score.events, 30);
  equal(isPerfectScore(score), true);
});

Deno.test("isPerfectScore() is false if any program is judged wrongly", () => {
  const [starter, solution, wrong] = perfect("x");
  const incomplete: readonly (readonly GradedProgram[])[] = [
    [graded(starter.program, []), solution, wrong],
    [starter, graded(solution.program, ["causal"]), wrong],
    [starter, solution, graded(wrong.program, [])],
    [starter, solution, graded(wrong.program, ["other"])],
    [starter, solution, graded(wrong.program, ["causal"], "Something broke.")],
    [starter, solution, { ...wrong, verdict: { ...wrong.verdict, score: 51 } }],
    [{ ...starter, verdict: { ...starter.verdict, score: 20 } }, solution, wrong],
  ];

  for (const each of incomplete) equal(isPerfectScore(scoreExercise("x", each, ABOUT)), false);
});

Deno.test("formatScores() adds a line with the total", () => {
  const scores = ["x", "y"].map((slug) => scoreExercise(slug, perfect(slug), ABOUT));

  const lines = formatScores(scores).split("\n");

  equal(lines.length, 4);
  equal(lines[3].replace(/ +/g, " "), "total 2/2 2/2 2/2 2/2 4/4 6/6 4/4 0.1 0.1 0.1 0.1 12 60 30");
  equal(sumGraderScores(scores).failedMs.length, 4);
});

Deno.test("samplePrograms() includes starter and solution, and draws others when a grader changes", async () => {
  const wrongs = Array.from({ length: 30 }, (_, index) => program("x", "wrong", `w${index}`));
  const programs = [program("x", "starter"), program("x", "solution"), ...wrongs];

  const [one, again, other] = await Promise.all(
    ["hash", "hash", "another"].map((hash) => samplePrograms(programs, () => hash)),
  );

  deepEqual(one, again);
  deepEqual(one.slice(0, 2), programs.slice(0, 2));
  equal(one.length, other.length);
  equal(JSON.stringify(one) === JSON.stringify(other), false);
});

Deno.test("a check is untested until a wrong program fails it, even if the starter does", () => {
  const [starter, ...others] = perfect("x");
  const programs = [graded(starter.program, ["causal", "answers"]), ...others];

  deepEqual(listUntestedChecks(programs), ["answers"]);
  deepEqual(scoreExercise("x", programs, ABOUT).failedChecks, { count: 2, of: 3 });
});
