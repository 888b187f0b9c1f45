import assert from "node:assert/strict";
import { runTask } from "@/tests/server/run_task.ts";

Deno.test("grade --deep shows its progress, and says how many more runs a program survived", async () => {
  const solution = "solutions/gcounter/solution.ts";

  const { code, output } = await runTask("grade", ["gcounter", solution, "--deep"]);

  assert.equal(code, 0, output);
  assert.match(output, /Deep check, part 5 of 5/);
  assert.match(output, /also survived \d+,\d{3} more runs/);
});

Deno.test("grade --deep stops at an ordinary failure", async () => {
  const starter = "exercises/gcounter/starter.ts";

  const { code, output } = await runTask("grade", ["gcounter", starter, "--deep"]);

  assert.equal(code, 1, output);
  assert.doesNotMatch(output, /deep check/i);
});

Deno.test("grade refuses an unknown format, and one that conflicts with --json", async () => {
  for (const flags of [["--format=xml"], ["--json", "--format=gradescope"]]) {
    const starter = "exercises/gcounter/starter.ts";

    const { code, output } = await runTask("grade", ["gcounter", starter, ...flags]);

    assert.equal(code, 64);
    assert.match(output, /^(?:There is no format "xml"|--json conflicts with)/);
  }
});

Deno.test("grade stops once the points are settled, unless it is to judge all checks", async () => {
  const args = ["gcounter", "exercises/gcounter/starter.ts", "--json"];
  const summarize = async (...flags: string[]) => {
    const { score, checks } = JSON.parse((await runTask("grade", [...args, ...flags])).output);
    return [score, checks.some(({ verdict }: { verdict: string }) => verdict === "not run")];
  };

  assert.deepEqual([await summarize(), await summarize("--all-checks")], [[0, true], [0, false]]);
});
