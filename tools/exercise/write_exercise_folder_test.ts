import assert from "node:assert/strict";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { readExerciseFiles } from "./exercise_files.ts";
import { writeExerciseFolder } from "./write_exercise_folder.ts";

const VECTOR_CLOCK = await readExerciseFiles(".", "vector-clock");

async function withFolder(body: (folder: string) => Promise<void>): Promise<void> {
  const folder = await Deno.makeTempDir();
  try {
    await body(`${folder}/new/place`);
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
}

Deno.test("writeExerciseFolder() never overwrites the learner's program, and updates the other files", () =>
  withFolder(async (folder) => {
    const first = await writeExerciseFolder(VECTOR_CLOCK, folder);
    await Deno.writeTextFile(`${folder}/program.ts`, "mine");
    await Deno.writeTextFile(`${folder}/api.ts`, "old");
    const second = await writeExerciseFolder(VECTOR_CLOCK, folder);

    assert.deepEqual([first.isNew, second.isNew], [true, false]);
    assert.equal(await Deno.readTextFile(`${folder}/program.ts`), "mine");
    assert.match(await Deno.readTextFile(`${folder}/api.ts`), /export/);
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

for (const slug of await listExerciseSlugs(".")) {
  Deno.test(`writeExerciseFolder() writes all files that ${slug} imports`, () =>
    withFolder(async (folder) => {
      await writeExerciseFolder(await readExerciseFiles(".", slug), folder);

      const files = (await Array.fromAsync(Deno.readDir(folder))).map(({ name }) => name);
      for (const name of files.filter((each) => each.endsWith(".ts"))) {
        const source = await Deno.readTextFile(`${folder}/${name}`);
        for (const [, specifier] of source.matchAll(/from "([^"]+)"/g)) {
          assert.ok(files.includes(specifier.replace("./", "")), `${name} imports ${specifier}`);
        }
      }
    }));
}
