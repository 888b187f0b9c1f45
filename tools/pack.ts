import { locateImage } from "@/languages/images.ts";
import { getLanguage, LANGUAGES } from "@/languages/languages.ts";
import { locateScores } from "@/server/submissions/grader_score/score.ts";
import { ROOT } from "@/lib/root.ts";
import { buildChildBundle } from "@/sandbox/child_bundle.ts";
import { VERSION } from "@/server/site/version.ts";
import { stopBundler } from "./build/bundle.ts";
import { bundleCommands } from "./pack/bundle_commands.ts";
import { bundleEngine } from "./pack/bundle_engine.ts";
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

/** Files that the commands read, in addition to the child process's bundle and the images. */
const PROGRAM_FILES = [
  "_fresh/commands",
  "_fresh/content",
  "_fresh/images",
  "_fresh/islands",
  "_fresh/language",
  "_fresh/learn",
  "_fresh/manifest.json",
  "_fresh/mistakes",
  "_fresh/offline",
  "_fresh/questions",
  "_fresh/styles",
  "_fresh/workers",
  "deno.json",
  "deno.lock",
  "engine",
  "exercises",
  "graders",
  ...LANGUAGES.map(locateScores),
  "languages",
  "lib",
  "routes",
  "sandbox",
  "solutions",
  "static",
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
  const paths = [...PROGRAM_FILES, ...await listGraderFiles()];
  for (const path of paths) await copyToPackage(path, packageFolder);
  if (folder !== undefined) return;
  for (const path of SOURCE_FILES) await copyToPackage(path, packageFolder);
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

/** Lists the child process's bundle and the images, whose names contain a hash. */
async function listGraderFiles(): Promise<string[]> {
  const images = LANGUAGES.map(({ name }) => getLanguage(name))
    .filter(({ imagePackages }) => imagePackages !== undefined)
    .map((language) => locateImage(ROOT, language));
  const paths = await Promise.all([buildChildBundle(ROOT), ...images]);
  return paths.map((path) => path.slice(ROOT.length + 1));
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

async function copyToPackage(path: string, target: string): Promise<void> {
  const source = `${ROOT}/${path}`;
  await Deno.mkdir(`${target}/${path}`.replace(/\/[^/]+$/, ""), { recursive: true });
  if ((await Deno.stat(source)).isFile) return await Deno.copyFile(source, `${target}/${path}`);
  for await (const { name } of Deno.readDir(source)) {
    if (!/_test\.tsx?$|\.cache$/.test(name)) await copyToPackage(`${path}/${name}`, target);
  }
}

await runCommand({
  help: HELP,
  options: { to: { type: "string" } },
  run: ({ to }) => pack(to),
});
