import assert from "node:assert/strict";
import type { Suite } from "@/engine/suite.ts";
import type { Exercise } from "@/engine/exercise_files.ts";
import { checkExerciseDeclarations, checkExerciseFiles } from "./check_exercise.ts";
import { type ExerciseFolders, readExerciseFolders } from "./exercise_folders.ts";

const [real] = await readExerciseFolders();

/** Returns the first exercise with some files replaced, or removed if undefined. */
function withChanges(changes: Readonly<Record<string, string | undefined>>): ExerciseFolders {
  const files = new Map(real.files);
  for (const [path, text] of Object.entries(changes)) {
    if (text === undefined) files.delete(path);
    else files.set(path, text);
  }
  return { ...real, files };
}

Deno.test("checkExerciseFiles() accepts a complete exercise", () => {
  assert.deepEqual(checkExerciseFiles(real), []);
});

Deno.test("checkExerciseFiles() reports the position and the fix", () => {
  const { slug } = real;
  const cases: readonly [string, string | undefined, RegExp][] = [
    [`exercises/${slug}/api.ts`, undefined, /api\.ts is missing: write it/],
    [`graders/${slug}/grader.ts`, undefined, /grader\.ts is missing/],
    [`exercises/${slug}/notes.txt`, "", /notes\.txt: nothing in .* uses it: delete it/],
    [`solutions/${slug}/wrong/Bad.ts`, "// FAILS: a\n", /Bad\.ts: nothing in/],
    [`exercises/${slug}/hints.md`, "One.\n---\nTwo.\n", /has 2 hints: write 3/],
    [`exercises/${slug}/README.md`, "Text.\n", /end it with a section "## Done means"/],
    [`exercises/${slug}/starter.ts`, "export {};\n", /mark with TODO what the learner must write/],
    [`solutions/${slug}/wrong/swapped.ts`, "export {};\n", /in line 1, name the check/],
    [`solutions/${slug}/wrong/swapped.ts`, "// FAILS: a\n", /line 2 must be/],
    [`solutions/${slug}/solution.ts`, "export {};\n", /line 1 must be/],
    [`exercises/${slug}/examples.ts`, `import "../../graders/a/b.ts";`, /:1: .* not see graders/],
    [
      `graders/${slug}/grader.ts`,
      `import type { Suite } from "@/engine/suite.ts";`,
      /:1: @\/engine\/suite\.ts is not an entry point\nImport only from .*\n.* CHANGELOG\.md/,
    ],
    [`exercises/${slug}/api.ts`, `import "../../lib/path.ts";`, /path\.ts is not an entry point/],
  ];

  for (const [path, text, expected] of cases) {
    const complaints = checkExerciseFiles(withChanges({ [path]: text }));

    assert.ok(complaints.some((each) => expected.test(each)), `${path}: ${complaints.join("; ")}`);
  }
});

Deno.test("checkExerciseFiles() demands no variants, mutants or hints", () => {
  const files = new Map([...real.files].filter(([path]) => !/\/variants\/|hints\.md/.test(path)));

  assert.deepEqual(checkExerciseFiles({ ...real, files, variants: {}, mutants: {} }), []);
});

Deno.test("checkExerciseDeclarations() requires a unique name for each plan", () => {
  const { slug } = real;
  const exercise: Exercise = {
    title: "One",
    unit: "Clocks",
    order: 1,
    summary: "One.",
    minutes: 1,
    needs: [],
  };
  const checkPlansNamed = (names: readonly string[]): string[] => {
    const shared = plan("shared");
    const plans = [shared, ...names.map(plan)];
    const checks = ["a", "b"].map((name) => ({ name, promise: "It holds.", monitor, plans }));
    const suite: Suite = { slug, exports: {}, checks };
    const loaded = { slug, exercise, examples: suite, grader: suite };
    return checkExerciseDeclarations(loaded, { slug, files: new Map(), mutants: {} }, [slug])
      .filter((
        complaint,
      ) => complaint.includes("plan"));
  };

  assert.deepEqual(checkPlansNamed(["calm"]), []);
  assert.deepEqual(checkPlansNamed(["calm", "calm"]), [
    `exercises/${slug}: two plans are called "calm": rename one`,
    `graders/${slug}: two plans are called "calm": rename one`,
  ]);
});

function monitor() {
  return { observe: () => undefined };
}

function plan(name: string) {
  const scenario = { nodes: ["n1"], spawn: () => ({}), stepsMax: 1 };
  return { name, scenario, run: () => ({ found: [], coverage: "" }) };
}
