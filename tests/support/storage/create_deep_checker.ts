import type { Database } from "@/server/db/schema.ts";
import { DeepCheckWorker } from "@/server/submissions/deep_checks/deep_check_worker.ts";
import { type DeepSlice, toDeepSlice } from "@/server/submissions/grader/deep_check.ts";
import { GradingAbortedError } from "@/server/submissions/grader/grader.ts";
import type { SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";

export const RUNS_PER_SLICE = 1_000;
export const FINDING_SCORE = 40;

export interface DeepCheckerOptions {
  readonly slug: string;
  /** Default: the grader of the fake site. */
  readonly graderHash?: string;
  /** True for a grader that no longer breaks any program. */
  readonly isLenient?: boolean;
  readonly isReplaying?: boolean;
}

/**
 * Creates a worker whose grader goes by the first word of a program: "wrong" fails the check "order"
 * in its second slice, "endless" runs out, "died" and "abandoned" throw, and all others survive.
 */
export function createDeepChecker(db: Database, options: DeepCheckerOptions) {
  const { slug, graderHash = "grader 2", isLenient, isReplaying = false } = options;
  const version = { slug, graderHash, engineHash: "engine 2" };
  const hashes = { submission: "", grader: graderHash, engine: version.engineHash };
  const calls: string[] = [];
  const checkSlice = (source: string, slice: number): DeepSlice => {
    calls.push(`${source} ${slice}`);
    const [word] = source.split(" ");
    if (word === "died" || word === "abandoned") throw new GradingAbortedError(word, "");
    const isBroken = word === "wrong" && slice === 1 && !isLenient;
    const verdict = isBroken ? "failed" : word === "endless" ? "ran out" : "passed";
    return toDeepSlice(createVerdict({ slug, verdict, hashes }));
  };
  const worker = new DeepCheckWorker({
    db,
    versions: [version],
    isReplaying: () => isReplaying,
    log: () => {},
    grader: {
      slugs: [slug],
      hashesOf: () => ({ engine: hashes.engine, graders: new Map([[slug, graderHash]]) }),
      checkSlice: (_, source, { slice }) => Promise.try(checkSlice, source, slice),
    },
  });
  /** Takes some steps. The default is enough for a few programs. */
  const work = async (steps = 40, nowMs = 0) => {
    for (let step = 0; step < steps; step++) await worker.checkNext(nowMs);
  };
  return { calls, work, version };
}

function createVerdict(
  fields: Pick<SubmissionVerdict, "slug" | "verdict" | "hashes">,
): SubmissionVerdict {
  const passed = { verdict: "passed", message: "", counterexample: null, coverage: "" } as const;
  const failed = { ...passed, verdict: "failed", message: "It lost order." } as const;
  return {
    ...fields,
    ...{ version: 1, reason: "", score: FINDING_SCORE, seeds: [1] },
    checks: [
      { name: "count", promise: "It keeps count.", ...passed },
      { name: "order", promise: "It keeps order.", ...failed },
    ],
    stats: { schedules: RUNS_PER_SLICE, events: 0, states: 0, milliseconds: 0 },
  };
}
