import { equal, match } from "node:assert/strict";
import { runTask } from "@/tests/server/run_task.ts";

const hunt = (...args: string[]) => runTask("hunt", args);

Deno.test("hunt finds the listed survivors of an exercise, and says what it left out", async () => {
  const { code, output } = await hunt("--effort", "0", "retry-once");

  match(output, /^retry-once: \d+ mutants of the solution.* [1-9]\d* survived\. No other seeds/);
  match(output, /these subtle edits pass[^]*"variants\/.* as text"/);
  equal(code, 0);
});

Deno.test("hunt rejects an unknown exercise", async () => {
  const { code, output } = await hunt("retry-twice");

  match(output, /There is no exercise "retry-twice"/);
  equal(code, 64);
});
