/** Remembers the results in which `check` found no error, until one of their inputs changes. */
import { exists } from "@/files/exists.ts";
import { sha256 } from "@/files/hash_files.ts";
import type { TestProgram } from "./grade_programs.ts";
import type { GradingInputs } from "./hash_grading_inputs.ts";

export interface KnownResults {
  /** Returns what an earlier check has remembered for an equal job with equal inputs. */
  recall<Result>(job: TestProgram): Result | undefined;
  /** Stores a result at once, so that an interrupted check keeps it. */
  remember(job: TestProgram, result: unknown): void;
}

/** Returns the folder with the results. CI has none, so it checks everything even with a cache. */
export function locateKnownResults(env: Pick<Deno.Env, "get"> = Deno.env): string | undefined {
  const isCi = !["", "0", "false"].includes(env.get("CI") ?? "");
  return isCi ? undefined : env.get("TRUTHLAB_KNOWN_RESULTS") ?? "_fresh/known_results";
}

/**
 * Reads a folder that has one file for each exercise.
 *
 * @param jobs all that these exercises have. The results of other jobs are dropped.
 * @param inputs by slug.
 */
export async function openKnownResults(
  folder: string,
  jobs: readonly TestProgram[],
  inputs: ReadonlyMap<string, GradingInputs>,
): Promise<KnownResults> {
  removeDeletedExercises(folder);
  const keys = new Map<TestProgram, string>();
  const bySlug = new Map<string, Record<string, unknown>>();
  for (const [slug, ownJobs] of Map.groupBy(jobs, ({ slug }) => slug)) {
    const stored = readResults(`${folder}/${slug}.json`);
    const results: Record<string, unknown> = {};
    for (const job of ownJobs) {
      const key = await sha256(inputs.get(slug)!.hash + JSON.stringify(job));
      keys.set(job, key);
      results[key] = stored[key];
    }
    bySlug.set(slug, results);
  }
  return {
    recall: <Result>(job: TestProgram) => bySlug.get(job.slug)![keys.get(job)!] as Result,
    remember(job, result) {
      if (!inputs.get(job.slug)!.isUnchanged()) return;
      const results = bySlug.get(job.slug)!;
      results[keys.get(job)!] = result;
      try {
        Deno.mkdirSync(folder, { recursive: true });
        Deno.writeTextFileSync(`${folder}/${job.slug}.part`, JSON.stringify(results));
        Deno.renameSync(`${folder}/${job.slug}.part`, `${folder}/${job.slug}.json`);
      } catch {
        // The folder is read-only or the disk is full, so the next check repeats this job.
      }
    },
  };
}

function removeDeletedExercises(folder: string): void {
  try {
    for (const { name } of Deno.readDirSync(folder)) {
      const slug = /^(.+)\.(?:json|part)$/.exec(name)?.[1];
      if (slug !== undefined && !exists(`exercises/${slug}`)) Deno.removeSync(`${folder}/${name}`);
    }
  } catch {
    // The folder is missing or read-only.
  }
}

function readResults(path: string): Record<string, unknown> {
  try {
    return { ...JSON.parse(Deno.readTextFileSync(path)) };
  } catch {
    // The file is missing, or two checks wrote it at once.
    return {};
  }
}
