import { ROOT } from "@/files/root.ts";
import { VERSION } from "@/server/version.ts";
import { stopBundler } from "./build/bundle.ts";
import { LICENSES_PATH } from "./build/collect_licenses.ts";
import { COMMANDS, INSTALLED_COMMANDS, locateSource } from "./commands.mjs";
import HELP from "./help/pack.txt" with { type: "text" };
import { bundleCommands } from "./pack/bundle_commands.ts";
import { bundleEngine } from "./pack/bundle_engine.ts";
import { describeMissingEntry } from "./pack/changelog.ts";
import { copyProgram } from "./pack/copy_program.ts";
import { runNpmPack } from "./pack/run_npm_pack.ts";
import { writeEnginePackage } from "./pack/write_engine_package.ts";
import { describeStaleScores } from "./score/find_stale_scores.ts";
import { runCommand } from "./terminal/run_command.ts";
import { UsageError } from "./terminal/usage_error.ts";

/** The commands, and the files of a package that are not part of the program. */
const PACKAGE_FILES = [
  "_fresh/commands",
  "docs",
  "tools/commands.mjs",
  "tools/new/template",
  "tools/truthlab.mjs",
  "README.md",
  "package.json",
];

/** Source files. With them, hosts can add exercises and build the site again. */
const SOURCE_FILES = [
  "components",
  "content",
  "fresh",
  "islands",
  "main.ts",
  "puzzles",
  "server",
  "tools",
];

/** Files that the manuals link to. */
const LINKED_FILES = ["CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md", "examples"];

async function pack({ engine, to }: { engine?: boolean; to?: string }): Promise<number> {
  if (engine && to !== undefined) throw new UsageError("Use either --engine or --to, not both");
  if (to !== undefined) {
    // Hosts build the site with their own exercises into a folder. Those need no score.
    await writeProgram(to);
    return 0;
  }
  const problems = engine || VERSION.includes("-") ? [] : await findReleaseProblems();
  if (problems.length > 0) {
    console.error(problems.join("\n"));
    return 1;
  }
  await bundleEngine(ROOT, ROOT);
  await createPackage(`truthlab-engine-${VERSION}.tgz`, writeEnginePackage);
  if (engine) return 0;
  // Scripts read this package's name from the last line.
  await createPackage(
    `truthlab-${VERSION}.tgz`,
    (folder) => writeProgram(folder, [...SOURCE_FILES, ...LINKED_FILES, "dist"]),
  );
  return 0;
}

async function findReleaseProblems(): Promise<string[]> {
  const changelog = await Deno.readTextFile(`${ROOT}/CHANGELOG.md`);
  return [describeMissingEntry(changelog, VERSION), await describeStaleScores(ROOT)]
    .filter((problem) => problem !== undefined);
}

async function createPackage(name: string, fill: (folder: string) => Promise<void>): Promise<void> {
  await runNpmPack(`${ROOT}/${name}`, fill);
  console.log(name);
}

/** Writes the built program, and some more paths of the project, to a folder. */
async function writeProgram(folder: string, morePaths: readonly string[] = []): Promise<void> {
  const commandPaths = INSTALLED_COMMANDS
    // The commands for authors run from their source.
    .filter((name) => COMMANDS[name].installed?.authorHelp === undefined).map(locateSource);
  await bundleCommands(ROOT, [...commandPaths, "tools/permissions.ts"]);
  await stopBundler();
  await copyProgram(folder, [...PACKAGE_FILES, ...morePaths]);
  // People and their tools look for it beside LICENSE.
  await Deno.copyFile(`${ROOT}/${LICENSES_PATH}`, `${folder}/THIRD_PARTY_LICENSES.txt`);
}

await runCommand({
  help: HELP,
  options: { engine: { type: "boolean" }, to: { type: "string" } },
  run: pack,
});
