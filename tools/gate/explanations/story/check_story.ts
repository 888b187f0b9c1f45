/** Compares the text of a story with the raw run. It uses none of the code that tells stories. */
import type { Counterexample, Trace, TraceEvent } from "@/engine/types.ts";
import { type Claim, claim, listFalseClaims } from "../claims/claim.ts";
import type { RawRun } from "../raw_run.ts";
import { checkStep } from "./check_step.ts";
import { BACKGROUND, checkEndRow, checkFold } from "./check_tallies.ts";
import { isFault } from "./step_claims.ts";

/** Maximum number of complaints about one story. A wrong word repeats in many rows. */
const COMPLAINTS_MAX = 3;

export type RowText =
  & { readonly text: string; readonly timeMs: number }
  & (
    | { readonly kind: "step"; readonly step: number }
    | { readonly kind: "fold"; readonly firstStep: number; readonly lastStep: number }
    | { readonly kind: "end" }
  );

/** A story as plain text, with its code in backticks. */
export interface StoryText {
  readonly cast: string;
  readonly rows: readonly RowText[];
  /** All steps, as a reader sees them after unfolding. */
  readonly steps: readonly RowText[];
}

const CAST_CLAIMS: readonly Claim<RawRun>[] = [
  claim(
    "{nodes} runs? your code",
    ({ nodes }, run) => nodes.every((node) => run.ownNodes.has(node)),
  ),
  claim(
    "The test plays {nodes}",
    ({ nodes }, run) =>
      nodes.every((node) => run.world.nodes.includes(node) && !run.ownNodes.has(node)),
  ),
  claim(
    "monitor watches {nodes}",
    ({ nodes }, run) => nodes.every((node) => run.world.nodes.includes(node)),
  ),
  claim(
    "Nothing crashes or gets lost",
    (_, run) => !run.events.some(isFault),
  ),
];

/**
 * Returns the first parts of a story that disagree with the run.
 *
 * @param trace says how many steps the story has, and has the calls of a program that is a library.
 */
export function checkStory({ cast, rows, steps }: StoryText, run: RawRun, trace: Trace): string[] {
  const covered = rows.flatMap(listSteps);
  const expected = trace.events.filter((event) =>
    covered.includes(event.step) || !isIdle(event, run)
  );
  const isComplete = String(covered) === String(expected.map(({ step }) => step));
  const complaints = new Set([
    ...listFalseClaims(CAST_CLAIMS, cast, run),
    ...isComplete ? [] : ["the rows do not have each step once"],
    ...checkRows([...rows, ...steps], run, trace),
  ]);
  return [...complaints].slice(0, COMPLAINTS_MAX);
}

/** Returns what the rows of an opening say wrongly, or leave out. */
export function checkGist(
  rows: readonly RowText[],
  run: RawRun,
  failure: Counterexample,
): string[] {
  const faults = run.events.slice(0, failure.culprit).filter(isFault).map(({ step }) => step);
  const hasFault = faults.length === 0 ||
    rows.flatMap(listSteps).some((step) => faults.includes(step));
  // A crash shares its row with the restart.
  const sentences = rows.flatMap((row) => {
    const [text, restart] = row.text.split(/\. (?:It|Later, it) (?=restarts|begins to restart)/);
    if (row.kind !== "step" || restart === undefined) return row;
    const { node } = run.events[row.step - 1];
    const { step, timeMs } = run.events.slice(row.step).find((event) => event.node === node)!;
    return [{ ...row, text }, { ...row, step, timeMs, text: `${node} ${restart}` }];
  });
  return [...hasFault ? [] : ["no row has a fault"], ...checkRows(sentences, run, failure.trace)];
}

function checkRows(rows: readonly RowText[], run: RawRun, trace: Trace): string[] {
  return rows.flatMap((row) =>
    checkRow(row, run, trace).map((part) =>
      `"${part}" in row ${listSteps(row)[0] ?? "end"}, "${row.text}"`
    )
  );
}

/** Returns whether a step is a `settle` that ends no fault. It needs no row. */
function isIdle({ kind, step }: TraceEvent, { events }: RawRun): boolean {
  if (kind !== "settle") return false;
  const last = events.slice(0, step - 1).findLast((each) =>
    each.kind === "settle" || isFault(each)
  );
  return last === undefined || last.kind === "settle";
}

function checkRow(row: RowText, run: RawRun, trace: Trace): string[] {
  const events = listSteps(row).map((step) => run.events[step - 1]);
  if (row.timeMs !== (events.at(-1)?.timeMs ?? run.world.nowMs)) return [`${row.timeMs} ms`];
  if (row.kind === "end") return checkEndRow(row.text, run);
  const hasCalls = ({ step }: TraceEvent) => trace.events[step - 1].calls?.length;
  if (row.text.includes("unseen by") && events.some(hasCalls)) return ["unseen"];
  if (events.length > 1 || BACKGROUND.test(row.text)) {
    return checkFold(row.text, { events, run, lastStep: trace.events.length });
  }
  const { calls, checkCalls } = trace.events[events[0].step - 1];
  return checkStep(row.text, { ...events[0], calls, checkCalls, run });
}

function listSteps(row: RowText): number[] {
  if (row.kind === "end") return [];
  if (row.kind === "step") return [row.step];
  return Array.from(
    { length: row.lastStep - row.firstStep + 1 },
    (_, index) => row.firstStep + index,
  );
}
