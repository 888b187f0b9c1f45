import assert from "node:assert/strict";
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
