import assert from "node:assert/strict";
import type { TestProgram } from "../check/grade_programs.ts";
import { checkPermissions, listUsers } from "./permissions.ts";

const PROGRAMS = ([
  ["solution", "solution.ts"],
  ["variant", "variants/slow.ts"],
  ["variant", "variants.ts: eager"],
  ["variant", "python/variants/slow.py"],
  ["wrong", "mutants.ts: late"],
] as const).map(([kind, path]): TestProgram => ({
  kind,
  slug: "a",
  path: `solutions/a/${path}`,
  source: "",
}));

Deno.test("a permission needs a right program that uses it", () => {
  const readme = `Messages may be lost. You may not guess. Your node may wait.

You may batch. <!-- used by: late -->

### Show me one way

You may skip this.

## What is up to you

- Any order. <!-- used by: solution, crossed/pipelines -->
- Any format.
`;

  const complaints = checkPermissions(readme, PROGRAMS).map((each) => each.split(":")[0]);

  assert.deepEqual(complaints, [
    'there is no variant "late"',
    'no program uses "Messages may be lost. You may not guess. Your node may wait."',
    'no program uses "Any format."',
  ]);
});

Deno.test("a task names files and edits, in any language", () => {
  const users = listUsers("<!-- used by: eager,\npython/slow -->", PROGRAMS);

  assert.deepEqual(users, [PROGRAMS[2], PROGRAMS[3]]);
});
