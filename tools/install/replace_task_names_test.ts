import assert from "node:assert/strict";
import { replaceTaskNames } from "./replace_task_names.mjs";

Deno.test("messages of the installed program use its own name", () => {
  const text = "run `deno task --quiet backup`, or deno task migrate:postgres";

  assert.equal(replaceTaskNames(text), "run `truthlab backup`, or truthlab migrate:postgres");
});

Deno.test("a task that only a checkout has keeps its name", () => {
  assert.equal(replaceTaskNames("run `deno task pack`"), "run `deno task pack`");
});
