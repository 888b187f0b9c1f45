/** Every task of deno.json has a help text, and rejects what it does not understand. */
import assert from "node:assert/strict";
import { createTaskCommand } from "@/tests/server/run_task.ts";

const { tasks } = JSON.parse(await Deno.readTextFile("deno.json"));

/** Runs a task's program with an argument, and with the task's own permissions. */
async function runTask(name: string, arg: string) {
  const { code, stdout, stderr } = await (await createTaskCommand(name, [arg])).output();
  const [output, errorOutput] = [stdout, stderr].map((each) =>
    new TextDecoder().decode(each).trim()
  );
  return { code, output, errorOutput };
}

for (const [name, { command, description }] of Object.entries(tasks)) {
  Deno.test(`deno task ${name} prints its help`, async () => {
    const { code, output, errorOutput } = await runTask(name, "--help");

    assert.deepEqual([code, errorOutput], [0, ""]);
    assert.match(output, new RegExp(`^  .*deno task ${name}\\b`, "m"));
    assert.ok(command.endsWith(` tools/task.ts ${name}`), command);
    assert.match(description, /^[A-Z].{10,80}$/);
  });

  Deno.test(`deno task ${name} rejects unknown options in one line`, async () => {
    const { code, output, errorOutput } = await runTask(name, "--no-such-option");

    assert.deepEqual([code, output], [name === "start" ? 1 : 64, ""]);
    assert.match(errorOutput, /^.*"?'?--no-such-option'?"?: see --help$/);
  });
}
