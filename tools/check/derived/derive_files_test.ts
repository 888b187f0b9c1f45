import assert from "node:assert/strict";
import { serviceSuite } from "@/engine/mod.ts";
import { deriveFiles, updateReadme } from "./derive_files.ts";

function createQueue(answersWithinMs = 2000) {
  return serviceSuite({
    slug: "jobs",
    node: "Queue",
    nodes: { min: 3, max: 5 },
    faults: ["loss"],
    promise: "one copy",
    answersWithinMs,
    commands: { put: { jobName: { stem: "job" }, rank: [1, 2] }, take: {}, list: {} },
    initial: [],
    updates: {
      put: (jobs: string[], { jobName }) => [[...jobs, jobName], "ok"],
      take: (jobs) => [jobs.slice(1), jobs[0]],
    },
    reads: { list: (jobs) => jobs },
  });
}

Deno.test("a service's README follows its description, and keeps the task", () => {
  const first = updateReadme("Costs $1.\r\n", createQueue());
  const second = updateReadme(first, createQueue(3000));

  assert.match(first, /^Costs \$1\.\n[^]*`1` or `2`[^]*2 seconds[^]*checks: one-copy/);
  assert.equal(second, first.replace("2 seconds", "3 seconds"));
});

Deno.test("in an author's own sections, only the table of limits changes", () => {
  const [before, after] = ["Task.\n\n", "Clocks are exact.\n\n## Done means\n\n- Our rule.\n"];
  const table = (readme: string) => readme.match(/## Limits\n\n(?:\|.*\n)+\n/)![0];
  const expected = table(updateReadme("", createQueue()));

  const replaced = updateReadme(`${before}## Limits\n\n| a | b |\n\n${after}`, createQueue());
  const added = updateReadme(before + after, createQueue());

  assert.equal(replaced, before + expected + after);
  assert.equal(added, before + after.replace("## Done", `${expected}## Done`));
});

Deno.test("a section below the written ones is kept, and a blank line follows the table", () => {
  const readme = `${updateReadme("Task.", createQueue())}\n## Reading\n\nA paper.\n`;

  assert.match(updateReadme(readme, createQueue()), /^Task\.\n\n## Reading\n\nA paper\.\n\n<!--/);
  assert.match(updateReadme("## Limits\n\nText.\n", createQueue()), /\|\n\nText\.\n/);
});

Deno.test("an API allows rare answers, stored choices and names that Python reserves", async () => {
  const root = await Deno.makeTempDir();
  await Deno.mkdir(`${root}/exercises/jobs/python`, { recursive: true });
  const suite = serviceSuite({
    ...createQueue().service.description,
    commands: { put: { from: ["red", "green", null] }, last: {} },
    initial: [],
    updates: {
      put: (all: unknown[], { from }) => [[...all, from], all.length < 50 ? "ok" : "full"],
    },
    reads: { last: (all) => all.at(-1) },
  });

  const python = deriveFiles(root, "jobs", suite).get("exercises/jobs/python/api.py")!;

  assert.match(
    python,
    /Answer: "full" \| "ok"\n.*\n {4}from_: str \| None\n[^]*Answer: str \| None/,
  );
});

Deno.test("each language's API has the types of the commands and answers", async () => {
  const root = await Deno.makeTempDir();
  await Deno.mkdir(`${root}/exercises/jobs/python`, { recursive: true });

  const files = deriveFiles(root, "jobs", createQueue());

  const typescript = files.get("exercises/jobs/api.ts")!;
  assert.match(typescript, /op: "put"; readonly jobName: string; readonly rank: number }/);
  assert.match(typescript, /Answer: "ok"\n[^]*Answer = string \| null \| readonly string\[\];/);
  assert.doesNotMatch(typescript, /save\(/);
  const python = files.get("exercises/jobs/python/api.py")!;
  assert.match(python, /op: ClassVar = "put"\n {4}job_name: str\n {4}rank: int\n/);
  assert.match(python, /Answer = str \| None \| list\[str\]\n/);

  await Deno.writeTextFile(`${root}/exercises/jobs/api.ts`, "// Ours");
  assert.ok(!deriveFiles(root, "jobs", createQueue()).has("exercises/jobs/api.ts"));
});
