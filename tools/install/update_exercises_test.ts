import assert from "node:assert/strict";
import { dirname } from "node:path";
import { selectExercises } from "./select_exercises.mjs";
import { listFiles } from "./cache.mjs";
import { EXERCISE_FOLDERS, findExercises } from "./find_exercises.mjs";
import { updateExercises } from "./update_exercises.mjs";

const FILES = {
  "home/exercises/clock/api.ts": "our clock",
  "home/exercises/log/api.ts": "our log",
  "home/exercises/log/old.ts": "only ours",
  "home/exercises/vote/api.ts": "our vote",
  "home/graders/vote/rules.ts": `import "@/exercises/clock/api.ts";`,
  "own/deno.json": "for editors",
  "own/exercises/README.md": "not an exercise",
  "own/exercises/chain/.api.ts.swp": "",
  "own/exercises/chain/api.ts": `import "@/engine/raft/mod.ts";`,
  "own/exercises/log/api.ts": "their log",
  "own/exercises/raft/exercise.ts": "export const half = (",
  "own/graders/chain/grader.ts": `import "../vote/rules.ts";`,
  "own/solutions/chain/families.ts": `export const inherits = { log: ["forgets"] };`,
};

async function createFolders() {
  const root = await Deno.makeTempDir();
  for (const [path, text] of Object.entries(FILES)) {
    await Deno.mkdir(dirname(`${root}/${path}`), { recursive: true });
    await Deno.writeTextFile(`${root}/${path}`, text);
  }
  const [home, own, workspace] = ["home", "own", "workspace"].map((name) => `${root}/${name}`);
  await Deno.mkdir(workspace);
  return {
    own,
    workspace,
    update: (slug: string) => updateExercises(workspace, findExercises({ home, own }), [slug]),
    select: (name: string, ...args: string[]) =>
      selectExercises(name, args, { exercises: findExercises({ home, own }), own }),
    read: (path: string) => Deno.readTextFileSync(`${workspace}/${path}`),
    [Symbol.dispose]: () => Deno.removeSync(root, { recursive: true }),
  };
}

Deno.test("a workspace has an exercise and what it needs, and only the names of others", async () => {
  using folders = await createFolders();

  folders.update("chain");

  assert.deepEqual(listFiles(folders.workspace, EXERCISE_FOLDERS), [
    "exercises/chain/api.ts",
    "exercises/clock/api.ts",
    "exercises/log/api.ts",
    "exercises/raft/exercise.ts",
    "exercises/vote/api.ts",
    "graders/chain/grader.ts",
    "graders/raft/grader.ts",
    "graders/vote/rules.ts",
    "solutions/chain/families.ts",
  ]);
  assert.equal(folders.read("exercises/log/api.ts"), "their log");
  assert.doesNotMatch(folders.read("exercises/raft/exercise.ts"), /half/);
});

Deno.test("a workspace follows edits and deletions, and leaves other files alone", async () => {
  using folders = await createFolders();
  const { own, workspace } = folders;
  folders.update("chain");
  await Deno.utime(`${workspace}/graders/chain/grader.ts`, 0, 0);

  await Deno.writeTextFile(`${own}/exercises/chain/api.ts`, "edited");
  await Deno.remove(`${own}/solutions/chain/families.ts`);
  await Deno.remove(`${own}/exercises/raft`, { recursive: true });
  folders.update("chain");

  assert.equal(folders.read("exercises/chain/api.ts"), "edited");
  assert.deepEqual(listFiles(workspace, ["solutions", "exercises/log/api.ts"]), []);
  assert.throws(() => Deno.statSync(`${workspace}/exercises/raft`), Deno.errors.NotFound);
  assert.equal(Number(Deno.statSync(`${workspace}/graders/chain/grader.ts`).mtime), 0);
});

Deno.test("a workspace has the modules that exercises share, and what those import", async () => {
  using folders = await createFolders();
  const shared = `import "@/graders/vote/rules.ts";`;
  await Deno.writeTextFile(`${folders.own}/exercises/shared.ts`, shared);
  folders.update("log");
  await Deno.utime(`${folders.workspace}/exercises/shared.ts`, 0, 0);

  folders.update("log");

  assert.equal(folders.read("exercises/shared.ts"), shared);
  assert.equal(folders.read("exercises/vote/api.ts"), "our vote");
  assert.equal(Number(Deno.statSync(`${folders.workspace}/exercises/shared.ts`).mtime), 0);
});

Deno.test("a workspace follows when a file replaces a folder", async () => {
  using folders = await createFolders();
  const notes = `${folders.own}/exercises/log/notes`;
  await Deno.mkdir(notes);
  await Deno.writeTextFile(`${notes}/first`, "");
  folders.update("log");

  await Deno.remove(notes, { recursive: true });
  await Deno.writeTextFile(notes, "all in one");
  folders.update("log");

  assert.equal(folders.read("exercises/log/notes"), "all in one");
});

Deno.test("a command gets the exercises that it names, or else all of the author's", async () => {
  using folders = await createFolders();
  const verdict = `${folders.own}/verdict.json`;
  await Deno.writeTextFile(verdict, JSON.stringify({ slug: "chain" }, null, 2));

  assert.deepEqual(folders.select("hunt", "--effort", "0").args.slice(2), ["chain", "log", "raft"]);
  assert.deepEqual(folders.select("hunt", "log"), { slugs: ["log"], args: ["log"] });
  assert.deepEqual(folders.select("check", "log"), { slugs: ["log", "chain"], args: ["log"] });
  assert.deepEqual(folders.select("grade", "chian", "program.ts").slugs, []);
  assert.deepEqual(folders.select("replay", "--json", verdict).slugs, ["chain"]);
});
