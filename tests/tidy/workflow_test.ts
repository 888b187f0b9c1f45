import assert from "node:assert/strict";
import { parse } from "yaml";

Deno.test("the GitHub workflow has a job for each part of .ci/run", async () => {
  const [, parts] = (await Deno.readTextFile(".ci/run")).match(/^parts=\((.+)\)$/m)!;
  const { jobs } = parse(await Deno.readTextFile(".github/workflows/ci.yml"));

  assert.deepEqual(
    jobs.run.strategy.matrix.include.map(({ part }: { part: string }) => part),
    parts.split(" "),
  );
});
