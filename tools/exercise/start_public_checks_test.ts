import assert from "node:assert/strict";
import { createCheckCommand } from "./public_checks.ts";
import { startPublicChecks } from "./start_public_checks.ts";

const WRONG = await Deno.readTextFile("exercises/vector-clock/starter.ts");
const ignoreProgress = () => {};

Deno.test("startPublicChecks() runs the public checks and prints the result", async () => {
  const kinds: string[] = [];
  const { outcome } = startPublicChecks(
    createCheckCommand("vector-clock"),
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
    createCheckCommand("vector-clock"),
    { language: "typescript", source: "let = ;" },
    ignoreProgress,
  )
    .outcome;
  const endless = await startPublicChecks(
    createCheckCommand("vector-clock"),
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
  const run = startPublicChecks(createCheckCommand("vector-clock"), input, ({ kind }) => {
    if (kind === "progress") run.stop();
  });

  assert.deepEqual(await run.outcome, { kind: "stopped" });
});
