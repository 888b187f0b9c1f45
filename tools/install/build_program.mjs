/**
 * Builds the program from its source: after an installation from git, and with the exercises in
 * EXERCISES_DIR.
 */
import { spawnSync } from "node:child_process";
import { copyFileSync, cpSync, existsSync, readdirSync, readFileSync } from "node:fs";
import { renameSync, rmSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { cacheDir, hashContent, markAsUsed, stampOf, withLock } from "./cache.mjs";
import { EXERCISE_FOLDERS, listSharedFiles, listSlugs } from "./find_exercises.mjs";
import { createLaunchCommand } from "./launch.mjs";

/**
 * Returns the folder of the built program. Builds it if there is none.
 *
 * @param options `home`: the package. `deno`: the path of Deno. `own`: folder with further exercises.
 *   `acceptsAnyExercises`: any build of this installation will do, so a broken draft is no obstacle.
 */
export function findProgram({ home, deno, own, acceptsAnyExercises = false }) {
  if (acceptsAnyExercises) own = undefined;
  const built = locateBuild({ home, own, acceptsAnyExercises });
  if (!existsSync(built)) withSource({ home, own }, (source) => build({ source, deno }, built));
  return built;
}

/** Returns the folder that `findProgram` would return, which may not exist yet. */
export function locateBuild({ home, own, acceptsAnyExercises = false }) {
  if (own === undefined && existsSync(join(home, "_fresh/commands"))) return home;
  const folder = join(cacheDir(), "built");
  const stamp = stampOf(home);
  const names = acceptsAnyExercises && existsSync(folder) ? readdirSync(folder) : [];
  const name = names.find((name) => name.startsWith(`${stamp}-`) && !name.includes(".")) ??
    `${stamp}-${own === undefined ? 0 : hashContent(own, EXERCISE_FOLDERS)}`;
  markAsUsed(join(folder, name));
  return join(folder, name);
}

function build({ source, deno }, built) {
  // Another process may have built it while this one waited.
  if (existsSync(built)) return;
  console.error("Building the site, which takes about a minute");
  rmSync(`${built}.part`, { recursive: true, force: true });
  pack({ source, deno }, `${built}.part`);
  renameSync(`${built}.part`, built);
  markAsUsed(built);
  const program = join(source, "tools/install/remove_old_builds.ts");
  const flags = ["--no-config", "--no-lock", "--allow-read", "--allow-write"];
  spawnSync(...createLaunchCommand(deno, ["run", ...flags, program, dirname(built)]), {
    stdio: "inherit",
  });
}

/** Runs the task `pack` in the program's source. Ends this process if the task fails. */
function pack({ source, deno }, target) {
  // Without `deno task` in between, the build notices when this process ends.
  const { tasks } = JSON.parse(readFileSync(join(source, "deno.json"), "utf8"));
  const args = [...tasks.pack.command.split(" ").slice(1), "--to", target];
  const PATH = `${dirname(deno)}${delimiter}${process.env.PATH}`;
  const env = { ...process.env, PATH };
  // Standard output belongs to the command that waits for the build.
  const options = { cwd: source, env, stdio: ["ignore", process.stderr, "inherit"] };
  const { status } = spawnSync(...createLaunchCommand(deno, args), options);
  if (status !== 0) process.exit(status ?? 1);
}

/**
 * Updates a copy of the source, adds the exercises in the folder `own`, and calls `use` with the
 * path of the copy.
 */
export function withSource({ home, own }, use) {
  const source = join(cacheDir(), "source");
  withLock(source, () => {
    updateSource({ home, own }, source);
    use(source);
  });
}

function updateSource({ home, own }, source) {
  const stamp = join(source, ".stamp");
  const homeStamp = stampOf(home);
  if (!existsSync(stamp) || readFileSync(stamp, "utf8") !== homeStamp) {
    rmSync(source, { recursive: true, force: true });
    const skipped = ["node_modules", ".git", "_fresh/running"].map((name) => join(home, name));
    const filter = (path) => !skipped.includes(path);
    cpSync(home, source, { recursive: true, filter });
    writeFileSync(stamp, homeStamp);
  }
  // Real processes need our Raft, even if a host's exercise replaces raft-kv.
  cpSync(join(home, "exercises/raft-kv/raft.ts"), join(source, "tools/real/node/raft.ts"));
  for (const parent of EXERCISE_FOLDERS) {
    rmSync(join(source, parent), { recursive: true, force: true });
    cpSync(join(home, parent), join(source, parent), { recursive: true });
    for (const slug of own === undefined ? [] : listSlugs(own)) {
      // A host's exercise replaces all files of the one with the same name.
      rmSync(join(source, parent, slug), { recursive: true, force: true });
      if (!existsSync(join(own, parent, slug))) continue;
      cpSync(join(own, parent, slug), join(source, parent, slug), { recursive: true });
    }
  }
  if (own === undefined) return;
  for (const slug of listSlugs(own).filter((slug) => listSlugs(home).includes(slug))) {
    // See `isPrivateExercise`.
    writeFileSync(join(source, "exercises", slug, "replaces_built_in"), "");
  }
  for (const path of listSharedFiles(own)) {
    copyFileSync(join(own, path), join(source, path));
  }
}
