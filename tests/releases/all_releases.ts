/**
 * Exercises that others wrote for an earlier release must keep working. The project's own exercises
 * of each release stand in for them. To add a release, see docs/contributing/releases.md.
 */
import assert from "node:assert/strict";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import releases from "@/tools/pack/releases.json" with { type: "json" };
import { findEsbuildBinary } from "@/tools/permissions.ts";
import { FRUGAL_V8_FLAGS } from "@/tools/test/run_deno_test.ts";
import { copyWithRelease } from "./copy_with_release.ts";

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

export const allReleases: Release[] = await Promise.all(
  Object.keys(releases).map(async (version) => {
    const folder = `${parent}/${version}`;
    await copyWithRelease(version, folder);
    return { version, folder, slugs: await listExerciseSlugs(folder) };
  }),
);

/** Runs Deno in the copy with a release's exercises. Returns its output, and throws if it fails. */
export async function runDeno(
  { version, folder }: Release,
  args: readonly string[],
): Promise<string> {
  const command = new Deno.Command(Deno.execPath(), { args: [...args], cwd: folder });
  const { success, stdout, stderr } = await command.output();
  const [output, errors] = [stdout, stderr].map((bytes) => new TextDecoder().decode(bytes));
  assert.ok(success, `The exercises of ${version} no longer work:\n${output}${errors}`);
  return output;
}

export function runScript(release: Release, args: readonly string[]): Promise<string> {
  const permissions = [
    "--allow-read",
    "--allow-write=_fresh",
    "--allow-env",
    `--allow-run=${PROGRAMS.join()}`,
  ];
  return runDeno(release, ["run", "--cached-only", FRUGAL_V8_FLAGS, ...permissions, ...args]);
}

/** Tests releases in parallel. Waits for all of them, even if one fails. */
export async function testEach(
  chosen: readonly Release[],
  test: (release: Release) => Promise<unknown>,
) {
  const results = await Promise.allSettled(chosen.map(test));
  for (const result of results) if (result.status === "rejected") throw result.reason;
}
