import assert from "node:assert/strict";
import { listFiles } from "@/lib/hash_files.ts";
import { allReleases, runDeno, runScript, testEach } from "./all_releases.ts";

Deno.test("the exercises and graders of each release type-check", () =>
  testEach(allReleases, async (release) => {
    const paths = await listFiles(release.folder, ["exercises", "graders"]);
    await runDeno(release, ["check", "--quiet", ...paths.filter((path) => path.endsWith(".ts"))]);
  }));

Deno.test("the exercises of each release pass `truthlab check --quick`", () =>
  testEach(
    allReleases,
    (release) => runScript(release, ["tools/check.ts", "--quick", ...release.slugs]),
  ));

for (const slug of new Set(allReleases.flatMap(({ slugs }) => slugs))) {
  Deno.test(`${slug} of each release gives its solution 100 points, and fails a wrong program`, () =>
    testEach(allReleases.filter(({ slugs }) => slugs.includes(slug)), async (release) => {
      const { version } = release;
      const output = await runScript(release, ["tests/releases/grade_exercise.ts", slug]);

      assert.deepEqual({ version, ...JSON.parse(output) }, {
        version,
        solution: { verdict: "passed", score: 100 },
        wrongProgram: "failed",
      });
    }));
}
