import assert from "node:assert/strict";
import { allReleases, runScript, testEach } from "./all_releases.ts";

/** An exercise of every release that needs little of the sandbox's CPU limit. */
const QUICK_EXERCISE = "gcounter";

Deno.test("the graders of each release can be bundled for the sandbox, and grade there", () =>
  testEach(allReleases, async (release) => {
    const solution = `solutions/${QUICK_EXERCISE}/solution.ts`;
    const output = await runScript(release, ["tools/grade.ts", QUICK_EXERCISE, solution, "--json"]);

    assert.equal(JSON.parse(output).score, 100, release.version);
  }));
