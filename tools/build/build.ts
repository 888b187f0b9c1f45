/**
 * Builds the files for the browser into `_fresh/`.
 *
 * Each step lists its sources. A step is skipped if the hash of its sources is the same as in its
 * last run.
 */
import { existsSync } from "node:fs";
import { hashFiles, sha256 } from "@/files/hash_files.ts";
import { readLeftOutExercises } from "@/files/left_out_exercises.ts";
import { BUNDLED_FOLDERS, writeChildBundle } from "@/sandbox/child_bundle.ts";
import type { BuildManifest, BuiltFile, OfflineList } from "@/server/assets/build_manifest.ts";
import { removeUnusedBuilds } from "@/server/assets/remove_unused_builds.ts";
import { BuildActivity } from "./build_activity.ts";
import { buildImages } from "./build_images.ts";
import { bundleContentsScript } from "./bundle_contents_script.ts";
import { bundleIslands } from "./bundle_islands.ts";
import { bundleTypeChecker } from "./bundle_type_checker.ts";
import { bundleLearnCommand } from "./bundle_learn_command.ts";
import { bundleQuestions } from "./bundle_questions.ts";
import { bundleRosterReader } from "./bundle_roster_reader.ts";
import { bundleServiceWorker } from "./bundle_service_worker.ts";
import { bundleSite } from "./bundle_site.ts";
import { bundleWorkers } from "./bundle_workers.ts";
import { collectLicenses } from "./collect_licenses.ts";
import { compileContent } from "./compile_content.ts";
import { compileMistakes } from "./compile_mistakes.ts";
import { compressImages } from "./compress_images.ts";
import { leaveOutBrokenExercises } from "./leave_out_broken_exercises.ts";
import { gradeExample } from "./grade_example.ts";
import { listPrivateSlugs } from "./list_private_slugs.ts";
import { listStaticFiles } from "./list_static_files.ts";
import { writeJson } from "./write_json.ts";
import { writeStyles } from "./write_styles.ts";

/** Entries that a build step adds to `_fresh/manifest.json`, the server's list of built files. */
export interface BuildStepResult {
  readonly files?: Record<string, BuiltFile>;
  readonly islands?: Record<string, string>;
  readonly clientEntry?: string;
  readonly offline?: OfflineList;
}

/** A part of the build that runs if one of its sources has changed. */
export interface BuildStep {
  readonly name: string;
  /** Paths of folders and files, from the project's root. */
  readonly sources: readonly string[];
  /** Returns further input that the output depends on, in addition to `sources`. */
  readonly salt?: (root: string) => Promise<string>;
  /** Runs in the project's root and writes only below `_fresh/<name>`. */
  run(root: string): Promise<BuildStepResult>;
}

/** The steps that need no result of another one. */
const BUILD_STEPS: BuildStep[] = [
  bundleIslands,
  bundleContentsScript,
  bundleTypeChecker,
  bundleWorkers,
  writeStyles,
  listStaticFiles,
  compileContent,
  compileMistakes,
  gradeExample,
  bundleLearnCommand,
  bundleQuestions,
  collectLicenses,
];

/** Folders with the source of the grader's child processes. */
const CHILD_BUNDLE_SOURCES = [...BUNDLED_FOLDERS, "graders"];

/** Hashes of source folders and files, by path. */
export type SourceHashes = Map<string, Promise<string>>;

/**
 * Updates `_fresh/`. Returns the names of the steps that ran. Call `stopBundler` afterwards.
 *
 * @param knownHashes for `deno task dev`: hashes from its earlier build, except those of changed
 * sources. The build adds the missing ones. That task runs the server from source, and gets no bundle.
 */
export async function build(
  root: string,
  knownHashes?: SourceHashes,
): Promise<string[]> {
  using _lock = await lockBuilds(root);
  await leaveOutBrokenExercises(root);
  const activity = new BuildActivity(knownHashes === undefined);
  try {
    return await buildLocked(root, knownHashes, activity);
  } finally {
    await activity.graderBuilt;
  }
}

/** Waits for a running build. After that, this process usually finds everything up to date. */
export async function lockBuilds(root: string): Promise<Disposable> {
  const path = `${root}/_fresh/.lock`;
  // A checkout that is up to date may be read-only.
  const isNew = !existsSync(path);
  if (isNew) await Deno.mkdir(`${root}/_fresh`, { recursive: true });
  const lock = await Deno.open(path, { write: true, create: true })
    .catch((error) => isNew ? Promise.reject(error) : Deno.open(path));
  await lock.lock(true);
  return lock;
}

