/** Tries a host's own exercises before a build, so that a broken one cannot stop the whole site. */
import { existsSync } from "node:fs";
import { hashFiles, listFolder, sha256 } from "@/files/hash_files.ts";
import { LEFT_OUT_FILE } from "@/files/left_out_exercises.ts";
import { BUNDLED_FOLDERS } from "@/sandbox/child_bundle.ts";
import { isOwnOrReplaced } from "@/server/exercises/exercises.ts";
import { hashContent } from "../install/cache.mjs";
import { addDependencies, listExerciseFiles } from "../install/find_exercises.mjs";
import { listPermissions } from "../permissions.ts";
import { writeJson } from "./write_json.ts";

/** Has a file for each version of an exercise that works. Broken ones are always tried again. */
const PASSED_FOLDER = "_fresh/tried";
/** A trial takes seconds, unless the exercise loops while it is imported. */
const TRIAL_MINUTES_MAX = 3;

/** Records which exercises are broken, for everything that lists exercises. */
export async function leaveOutBrokenExercises(root: string): Promise<void> {
  await writeJson(`${root}/${LEFT_OUT_FILE}`, await findBrokenExercises(root));
}

/** Returns the slugs of the broken exercises, each with its problem. */
async function findBrokenExercises(root: string): Promise<[string, string][]> {
  const broken: [string, string][] = [];
  for (const [slug, hash] of await hashExercisesToTry(root)) {
    if (existsSync(`${root}/${PASSED_FOLDER}/${hash}`)) continue;
    const problem = await tryExercise(slug);
    if (problem === undefined) await writeJson(`${root}/${PASSED_FOLDER}/${hash}`, slug);
    else broken.push([slug, problem]);
  }
  return broken;
}

/** Returns a hash for each exercise that loads a host's code. It covers all that the trial loads. */
export async function hashExercisesToTry(root: string): Promise<Map<string, string>> {
  const slugs = ["exercises", "graders"].flatMap((folder) => listFolder(`${root}/${folder}`))
    .filter(({ isDirectory }) => isDirectory).map(({ name }) => name).sort();
  const isOwn = (slug: string): boolean => isOwnOrReplaced(root, slug);
  const hashes = new Map<string, string>();
  if (!slugs.some(isOwn)) return hashes;
  const folders = [...BUNDLED_FOLDERS.filter((name) => name !== "exercises"), "tools/build"];
  const programHash = await hashFiles(root, folders) + hashContent(root, ["deno.json"]);
  const exercises = new Map(slugs.map((slug) => [slug, root]));
  for (const slug of exercises.keys()) {
    // A built-in exercise may import one that the host has replaced.
    const needed = addDependencies(exercises, [slug]);
    if (!needed.some(isOwn)) continue;
    const paths = needed.flatMap((each) => listExerciseFiles(root, each));
    hashes.set(slug, await sha256(slug + programHash + hashContent(root, paths)));
  }
  return hashes;
}

/** Uses another process, since an exercise can exit or hang. Returns the problem, if there is one. */
async function tryExercise(slug: string): Promise<string | undefined> {
  // Without that file, the trial also sees the exercises that the last build left out.
  const flags = [...await listPermissions("build"), `--deny-read=${LEFT_OUT_FILE}`];
  const signal = AbortSignal.timeout(TRIAL_MINUTES_MAX * 60_000);
  const { code, stdout, stderr } = await new Deno.Command(Deno.execPath(), {
    args: ["run", ...flags, "tools/build/try_exercise.ts", slug],
    env: { NO_COLOR: "1" },
    stdin: "null",
    signal,
  }).output();
  const [output, errors] = [stdout, stderr].map((bytes) => new TextDecoder().decode(bytes).trim());
  if (signal.aborted) return `It does not load within ${TRIAL_MINUTES_MAX} minutes`;
  if (code === 0 && output.endsWith("It works")) return undefined;
  return errors || "It ends the process that loads it";
}
