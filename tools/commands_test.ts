import assert from "node:assert/strict";
import { COMMANDS } from "./commands.mjs";

Deno.test("the table of commands and deno.json list the same tasks", async () => {
  const { tasks } = JSON.parse(await Deno.readTextFile("deno.json"));

  assert.deepEqual(Object.keys(COMMANDS).sort(), Object.keys(tasks).sort());
});
