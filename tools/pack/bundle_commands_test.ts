import assert from "node:assert/strict";
import commands from "@/tools/commands.json" with { type: "json" };
import { locateProgram } from "../permissions.ts";

Deno.test("each command of the package is also a task", async () => {
  const { tasks } = JSON.parse(await Deno.readTextFile("deno.json"));
  for (const [name, [path]] of Object.entries(commands)) {
    assert.ok(name in tasks, name);
    assert.equal(path, name === "start" ? "main.ts" : locateProgram(name));
  }
});
