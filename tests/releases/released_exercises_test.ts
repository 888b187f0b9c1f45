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

for (const release of allReleases) {
  Deno.test(`each exercise of ${release.version} passes its solution, and fails a wrong program`, async () => {
    const output = await runScript(release, ["tests/releases/grade_exercises.ts"]);

    const expected = { solution: { verdict: "passed", score: 100 }, wrongProgram: "failed" };
    assert.deepEqual(JSON.parse(output), release.slugs.map((slug) => ({ slug, ...expected })));
  });
}
