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
 * "short" has less CPU time than "verdict". "rush" and "background" have a verdict's limits with a
 * lower and the lowest priority.
 */
type PoolName = "verdict" | "rush" | "short" | "background";

/** How long a pool that is only needed now and then keeps processes ready after a job began. */
const WARM_MS = 60_000;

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
  /** Number of child processes started in advance. For other languages, only while they are in use. */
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
  // A child process gets its limits and its priority when it starts, so each of them needs a pool.
  const createOptions = (limits: ProcessLimits, changes?: Partial<ChildOptions>): ChildOptions => {
    const [cpuSeconds, wallMs] = [limits.cpuSeconds, limits.wallMs].map((limit) =>
      limit * language.cpuFactor
    );
    return { ...child, ...changes, limits: { ...limits, cpuSeconds, wallMs } };
  };
  const rush = createOptions(DEFAULT_LIMITS, { niceness: child.niceness && RUSH_NICENESS });
  const short = createOptions(SHORT_CPU_LIMITS, { isBrief: imagePath !== undefined });
  const warmMs = isDefault ? undefined : WARM_MS;
  const pools = {
    verdict: new ChildPool(createOptions(DEFAULT_LIMITS), warmCount, warmMs),
    rush: new ChildPool(rush, warmCount, WARM_MS),
    short: new ChildPool(short, Math.min(1, warmCount), warmMs),
    background: new ChildPool(createOptions(DEFAULT_LIMITS, { niceness: backgroundNiceness }), 0),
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
