import assert from "node:assert/strict";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { formatProgram, PROGRAM_LINE_LENGTH_MAX } from "./format_program.ts";

Deno.test("formatProgram() formats the code, and keeps the cursor at its place in the text", async () => {
  const source = "export const a={b:1}\nexport   const c = 'd'\n";

  const { source: formatted, cursor } = await formatProgram(source, source.indexOf("c ="));

  assert.equal(formatted, `export const a = { b: 1 };\nexport const c = "d";\n`);
  assert.equal(formatted.slice(cursor, cursor + 3), "c =");
});

Deno.test("formatProgram() reports where a program does not parse", async () => {
  await assert.rejects(
    formatProgram("const a = 1;\nconst b = ;\n", 0),
    /^Error: Not formatted: line 2, column 11: Expression expected/,
  );
});

Deno.test("formatProgram() leaves the starters unchanged", async () => {
  for (const slug of await listExerciseSlugs(".")) {
    const starter = await Deno.readTextFile(`exercises/${slug}/starter.ts`);

    assert.equal((await formatProgram(starter, 0)).source, starter, slug);
    const longLines = starter.split("\n").filter((line) => line.length > PROGRAM_LINE_LENGTH_MAX);
    assert.deepEqual(longLines, [], slug);
  }
});
