import assert from "node:assert/strict";
import commands from "@/tools/commands.json" with { type: "json" };
import { locateProgram } from "../permissions.ts";
import { replaceTaskNames } from "@/tools/pack/bundle_commands.ts";

Deno.test("each command of the package is also a task, and messages use its own name", async () => {
  const { tasks } = JSON.parse(await Deno.readTextFile("deno.json"));
  for (const [name, [path]] of Object.entries(commands)) {
    assert.ok(name in tasks, name);
    assert.equal(path, name === "start" ? "main.ts" : locateProgram(name));
  }

  const text = "run `deno task --quiet backup`, or deno task migrate:postgres";
  assert.equal(replaceTaskNames(text), "run `truthlab backup`, or truthlab migrate:postgres");
});

Deno.test("a task that is no command of the package keeps its name", () => {
  assert.equal(replaceTaskNames("run `deno task score`"), "run `deno task score`");
});
