import { formatCount } from "@/lib/format_count.ts";
import { DEEP_SLICE_COUNT, type DeepSlice } from "@/server/submissions/grader/deep_check.ts";
import type { SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";

/** A verdict as `grade` prints it. */
export interface DeepVerdict extends SubmissionVerdict {
  /** Set if the ordinary verdict was "passed", and the deep check ran. */
  readonly deepCheck?: {
    readonly runs: number;
    /** Number of slices that ended without a result. Their runs are not counted. */
    readonly incompleteSlices: number;
  };
}

/** Runs the slices until one breaks the program. Returns its finding, or else the passed verdict. */
export async function checkDeeply(
  passed: SubmissionVerdict,
  checkSlice: (slice: number) => Promise<DeepSlice>,
  printProgress: (line: string) => void,
): Promise<DeepVerdict> {
  const deepCheck = { runs: 0, incompleteSlices: 0 };
  for (let slice = 0; slice < DEEP_SLICE_COUNT; slice++) {
    const soFar = slice === 0
      ? "the ordinary checks passed"
      : `${formatCount(deepCheck.runs, "more run")} so far`;
    printProgress(`Deep check, part ${slice + 1} of ${DEEP_SLICE_COUNT}: ${soFar}`);
    const { runs, finding, isIncomplete } = await checkSlice(slice);
    deepCheck.runs += runs;
    if (isIncomplete) deepCheck.incompleteSlices++;
    if (finding !== undefined) return { ...passed, ...finding, deepCheck };
  }
  return { ...passed, deepCheck };
}

/** Says what the deep check of a verdict did, in a sentence or two. */
export function describeDeepCheck({ verdict, deepCheck }: DeepVerdict): string {
  const { runs = 0, incompleteSlices = 0 } = deepCheck ?? {};
  if (verdict === "failed") {
    return "The program passes the ordinary checks. The deep check found the failure above.";
  }
  const survived = runs === 0
    ? []
    : [`The program also survived ${formatCount(runs, "more run")}.`];
  const incomplete = incompleteSlices === 0 ? [] : [
    `${incompleteSlices} of the deep check's ${DEEP_SLICE_COUNT} parts could not finish, ` +
    "which does not count against the program.",
  ];
  return [...survived, ...incomplete].join(" ") ||
    "This exercise has no random runs, so the deep check adds nothing.";
}
