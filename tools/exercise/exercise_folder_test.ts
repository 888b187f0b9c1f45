import assert from "node:assert/strict";
import { ROOT } from "@/files/root.ts";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { readExerciseFiles } from "./exercise_files.ts";
import { findExerciseFolder, writeExerciseFolder } from "./exercise_folder.ts";
import { chooseLanguage, describeMisnamedCopy, findProgramFile } from "./program_file.ts";

const VECTOR_CLOCK = { slug: "vector-clock", files: await readExerciseFiles(ROOT, "vector-clock") };

async function withFolder(body: (folder: string) => Promise<void>): Promise<void> {
  const folder = await Deno.makeTempDir();
  try {
    await body(`${folder}/new/place`);
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
}

Deno.test("writeExerciseFolder() keeps the files that the learner changed, and updates the others", () =>
  withFolder(async (folder) => {
    const ownNames = ["program.ts", "deno.json", "README.md"];
    const first = await writeExerciseFolder(VECTOR_CLOCK, folder);
    for (const name of ownNames) await Deno.writeTextFile(`${folder}/${name}`, "mine");
    const files = { ...VECTOR_CLOCK.files, "api.ts": "new", "README.md": "new" };

    const second = await writeExerciseFolder({ ...VECTOR_CLOCK, files }, folder);

    assert.deepEqual([first.isNew, second.isNew, second.outdated], [true, false, ["README.md"]]);
    for (const name of ownNames) assert.equal(await Deno.readTextFile(`${folder}/${name}`), "mine");
    assert.equal(await Deno.readTextFile(`${folder}/api.ts`), "new");
  }));

Deno.test("writeExerciseFolder() removes a task's comments, except in code", () =>
  withFolder(async (folder) => {
    const code = "`<!-- a -->`\n\n```\n<!-- b -->\n```\n";
    const task = `- One.\n  <!-- checks: a,\n  b -->\n- Two.<!-- quote: c --> Three.\n\n${code}`;
    const files = { ...VECTOR_CLOCK.files, "README.md": task };

    await writeExerciseFolder({ ...VECTOR_CLOCK, files }, folder);

    assert.equal(
      await Deno.readTextFile(`${folder}/README.md`),
      `- One.\n- Two. Three.\n\n${code}`,
    );
  }));

Deno.test("writeExerciseFolder() starts over without a program, and accepts a new repository", () =>
  withFolder(async (folder) => {
    await Deno.mkdir(`${folder}/.git`, { recursive: true });
    const { path } = await writeExerciseFolder(VECTOR_CLOCK, folder);
    await Deno.writeTextFile(`${folder}/notes.txt`, "mine");
    await Deno.remove(path);

    assert.equal((await writeExerciseFolder(VECTOR_CLOCK, folder)).isNew, true);
  }));

Deno.test("a folder from an earlier version is found, and none of its files is replaced", () =>
  withFolder(async (parent) => {
    const folder = `${parent}/vector-clock`;
    await Deno.mkdir(`${folder}/vector-clock`, { recursive: true });
    for (const name of ["program.ts", "api.ts"]) await Deno.writeTextFile(`${folder}/${name}`, "a");

    assert.equal(await findExerciseFolder("vector-clock", folder), ".");
    assert.deepEqual((await writeExerciseFolder(VECTOR_CLOCK, folder)).outdated, ["api.ts"]);
    assert.equal(await Deno.readTextFile(`${folder}/api.ts`), "a");
  }));

Deno.test("findExerciseFolder() never nests one exercise in another", () =>
  withFolder(async (parent) => {
    const folder = `${parent}/my clocks`;
    await writeExerciseFolder(VECTOR_CLOCK, folder);

    assert.equal(await findExerciseFolder("vector-clock", parent), "vector-clock");
    assert.equal(await findExerciseFolder("vector-clock", folder), ".");
    assert.equal(await findExerciseFolder("vector-clock", `${folder}/notes/old`), "../..");
    assert.equal(await findExerciseFolder("gcounter", folder), "../gcounter");
  }));

Deno.test("writeExerciseFolder() rejects a folder with other files", () =>
  withFolder(async (folder) => {
    await Deno.mkdir(folder, { recursive: true });
    await Deno.writeTextFile(`${folder}/README.md`, "# My thesis\n");

    await assert.rejects(writeExerciseFolder(VECTOR_CLOCK, folder), {
      name: "UsageError",
      message: /contains other files: choose a new or empty folder/,
    });
    await assert.rejects(writeExerciseFolder(VECTOR_CLOCK, `${folder}/README.md`), {
      name: "UsageError",
      message: /^Cannot write to .*README\.md: choose a folder that you can write to$/,
    });

    const remainingFiles = (await Array.fromAsync(Deno.readDir(folder))).map(({ name }) => name)
      .sort();
    assert.deepEqual(remainingFiles, ["README.md"]);
    assert.equal(await Deno.readTextFile(`${folder}/README.md`), "# My thesis\n");
  }));

Deno.test("a folder's program says its language, and a second language keeps the first", () =>
  withFolder(async (folder) => {
    const files = await readExerciseFiles(ROOT, "vector-clock", "python");
    assert.equal(chooseLanguage(undefined, folder), "typescript");

    const { path } = await writeExerciseFolder({ slug: "vector-clock", files }, folder);

    assert.deepEqual(Object.keys(files), ["README.md", "hints.md", "api.py", "program.py"]);
    assert.deepEqual([...new Set(files["hints.md"].match(/```\w+/g))], ["```python"]);
    assert.equal(files["hints.md"].split("\n\n---\n\n").length, 3);
    assert.doesNotMatch(VECTOR_CLOCK.files["hints.md"], /```python/);
    assert.equal(findProgramFile(folder), `${folder}/program.py`);
    assert.equal(chooseLanguage(undefined, folder), "python");

    assert.equal((await writeExerciseFolder(VECTOR_CLOCK, folder)).isNew, true);

    assert.equal(await Deno.readTextFile(path), files["program.py"]);
    assert.throws(() => findProgramFile(folder), /both .*program\.ts and .*program\.py: name one/);
    assert.equal(chooseLanguage("Python", folder), "python");
    assert.throws(() => chooseLanguage("go", folder), /choose typescript or python$/);
  }));

Deno.test("a program that was saved with a wrong ending is not overlooked", () =>
  withFolder(async (folder) => {
    const [path, copy] = [`${folder}/program.py`, `${folder}/program.py.txt`];
    await Deno.mkdir(`${folder}/program`, { recursive: true });
    await Deno.writeTextFile(copy, "");
    assert.throws(() => findProgramFile(folder), /program\.py\.txt.* rename it to program\.py$/);

    await Deno.writeTextFile(path, "");
    await Deno.utime(path, 1, 1);
    assert.equal(findProgramFile(folder), path);
    assert.match(describeMisnamedCopy(path)!, /also have .*program\.py\.txt\. If/);

    await Deno.utime(copy, 0, 0);
    assert.equal(describeMisnamedCopy(path), undefined);
  }));

Deno.test("the README for Python names the version and the modules, and has a script to try", async () => {
  const { "README.md": readme } = await readExerciseFiles(ROOT, "raft-election", "python");

  assert.match(readme, /`dataclasses`[^]*Python from 3\.10 on/);
  assert.match(readme, /^context\.load\.return_value = None$/m);
  assert.match(readme, /^raft_node = program\.RaftNode\(context, \[\]\)\nraft_node\.on_start/m);
  for (const slug of await listExerciseSlugs(ROOT)) {
    const files = await readExerciseFiles(ROOT, slug, "python");
    assert.match(files["README.md"], /^import program$[^`]*\bprogram\.\w+\(/m, slug);
  }
});

Deno.test("an exercise without Python says so", () =>
  withFolder(async (root) => {
    const folder = `${root}/exercises/own`;
    await Deno.mkdir(folder, { recursive: true });
    for (const name of ["exercise.ts", "hints.md", "starter.ts", "api.ts"]) {
      await Deno.writeTextFile(`${folder}/${name}`, "export default {};");
    }

    await assert.rejects(readExerciseFiles(root, "own", "python"), {
      name: "UsageError",
      message: "The exercise own cannot be solved in Python: write it in TypeScript",
    });
  }));

for (const slug of await listExerciseSlugs(".")) {
  Deno.test(`writeExerciseFolder() writes all files that ${slug} imports`, () =>
    withFolder(async (folder) => {
      await writeExerciseFolder({ slug, files: await readExerciseFiles(ROOT, slug) }, folder);

      const files = (await Array.fromAsync(Deno.readDir(folder))).map(({ name }) => name);
      for (const name of files.filter((each) => each.endsWith(".ts"))) {
        const source = await Deno.readTextFile(`${folder}/${name}`);
        for (const [, specifier] of source.matchAll(/from "([^"]+)"/g)) {
          assert.ok(files.includes(specifier.replace("./", "")), `${name} imports ${specifier}`);
        }
      }
    }));
}
