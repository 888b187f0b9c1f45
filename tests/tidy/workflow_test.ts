import assert from "node:assert/strict";
import { parse } from "yaml";

const { on, jobs } = parse(await Deno.readTextFile(".github/workflows/ci.yml"));

Deno.test("the GitHub workflow has a job for each part of .ci/run", async () => {
  const [, parts] = (await Deno.readTextFile(".ci/run")).match(/^parts=\((.+)\)$/m)!;

  assert.deepEqual(
    jobs.run.strategy.matrix.include.map(({ part }: { part: string }) => part),
    parts.split(" "),
  );
});

Deno.test("the GitHub workflow runs everything each night", () => {
  assert.match(on.schedule[0].cron, /^\d+ \d+ \* \* \*$/);
  assert.match(jobs.run.env.ALL, /'schedule'.* && 'all'/);
  assert.match(jobs.run.steps.at(-1).run, /\.ci\/run \$ALL /);
});
