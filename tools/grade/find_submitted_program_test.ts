import assert from "node:assert/strict";
import { dirname, relative } from "node:path";
import { ENTRIES_MAX, findSubmittedProgram } from "./find_submitted_program.ts";

async function find(files: readonly string[], path = ""): Promise<string> {
  const folder = await Deno.makeTempDir();
  try {
    for (const file of files) {
      await Deno.mkdir(dirname(`${folder}/${file}`), { recursive: true });
      await Deno.writeTextFile(`${folder}/${file}`, "");
    }
    return relative(folder, await findSubmittedProgram(`${folder}/${path}`));
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
}

const assertRejected = (found: Promise<string>, message: RegExp) =>
  assert.rejects(found, { name: "RequestError", message });

Deno.test("the program is found in a zipped folder of the exercise", async () => {
  const files = ["my work/api.ts", "my work/old.ts", "my work/Program.TS", "__MACOSX/program.ts"];

  assert.equal(await find(files), "my work/Program.TS");
});

Deno.test("the only program may have any name", async () => {
  const others = ["api.py", "README.md", "._counter.py", ".venv/a.py", "node_modules/a/program.ts"];

  assert.equal(await find(["counter (1).py", ...others]), "counter (1).py");
});

Deno.test("several programs are rejected, since a guess could grade the wrong one", async () => {
  await assertRejected(find(["program.ts", "program.py"]), /program: program\.py, program\.ts\./);
  await assertRejected(find(["a.ts", "b/a.ts"]), /more than one program: a\.ts, b\/a\.ts\./);
});

Deno.test("a submission without a program is rejected, with a list of its files", async () => {
  const notes = Array.from({ length: ENTRIES_MAX + 1 }, (_, index) => `${index}.txt`);

  await assertRejected(find([]), /no program\. Submit one file, named program\.ts or program\.py/);
  await assertRejected(find(["program.py.txt"]), /no program, only program\.py\.txt\./);
  await assertRejected(find(notes.slice(1)), /\.txt and 990 more\./);
  await assertRejected(find(notes), /more than 1,000 files and folders/);
});

Deno.test("a missing file is the learner's mistake, and a missing folder the instructor's", async () => {
  assert.equal(await find(["a.ts", "program.ts"], "a.ts"), "a.ts");
  await assertRejected(find(["program.ts"], "a.ts"), /has no file a\.ts/);
  await assert.rejects(find(["program.ts"], "submision"), { name: "UsageError" });
});

Deno.test("a name that could not be decoded is rejected, unless the file is not needed", async () => {
  await assertRejected(find(["l\uFFFDsung.ts"]), /sung\.ts cannot be read/);
  await assertRejected(find(["\uFFFDbung/program.ts"]), /bung cannot be read/);
  assert.equal(await find(["\uFFFDbung.pdf", "lösung.ts"]), "lösung.ts");
});