async function buildLocked(
  root: string,
  earlierHashes: SourceHashes | undefined,
  activity: BuildActivity,
): Promise<string[]> {
  const knownHashes: SourceHashes = earlierHashes ?? new Map();
  const isChildBundleCurrent = CHILD_BUNDLE_SOURCES.every((folder) => knownHashes.has(folder));
  // Each step also depends on the versions of its tools.
  const versions = await Deno.readTextFile(`${root}/deno.json`);
  const leftOutSlugs = [...readLeftOutExercises(root).keys()];
  const hashStep = async ({ sources, salt }: Pick<BuildStep, "sources" | "salt">) => {
    const paths = ["files", "tools/build", ...sources];
    for (const path of paths) {
      if (!knownHashes.has(path)) knownHashes.set(path, hashSource(root, path));
    }
    const inputs = await Promise.all([salt?.(root), ...paths.map((path) => knownHashes.get(path))]);
    return await sha256([versions, ...leftOutSlugs, ...inputs].join("\n"));
  };
  const runStep = async (step: BuildStep) =>
    await runIfChanged(step, { root, hash: await hashStep(step), activity });
  const finishedSteps = await waitForAll(BUILD_STEPS.map(runStep));
  await activity.graderBuilt;
  await buildImages(root);
  finishedSteps.push(await runStep(compressImages));
  const buildId = (await sha256(finishedSteps.map(({ hash }) => hash).join())).slice(0, 12);
  const collectFiles = () => Object.assign({}, ...finishedSteps.map(({ result }) => result.files));
  finishedSteps.push(await runStep(bundleServiceWorker({ buildId, files: collectFiles() })));
  if (!isChildBundleCurrent) {
    await writeChildBundle(root);
    await hashStep({ sources: CHILD_BUNDLE_SOURCES });
  }
  const results = finishedSteps.map(({ result }) => result);
  const manifest: BuildManifest = {
    buildId,
    clientEntry: results.find(({ clientEntry }) => clientEntry !== undefined)!.clientEntry!,
    islands: Object.assign({}, ...results.map(({ islands }) => islands)),
    files: collectFiles(),
    offline: results.find(({ offline }) => offline !== undefined)!.offline!,
    privateSlugs: await listPrivateSlugs(root),
  };
  await writeJson(`${root}/_fresh/manifest.json`, manifest);
  // No browser loads it, so it must not change the build's id.
  finishedSteps.push(await runStep(bundleRosterReader));
  if (earlierHashes === undefined) {
    const siteStep = await runStep(bundleSite);
    finishedSteps.push(siteStep);
    if (siteStep.hasRun) await removeOldChildBundles(root);
  }
  return finishedSteps.flatMap(({ name, hasRun }) => hasRun ? [name] : []);
}

async function removeOldChildBundles(root: string): Promise<void> {
  // After a step back to older sources, the current bundle is not the newest.
  await Deno.utime(await writeChildBundle(root), new Date(), new Date());
  await removeUnusedBuilds(`${root}/_fresh`, /^child-\w+/);
}

/**
 * Hashes a folder, or a file if the path has an extension. Leaves out stylesheets, which only one
 * step reads.
 */
async function hashSource(root: string, path: string): Promise<string> {
  return path.includes(".")
    ? await sha256(await Deno.readTextFile(`${root}/${path}`))
    : await hashFiles(root, [path], (file) => !file.endsWith(".css"));
}

/** Like `Promise.all`, but waits for the others if one fails: no step may run after the build. */
async function waitForAll<Result>(running: readonly Promise<Result>[]): Promise<Result[]> {
  await Promise.allSettled(running);
  return await Promise.all(running);
}

/** Runs a step if its sources have changed since its last run. */
async function runIfChanged(
  step: BuildStep,
  { root, hash, activity }: { root: string; hash: string; activity: BuildActivity },
): Promise<StoredStepResult & { readonly name: string; readonly hasRun: boolean }> {
  const { name } = step;
  const lastRun = await readStoredStep(root, name);
  if (lastRun?.hash === hash) return { ...lastRun, name, hasRun: false };
  using _running = activity.begin(name);
  // Delete this file first, so that an interrupted build does not look complete.
  await Deno.remove(`${root}/_fresh/${name}.json`).catch(ignoreMissingFile);
  await Deno.remove(`${root}/_fresh/${name}`, { recursive: true }).catch(ignoreMissingFile);
  await Deno.mkdir(`${root}/_fresh/${name}`, { recursive: true });
  const result = await step.run(root);
  await writeJson(`${root}/_fresh/${name}.json`, { hash, result });
  return { hash, result, name, hasRun: true };
}

interface StoredStepResult {
  readonly hash: string;
  readonly result: BuildStepResult;
}

async function readStoredStep(root: string, name: string): Promise<StoredStepResult | undefined> {
  try {
    await Deno.stat(`${root}/_fresh/${name}`);
    return JSON.parse(await Deno.readTextFile(`${root}/_fresh/${name}.json`)) as StoredStepResult;
  } catch {
    // The step has never been completed.
    return undefined;
  }
}

function ignoreMissingFile(error: unknown): void {
  if (!(error instanceof Deno.errors.NotFound)) throw error;
}
