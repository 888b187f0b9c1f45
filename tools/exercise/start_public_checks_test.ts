import assert from "node:assert/strict";
import { once } from "node:events";
import { createCheckCommand } from "./public_checks.ts";
import { startCheckProcess, startPublicChecks } from "./start_public_checks.ts";

const WRONG = await Deno.readTextFile("exercises/vector-clock/starter.ts");
const startProcess = () => startCheckProcess(createCheckCommand("vector-clock"));
const ignoreProgress = () => {};

Deno.test("startPublicChecks() runs the public checks and prints the result", async () => {
  const kinds: string[] = [];
  const { outcome } = startPublicChecks(
    startProcess(),
    { language: "typescript", source: WRONG },
    ({ kind }) => kinds.push(kind),
  );

  const end = await outcome;

  assert.equal(end.kind === "done" && end.verdict, "failed");
  assert.equal(kinds.at(-1), "inspected");
  assert.ok(kinds.includes("check"));
});

Deno.test("startPublicChecks() explains why a program cannot run", async () => {
  const broken = await startPublicChecks(
    startProcess(),
    { language: "typescript", source: "let = ;" },
    ignoreProgress,
  )
    .outcome;
  const endless = await startPublicChecks(
    startProcess(),
    { language: "typescript", source: `for (;;) {}\n${WRONG}` },
    ignoreProgress,
  )
    .outcome;

  assert.equal(broken.kind, "not gradable");
  assert.equal(endless.kind, "ran out");
});

Deno.test("startPublicChecks() can be stopped", async () => {
  const solution = await Deno.readTextFile("solutions/vector-clock/solution.ts");
  const input = { language: "typescript", source: solution } as const;
  const run = startPublicChecks(startProcess(), input, ({ kind }) => {
    if (kind === "progress") run.stop();
  });

  assert.deepEqual(await run.outcome, { kind: "stopped" });
});

Deno.test("a process that waits for a program ends quietly with its watcher", async () => {
  const child = startProcess();

  child.stdin.end();

  assert.deepEqual(await once(child, "close"), [0, null]);
});
