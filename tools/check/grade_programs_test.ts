import { deepEqual, match, throws } from "node:assert/strict";
import type { CheckResult } from "@/engine/types.ts";
import { HIDDEN_LINE } from "@/server/exercises/hidden_program.ts";
import type { GradeOptions, Grader } from "@/server/submissions/grader/grader.ts";
import type { SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";
import {
  checkVerdict,
  gradePrograms,
  listComplaints,
  listTestPrograms,
  type TestProgram,
} from "./grade_programs.ts";

const PROMISE = "Merging is commutative.";

function program(kind: TestProgram["kind"], fails?: string): TestProgram {
  return { path: `${kind}.ts`, slug: "x", source: "", kind, fails };
}

/** Returns a failed check whose counterexample has a number of events, all at n1. */
function createFailedCheck(message: string, eventCount = 2, timer?: string): CheckResult {
  const events = Array.from(
    { length: eventCount },
    (_, index) => ({
      step: index + 1,
      kind: "fire",
      payload: timer ?? "t".repeat(index),
      effects: [],
    }),
  );
  return {
    name: "merge-commutative",
    promise: PROMISE,
    verdict: "failed",
    message,
    counterexample: { trace: { nodes: ["n1"], events } } as never,
    coverage: "",
  };
}

function verdictOf(
  verdict: SubmissionVerdict["verdict"],
  checks: readonly CheckResult[] = [],
): SubmissionVerdict {
  return { verdict, checks, reason: "why not" } as unknown as SubmissionVerdict;
}

const GOOD = `At n1, step 2, they differ. ${PROMISE}`;

Deno.test("listTestPrograms() lists variants from files and from edits, with their location", () => {
  const files = new Map([
    ["solutions/x/solution.ts", `${HIDDEN_LINE}\nadd(1);\n`],
    ["solutions/x/variants/twice.ts", `${HIDDEN_LINE}\n// In two steps.\nadd(1);\nadd(0);\n`],
  ]);
  const listVariants = (search: string) => {
    const variants = { two: { why: "Adds two.", edits: [[search, "2"]] } } as const;
    return listTestPrograms({ slug: "x", files, mutants: {}, variants })
      .filter(({ kind }) => kind === "variant").map(({ path, source }) => [path, source]);
  };

  deepEqual(listVariants("1"), [
    ["solutions/x/variants/twice.ts", files.get("solutions/x/variants/twice.ts")],
    ["solutions/x/variants.ts: two", `${HIDDEN_LINE}\n// Adds two.\nadd(2);\n`],
  ]);
  throws(() => listVariants("3"), {
    message: 'solutions/x/variants.ts: two does not apply to solutions/x/solution.ts: "3" does ' +
      "not occur: update the search text",
  });
});

Deno.test("gradePrograms() grades a program that ran out of time once more, after all others", async () => {
  const sources: string[] = [];
  const grade = (_slug: string, source: string, { onCpu }: GradeOptions) => {
    const isLate = source === "slow" || (source === "unlucky" && !sources.includes(source));
    sources.push(source);
    if (!isLate) onCpu!({ first: 1, second: 1 });
    return Promise.resolve(verdictOf(isLate ? "ran out" : "passed"));
  };
  const programs = ["unlucky", "slow", "fast"].map((source) => ({ ...program("variant"), source }));

  const graded = await gradePrograms({ grade } as Grader, programs);

  deepEqual(graded.map(({ verdict }) => verdict.verdict), ["passed", "ran out", "passed"]);
  deepEqual(sources, ["unlucky", "slow", "fast", "unlucky", "slow"]);
});

Deno.test("checkVerdict() expects correct programs to pass", () => {
  deepEqual(checkVerdict(program("variant"), verdictOf("passed")), []);
  match(checkVerdict(program("solution"), verdictOf("ran out"))[0], /must pass, but ran out why/);
});

Deno.test("checkVerdict() expects wrong programs and starters to fail, and nothing else", () => {
  const verdict = verdictOf("failed", [createFailedCheck(GOOD)]);

  deepEqual(checkVerdict(program("starter"), verdict), []);
  deepEqual(checkVerdict(program("wrong", "merge-commutative"), verdict), []);
  for (const other of ["passed", "ran out", "not gradable"] as const) {
    match(checkVerdict(program("wrong", "merge-commutative"), verdictOf(other))[0], /must fail/);
  }
});

Deno.test("checkVerdict() expects a wrong program to fail the check that its first line names", () => {
  const [complaint] = checkVerdict(
    program("wrong", "other"),
    verdictOf("failed", [createFailedCheck(GOOD)]),
  );

  match(complaint, /must fail other, but failed merge-commutative/);
});

Deno.test("checkVerdict() shows a wrong program's exception instead of blaming the schedules", () => {
  const threw = verdictOf("failed", [{ ...createFailedCheck("n1 threw."), name: "no-exception" }]);

  match(checkVerdict(program("wrong", "other"), threw)[0], /: n1 threw\. Fix the program$/);
});

Deno.test("listComplaints() only counts the variants and mutants of a solution that fails", () => {
  const graded = (kind: TestProgram["kind"], more = {}) =>
    ({ program: { ...program(kind), ...more }, complaints: [kind] }) as never;
  const own = (["starter", "solution", "variant", "wrong"] as const).map((kind) => graded(kind));
  const others = [graded("wrong", { slug: "y" }), graded("variant", { language: "python" })];

  deepEqual(listComplaints([...own, ...others]), [
    "starter",
    "solution",
    "Fix solution.ts first: it may cause the errors of 2 other programs",
    "wrong",
    "variant",
  ]);
});

Deno.test("checkVerdict() expects a message with the property, a node and a step, and a short run", () => {
  const complain = (check: CheckResult) =>
    checkVerdict(program("starter"), verdictOf("failed", [check])).join("\n");

  match(complain(createFailedCheck(GOOD, 31)), /shows 31 events/);
  match(complain(createFailedCheck(GOOD, 0)), /shows 0 events/);
  match(
    complain(createFailedCheck("At n1, step 2, they differ.")),
    /does not say what was promised/,
  );
  match(complain(createFailedCheck(`At n2, step 2, they differ. ${PROMISE}`)), /names no node/);
  match(complain(createFailedCheck(`At n1 they differ. ${PROMISE}`)), /names no step/);
  match(
    complain(createFailedCheck(`At n1, step 3, they differ. ${PROMISE}`)),
    /one that no event has/,
  );
});

Deno.test("checkVerdict() counts the events that are folded into one row as one", () => {
  const verdict = verdictOf("failed", [createFailedCheck(GOOD, 500, "tick")]);

  deepEqual(checkVerdict(program("starter"), verdict), []);
});
