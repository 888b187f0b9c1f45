import assert from "node:assert/strict";
import type { Mutant, Mutants } from "@/engine/exercise_files.ts";
import { HIDDEN_LINE } from "@/server/exercises/hidden_program.ts";
import { buildMutants } from "./build_mutants.ts";

const files = new Map([
  ["exercises/x/starter.ts", "export {};\n"],
  ["solutions/x/mutants.ts", ""],
  ["solutions/x/solution.ts", `${HIDDEN_LINE}\nadd(1);\n`],
  ["solutions/x/variants/twice.ts", `${HIDDEN_LINE}\n// In two steps.\nadd(1);\nadd(0);\n`],
  ["solutions/x/wrong/draft.ts", `// FAILS: a\n${HIDDEN_LINE}\n// Five.\n\nadd(5);\n`],
]);

function mutant(search: string, replacement: string, of?: string): Mutant {
  return { fails: "a", why: "It is wrong.", of, edits: [[search, replacement]] };
}

function complaintsOf(mutants: Mutants): string[] {
  return [...buildMutants({ slug: "x", files, mutants }).complaints.values()];
}

Deno.test("buildMutants() applies edits to the solution, or to a variant", () => {
  const mutants = { two: mutant("1", "2"), three: mutant("0", "2", "variants/twice") };

  const { sources, complaints } = buildMutants({ slug: "x", files, mutants });

  assert.deepEqual([...sources], [["two", "add(2);\n"], ["three", "add(1);\nadd(2);\n"]]);
  assert.equal(complaints.size, 0);
});

Deno.test("buildMutants() applies edits to a variant that is stored as edits", () => {
  const variants = { thrice: { why: "In three steps.", edits: [["1", "3"]] } } as const;
  const mutants = { four: mutant("3", "4", "variants/thrice") };

  const { sources, complaints } = buildMutants({ slug: "x", files, mutants, variants });

  assert.deepEqual([...sources], [["four", "add(4);\n"]]);
  assert.equal(complaints.size, 0);
});

Deno.test("buildMutants() reports each invalid mutant, with the fix", () => {
  const cases: readonly [Mutants, string][] = [
    [
      { old: mutant("sub", "") },
      'old does not apply to solutions/x/solution.ts: "sub" does not occur',
    ],
    [
      { lost: mutant("1", "2", "variants/no") },
      "lost starts from solutions/x/variants/no.ts, which",
    ],
    [{ same: mutant("1", "1") }, "same is the same program as solutions/x/solution.ts: change or"],
    [{ b: mutant("1", "2"), c: mutant("(1)", "(2)") }, "c is the same program as b: change or"],
    [{ five: mutant("1", "5") }, "five is the same program as solutions/x/wrong/draft.ts"],
    [{ draft: mutant("1", "6") }, "draft is also in solutions/x/wrong/draft.ts: add --save"],
  ];

  for (const [mutants, expected] of cases) {
    const [complaint, ...others] = complaintsOf(mutants);

    assert.ok(complaint?.startsWith(`solutions/x/mutants.ts: ${expected}`), complaint);
    assert.deepEqual(others, []);
  }
});
