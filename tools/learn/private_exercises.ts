/** Downloads the exercises that a site shows only to some learners, and keeps them for offline use. */
import { mkdir, readFile, rename, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import process from "node:process";
import { SUBMIT_EXIT_CODES, SubmitError } from "../submit/submit_error.ts";
import { locateCache } from "./locate_cache.ts";
import { ensureSignedIn } from "./sign_in.ts";
import type { PrivateExercise, SiteExercise } from "./site_exercises.ts";
import { fetchJson } from "./site_programs.ts";

/** Returns undefined if the site has no such exercise for this learner. Signs in if necessary. */
export async function loadPrivateExercise(
  server: string,
  slug: string,
): Promise<SiteExercise | undefined> {
  if (!/^[\w-]+$/.test(slug)) return undefined;
  const path = join(dirname(locatePrivateChecks(server, slug)), "exercise.json");
  const copy = await readFile(path, "utf8").catch(() => undefined);
  // On other sites, a mistyped name must not lead to a sign-in.
  if (copy === undefined && !await hasPrivateExercises(server)) return undefined;
  let download: PrivateExercise | undefined;
  try {
    const { site } = await ensureSignedIn(server, `To look for "${slug}" in your classes`);
    download = await fetchJson(site, `/api/exercises/${slug}/learn.json`, "try again later");
  } catch (error) {
    const isOffline = error instanceof SubmitError &&
      error.exitCode === SUBMIT_EXIT_CODES.unavailable;
    if (isOffline && copy !== undefined) return JSON.parse(copy);
    throw error;
  }
  if (download === undefined) return undefined;
  await store(locatePrivateChecks(server, slug), download.checks);
  await store(path, JSON.stringify(download.exercise));
  return download.exercise;
}

/** Returns the path of the program with a private exercise's public checks. */
export function locatePrivateChecks(server: string, slug: string): string {
  return join(locateCache(server), "private", slug, "checks.mjs");
}

async function hasPrivateExercises(server: string): Promise<boolean> {
  try {
    const response = await fetch(`${server}/learn/site.json`);
    return (await response.json()).hasPrivateExercises;
  } catch {
    return false;
  }
}

/** Replaces a file in one step, so that a command in another terminal never reads half of it. */
async function store(path: string, text: string): Promise<void> {
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  await writeFile(`${path}.${process.pid}`, text);
  await rename(`${path}.${process.pid}`, path);
}
