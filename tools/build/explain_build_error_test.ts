import assert from "node:assert/strict";
import * as esbuild from "esbuild";
import { createBundleOptions } from "@/files/bundle_options.ts";
import { ROOT } from "@/files/root.ts";
import { UPGRADE_ADVICE } from "@/server/exercises/deleted_names.ts";
import { describeSourceErrors } from "./explain_build_error.ts";

Deno.test("an error in an exercise gets its file and line, and any other keeps its stack", async () => {
  const describe = (path: string) => {
    const stack = `ReferenceError: no x\n    at file://${Deno.cwd()}/${path}`;
    return describeSourceErrors(Object.assign(new Error("no x"), { stack }));
  };
  const missing = await Deno.readFile(`${Deno.cwd()}/exercises/a/api.ts`).catch((error) => error);

  assert.deepEqual(describe("exercises/a/exercise.ts?4e:11:2"), [
    "exercises/a/exercise.ts:11:2: no x",
  ]);
  assert.deepEqual(describe("server/exercises/exercises.ts:1:1"), []);
  assert.deepEqual(describeSourceErrors(missing), ["exercises/a/api.ts is missing"]);
});

Deno.test("an import of a deleted file or name leads to the changelog's upgrade step", async () => {
  const describe = (contents: string) => {
    const stdin = { contents, sourcefile: "graders/a/grader.ts", resolveDir: ROOT };
    try {
      esbuild.buildSync({ ...createBundleOptions(ROOT), stdin, write: false });
    } catch (error) {
      return describeSourceErrors(error).join("\n");
    }
  };

  assert.match(describe('import "@/engine/story.ts";'), /story\.ts.*\n.*CHANGELOG/);
  assert.match(describe('export { CALM } from "@/engine/mod.ts";'), /CALM.*\n.*CHANGELOG/);
  assert.doesNotMatch(describe('import "./typo.ts";'), /CHANGELOG/);
  const [heading] = UPGRADE_ADVICE.match(/(?<=").*(?=")/)!;
  assert.ok((await Deno.readTextFile("CHANGELOG.md")).includes(`# ${heading}\n`));
});
