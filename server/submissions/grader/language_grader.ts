import { locateImage } from "@/languages/images.ts";
import { DEFAULT_LANGUAGE, getLanguage, type LanguageName } from "@/languages/languages.ts";
import { translateResult } from "@/languages/translate_result.ts";
import type { ChildHooks, ChildOptions, JobOutcome } from "@/sandbox/child.ts";
import { ChildPool } from "@/sandbox/child_pool.ts";
import { DEFAULT_LIMITS, type ProcessLimits, SHORT_CPU_LIMITS } from "@/sandbox/limits.ts";
import type { ChildJob } from "@/sandbox/protocol.ts";
import { addLanguageToHashes, type GraderHashes, readApis } from "./hash_graders.ts";

/**
 * "short" and "long" differ in their limit of CPU time. "background" has the long limit and the
 * lowest priority, and takes none of the processes that were started in advance.
 */
type PoolName = "short" | "long" | "background";

/** The limits of a verdict's child processes, before the language's factor for CPU time. */
export const VERDICT_LIMITS = { short: SHORT_CPU_LIMITS, long: DEFAULT_LIMITS } as const;

const BACKGROUND_NICENESS = 19;

/** Returns which limits apply to the exercises of a unit. */
export function chooseVerdictLength(unit: string | undefined): keyof typeof VERDICT_LIMITS {
  return unit === "Raft" ? "long" : "short";
}

/** The part of a grader that differs by language: limits, image, API files and hashes. */
export interface LanguageGrader {
  readonly name: LanguageName;
  /** Has only the exercises that can be solved in this language. */
  readonly hashes: GraderHashes;
  readonly pools: Readonly<Record<PoolName, ChildPool>>;
  /** Runs a job in a child process. */
  run(pool: PoolName, job: ChildJob, hooks?: ChildHooks): Promise<JobOutcome>;
  /** Returns why this process cannot grade the language, if so. Starts a child process to find out. */
  findFault(): Promise<string | undefined>;
  /** Gives a result of an exercise the names of this language. */
  translate<Result>(slug: string, result: Result): Result;
}

export interface LanguageGraderOptions {
  readonly root: string;
  /** The hashes of the default language. */
  readonly hashes: GraderHashes;
  readonly child: ChildOptions;
  /** Number of child processes started in advance, for the default language. */
  readonly warmCount: number;
}

export async function openLanguageGrader(
  name: LanguageName,
  { root, hashes, child, warmCount }: LanguageGraderOptions,
): Promise<LanguageGrader> {
  const language = getLanguage(name);
  const isDefault = language === DEFAULT_LANGUAGE;
  const apis = await readApis(root, isDefault ? [] : [...hashes.graders.keys()], language);
  const imagePath = language.imagePackages && await locateImage(root, language);
  let image: Uint8Array | undefined;
  // A child process gets its limits when it starts, so each limit needs a pool.
  const openPool = (limits: ProcessLimits, count: number, niceness = child.niceness) => {
    const cpuSeconds = limits.cpuSeconds * language.cpuFactor;
    const options = { ...child, niceness, limits: { ...limits, cpuSeconds } };
    return new ChildPool(options, isDefault ? count : 0);
  };
  const pools = {
    short: openPool(VERDICT_LIMITS.short, warmCount),
    long: openPool(VERDICT_LIMITS.long, Math.min(1, warmCount)),
    background: openPool(VERDICT_LIMITS.long, 0, BACKGROUND_NICENESS),
  };
  const describeMissingImage = (error: unknown): string =>
    `the runtime of ${language.title} cannot be read: run \`deno task build\`. ${error}`;
  return {
    name,
    async findFault() {
      try {
        if (imagePath !== undefined) await Deno.stat(imagePath);
      } catch (error) {
        return describeMissingImage(error);
      }
      return await pools.long.tryStart();
    },
    hashes: isDefault ? hashes : await addLanguageToHashes(hashes, root, language, apis),
    pools,
    async run(pool, job, hooks) {
      if (isDefault) return await pools[pool].run(job, hooks);
      const api = apis.get(job.slug);
      if (api === undefined) {
        const reason = `This exercise cannot be solved in ${language.title}. ` +
          `Write it in ${DEFAULT_LANGUAGE.title}.`;
        return { kind: "not gradable", nonce: job.nonce, reason };
      }
      try {
        image ??= imagePath === undefined ? undefined : await Deno.readFile(imagePath);
      } catch (error) {
        return { kind: "not started", reason: describeMissingImage(error) };
      }
      return await pools[pool].run({ ...job, language: name, api, image }, hooks);
    },
    translate: (slug, result) => translateResult(result, language, apis.get(slug) ?? ""),
  };
}
