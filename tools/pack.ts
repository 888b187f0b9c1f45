import { ROOT } from "@/lib/root.ts";
import { VERSION } from "@/server/site/version.ts";
import { stopBundler } from "./build/bundle.ts";
import { bundleCommands } from "./pack/bundle_commands.ts";
import { bundleEngine } from "./pack/bundle_engine.ts";
import { copyProgram } from "./pack/copy_program.ts";
import { formatReleaseNotes } from "./pack/release_notes.ts";
import releases from "./pack/releases.json" with { type: "json" };
import { describeStaleScores } from "./score/find_stale_scores.ts";
import { runCommand } from "./terminal/run_command.ts";

const HELP = `Makes truthlab-VERSION.tgz, a package that npm installs.

  deno task pack [--to FOLDER]

The package contains release notes, from the subjects of the commits since the last version in
tools/pack/releases.json. A release needs a current score of the graders. A version with a
suffix, such as -dev, is no release, and needs none.

  --to FOLDER  write the built program to a new folder instead, without its source. The
               score may be out of date, or lack exercises

Exit code: 0 done, 1 the score of a release is out of date, 64 wrong usage.`;

/** The commands, and the files of a package that are not part of the program. */
const PACKAGE_FILES = [
  "_fresh/commands",
  "tools/commands.json",
  "tools/truthlab.mjs",
  "LICENSE",
  "README.md",
  "package.json",
];

/** Source files. With them, hosts can add exercises and build the site again. */
const SOURCE_FILES = [
  "components",
  "content",
  "docs/engine.md",
  "fresh",
  "islands",
  "main.ts",
  "puzzles",
  "server",
  "tools",
];

async function pack(folder: string | undefined): Promise<number> {
  // Hosts build the site with their own exercises into a folder. Those need no score.
  const isRelease = folder === undefined && !VERSION.includes("-");
  const staleScores = isRelease ? await describeStaleScores(ROOT) : undefined;
  if (staleScores !== undefined) {
    console.error(staleScores);
    return 1;
  }
  await createPackage(folder);
  return 0;
}

async function createPackage(folder: string | undefined): Promise<void> {
  const commands = JSON.parse(await Deno.readTextFile(`${ROOT}/tools/commands.json`));
  const commandPaths = Object.values<[string]>(commands).map(([path]) => path)
    // Leave out the command that only runs in a checkout of the source.
    .filter((path) => path !== "tools/check.ts");
  await bundleCommands(ROOT, [...commandPaths, "tools/permissions.ts"]);
  // Copy the files to a new folder, since _fresh also contains files of earlier builds.
  const packageFolder = folder ?? await Deno.makeTempDir({ prefix: "truthlab-" });
  if (folder === undefined) await bundleEngine(ROOT, packageFolder);
  await stopBundler();
  await copyProgram(packageFolder, [...PACKAGE_FILES, ...folder === undefined ? SOURCE_FILES : []]);
  if (folder !== undefined) return;
  const notes = formatReleaseNotes(VERSION, await listCommitSubjects());
  await Deno.writeTextFile(`${packageFolder}/RELEASE_NOTES.md`, notes);
  const { success, stdout } = await new Deno.Command("npm", {
    args: ["pack", "--ignore-scripts", "--silent", "--pack-destination", ROOT],
    cwd: packageFolder,
    stderr: "inherit",
  }).output();
  await Deno.remove(packageFolder, { recursive: true });
  if (!success) throw new Error("npm did not create a package");
  console.log(new TextDecoder().decode(stdout).trim());
}

/** Returns the subjects of all commits since the last release, oldest first. */
async function listCommitSubjects(): Promise<string[]> {
  const previousCommit =
    Object.entries(releases).filter(([version]) => version !== VERSION).at(-1)![1];
  const { success, stdout } = await new Deno.Command("git", {
    args: ["log", "--reverse", "--no-merges", "--format=%s", `${previousCommit}..HEAD`],
    cwd: ROOT,
    stderr: "null",
  }).output();
  if (!success) {
    // A clone may have only the newest commits.
    console.error(
      `The release notes are empty: git does not know the commits since ${previousCommit}`,
    );
    return [];
  }
  return new TextDecoder().decode(stdout).trim().split("\n");
}

await runCommand({
  help: HELP,
  options: { to: { type: "string" } },
  run: ({ to }) => pack(to),
});
