import { locateImage } from "@/languages/images.ts";
import { DEFAULT_LANGUAGE, getLanguage, type LanguageName } from "@/languages/languages.ts";
import { translateResult } from "@/languages/translate_result.ts";
import type { ChildHooks, ChildOptions, JobOutcome } from "@/sandbox/child.ts";
import { ChildPool } from "@/sandbox/child_pool.ts";
import { DEFAULT_LIMITS, type ProcessLimits, SHORT_CPU_LIMITS } from "@/sandbox/limits.ts";
import type { ChildJob } from "@/sandbox/protocol.ts";
import { LOWEST_NICENESS, RUSH_NICENESS } from "@/sandbox/wrap_command.ts";
import { addLanguageToHashes, type GraderHashes, readApis } from "./hash_graders.ts";

/**
 * "replay" has less CPU time than "verdict". "rush" and "background" have a verdict's limits with a
 * lower and the lowest priority, and take none of the processes that were started in advance.
 */
type PoolName = "verdict" | "rush" | "replay" | "background";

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
  readonly backgroundNiceness?: number;
}

export async function openLanguageGrader(
  name: LanguageName,
  { root, hashes, child, warmCount, backgroundNiceness = LOWEST_NICENESS }: LanguageGraderOptions,
): Promise<LanguageGrader> {
  const language = getLanguage(name);
  const isDefault = language === DEFAULT_LANGUAGE;
  const apis = await readApis(root, isDefault ? [] : [...hashes.graders.keys()], language);
  const imagePath = language.imagePackages && await locateImage(root, language);
  let image: Uint8Array | undefined;
  // A child process gets its limits when it starts, so each limit needs a pool.
  const openPool = (limits: ProcessLimits, count: number, niceness = child.niceness) => {
    const [cpuSeconds, wallMs] = [limits.cpuSeconds, limits.wallMs].map((limit) =>
      limit * language.cpuFactor
    );
    const options = { ...child, niceness, limits: { ...limits, cpuSeconds, wallMs } };
    return new ChildPool(options, isDefault ? count : 0);
  };
  const pools = {
    verdict: openPool(DEFAULT_LIMITS, warmCount),
    rush: openPool(DEFAULT_LIMITS, 0, child.niceness && RUSH_NICENESS),
    replay: openPool(SHORT_CPU_LIMITS, Math.min(1, warmCount)),
    background: openPool(DEFAULT_LIMITS, 0, backgroundNiceness),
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
      return await pools.verdict.tryStart();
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
