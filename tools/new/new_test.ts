import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { ROOT } from "@/files/root.ts";

async function runDeno(cwd: string, args: readonly string[]) {
  const { code, stdout, stderr } = await new Deno.Command(Deno.execPath(), {
    args: [...args],
    cwd,
    env: { NO_COLOR: "1" },
  }).output();
  return { code, text: new TextDecoder().decode(stdout) + new TextDecoder().decode(stderr) };
}

/** Runs `new` in a folder outside the checkout, with the permissions that it gets there. */
async function runNew(folder: string, ...args: string[]) {
  const run = ["run", "--no-prompt", `--config=${ROOT}/deno.json`];
  const { text } = await runDeno(folder, [...run, "-RE", `${ROOT}/tools/permissions.ts`, "new"]);
  return await runDeno(folder, [
    ...run,
    ...text.trim().split("\n"),
    `${ROOT}/tools/new.ts`,
    ...args,
  ]);
}

Deno.test("deno task new creates no section outside a checkout, and says why", async () => {
  const { code, text } = await runNew(await Deno.makeTempDir(), "section", "gossip");

  assert.equal(code, 64);
  assert.match(text, /create sections in a checkout/);
});

Deno.test("deno task new copies the pages that authors need, including subfolders", async () => {
  const folder = await Deno.makeTempDir();
  const pages = [
    "writing",
    "exercises",
    "mutants",
    "hints",
    "check",
    "suites",
    "contributing/graders",
  ];

  await runNew(folder, "exercise", "id-blocks");

  assert.deepEqual(pages.filter((page) => !existsSync(`${folder}/.truthlab/docs/${page}.md`)), []);
});

Deno.test("Deno and TypeScript know the engine's types in a folder that has moved", async () => {
  const parent = await Deno.makeTempDir();
  const [first, folder] = [`${parent}/first`, `${parent}/moved here`];
  await Deno.mkdir(first);
  const { text } = await runNew(first, "exercise", "id-blocks");
  assert.ok(existsSync(text.match(/The guide is (.*writing\.md)/)![1]));
  await Deno.rename(first, folder);
  await Deno.writeTextFile(
    `${folder}/exercises/id-blocks/mistake.ts`,
    `import "@/engine/raft/mod.ts";
    import "@/engine/replicated/mod.ts";
    import "@/lib/judging/mod.ts";
    import type { Fault } from "@/engine/mod.ts";
    export const fault: Fault = "flood";`,
  );
  // The tutorial's description needs no cast, and its fields have types.
  const [, description] = (await Deno.readTextFile("docs/writing.md")).match(/```ts\n([^]*?)```/)!;
  await Deno.writeTextFile(
    `${folder}/exercises/id-blocks/queue.ts`,
    `import { serviceSuite } from "@/engine/mod.ts";
    ${description}
    ${description.replace("suite =", "wrong =").replace('"ok"]', "job.toFixed()]")}`,
  );
  const { imports } = JSON.parse(await Deno.readTextFile("deno.json"));
  const tsc = [
    "run",
    "--no-prompt",
    "-RE",
    `--config=${ROOT}/deno.json`,
    `${imports.typescript}/tsc`,
  ];

  for (const command of [["check", "--quiet"], tsc]) {
    const { text } = await runDeno(folder, command);

    assert.deepEqual(text.match(/TS\d+/g)?.sort(), ["TS2322", "TS2551"], text);
    assert.match(text, /"flood"/);
  }
});

Deno.test("`deno run` can load an exercise and the engine in the author's folder", async () => {
  const folder = await Deno.makeTempDir();
  await runNew(folder, "exercise", "visitors");
  const program = `import { suite } from "@/exercises/visitors/exercise.ts";
    console.log(suite.checks[0].name);`;
  await Deno.writeTextFile(`${folder}/try.ts`, program);

  assert.match((await runDeno(folder, ["run", "--quiet", "try.ts"])).text, /^one-copy$/m);
});

Deno.test("deno task new types replaces its copies, and keeps the author's configurations", async () => {
  const folder = await Deno.makeTempDir();
  await Deno.writeTextFile(`${folder}/deno.jsonc`, "{}");
  const first = await runNew(folder, "types");
  const edited = `// Ours\n${await Deno.readTextFile(`${folder}/tsconfig.json`)}`;
  await Deno.writeTextFile(`${folder}/tsconfig.json`, edited);
  await Deno.writeTextFile(`${folder}/.truthlab/engine/of_an_old_release.ts`, "");

  const second = await runNew(folder, "types");

  assert.deepEqual([first.code, second.code], [0, 0]);
  assert.deepEqual(second.text.match(/Your \S+ is unchanged/g), ["Your deno.jsonc is unchanged"]);
  assert.equal(existsSync(`${folder}/deno.json`), false);
  assert.equal(await Deno.readTextFile(`${folder}/tsconfig.json`), edited);
  assert.equal(existsSync(`${folder}/.truthlab/engine/of_an_old_release.ts`), false);
  assert.equal(await Deno.readTextFile(`${folder}/.truthlab/.gitignore`), "*\n");
});
