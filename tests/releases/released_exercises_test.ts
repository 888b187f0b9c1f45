/**
 * Exercises that others wrote for an earlier release must keep working. The project's own exercises
 * of each release stand in for them. After a release, add it to tools/pack/releases.json and run:
 *
 *     git archive -o tests/releases/VERSION.tar.gz COMMIT exercises graders solutions
 *
 * Then list its exports: see `list_exports.ts`.
 */
import assert from "node:assert/strict";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { listFiles } from "@/lib/hash_files.ts";
import releases from "@/tools/pack/releases.json" with { type: "json" };
import { findEsbuildBinary } from "@/tools/permissions.ts";
import { FRUGAL_V8_FLAGS } from "@/tools/test/run_deno_test.ts";
import { copyWithRelease } from "./copy_with_release.ts";

/** An exercise of every release that needs little of the sandbox's CPU limit. */
const QUICK_EXERCISE = "gcounter";

const PROGRAMS = [
  Deno.execPath(),
  `${Deno.cwd()}/${await findEsbuildBinary()}`,
  "bwrap",
  "prlimit",
];

interface Release {
  readonly version: string;
  readonly folder: string;
  readonly slugs: readonly string[];
}

const parent = await Deno.makeTempDir({ dir: "_fresh", prefix: "releases-" });
addEventListener("unload", () => Deno.removeSync(parent, { recursive: true }));

const allReleases: Release[] = await Promise.all(
  Object.keys(releases).map(async (version) => {
    const folder = `${parent}/${version}`;
    await copyWithRelease(version, folder);
    return { version, folder, slugs: await listExerciseSlugs(folder) };
  }),
);

/** Runs Deno in the copy with a release's exercises. Returns its output, and throws if it fails. */
async function runDeno({ version, folder }: Release, args: readonly string[]): Promise<string> {
  const command = new Deno.Command(Deno.execPath(), { args: [...args], cwd: folder });
  const { success, stdout, stderr } = await command.output();
  const [output, errors] = [stdout, stderr].map((bytes) => new TextDecoder().decode(bytes));
  assert.ok(success, `The exercises of ${version} no longer work:\n${output}${errors}`);
  return output;
}

function runScript(release: Release, args: readonly string[]): Promise<string> {
  const permissions = [
    "--allow-read",
    "--allow-write=_fresh",
    "--allow-env",
    `--allow-run=${PROGRAMS.join()}`,
  ];
  return runDeno(release, ["run", "--cached-only", FRUGAL_V8_FLAGS, ...permissions, ...args]);
}

/** Tests releases in parallel. Waits for all of them, even if one fails. */
async function testEach(chosen: readonly Release[], test: (release: Release) => Promise<unknown>) {
  const results = await Promise.allSettled(chosen.map(test));
  for (const result of results) if (result.status === "rejected") throw result.reason;
}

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

Deno.test("the graders of each release can be bundled for the sandbox, and grade there", () =>
  testEach(allReleases, async (release) => {
    const solution = `solutions/${QUICK_EXERCISE}/solution.ts`;
    const output = await runScript(release, ["tools/grade.ts", QUICK_EXERCISE, solution, "--json"]);

    assert.equal(JSON.parse(output).score, 100, release.version);
  }));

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
