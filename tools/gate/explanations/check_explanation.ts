/** The rules for the explanation of a failure. They compare what is shown with the raw run. */
import type { Suite } from "@/engine/suite.ts";
import type { CheckResult, TraceEvent } from "@/engine/types.ts";
import type { Guest } from "@/engine/world/guest.ts";
import { findFalseClaims, typeOf } from "./check_sentences.ts";
import { type RawRun, recordRawRun } from "./raw_run.ts";
import { checkGist, checkStory, type RowText, type StoryText } from "./story/check_story.ts";

/** A failure as a learner sees it. */
export interface Presentation {
  readonly message: string;
  readonly firstNaN: string;
  readonly story: StoryText;
  /** The shorter story below a board. */
  readonly boardStory: StoryText;
  /** The rows that the run has if it opens a stage. */
  readonly gist: readonly RowText[];
  readonly startStep: number;
  /** The node of that step, unless it is down. */
  readonly state?: { readonly node: string; readonly fields: object };
  readonly stepCount: number;
  /** The steps that have a row of their own. */
  readonly shownSteps: readonly number[];
}

export interface ExplainedFailure {
  readonly suite: Suite;
  readonly guest: Guest;
  readonly check: CheckResult;
  readonly shown: Presentation;
  /** The task, with those that it builds on. */
  readonly readme: string;
}

/** Returns, for each rule, how an explanation breaks it. */
export function checkExplanation(failure: ExplainedFailure): Record<string, string[]> {
  const { suite, guest, check, shown, readme } = failure;
  const counterexample = check.counterexample!;
  const run = recordRawRun(suite, guest, counterexample);
  const text = [shown.message, shown.firstNaN].join(" ")
    .replace(/`[^`]*`|"[^"]*"|From step \d+ on/g, "");
  const mentions = [...text.matchAll(/\bsteps? (\d+(?:(?:, | and )\d+\b(?! (?:ms|sec)))*)/gi)];
  const namedSteps = [
    counterexample.culprit,
    ...mentions.flatMap(([, numbers]) => numbers.match(/\d+/g)!.map(Number)),
  ].filter((step) => step > 0);
  return {
    "says something false": check.name === "no-exception"
      ? []
      : findFalseClaims(shown.message, run, readme),
    "tells a false story": [shown.story, shown.boardStory]
      .flatMap((story) => checkStory(story, run, counterexample.trace)),
    "would open a stage wrongly": checkGist(shown.gist, run, counterexample),
    "lets two numbers collide": [shown.message, shown.firstNaN]
      .flatMap((paragraph) => paragraph.match(/\S*\d[.!?] \d\S*/g) ?? []),
    "folds away": findFoldedSteps(shown, run, namedSteps),
    "is not about the learner's code": findForeignParts(shown, run),
  };
}

function findFoldedSteps(shown: Presentation, run: RawRun, namedSteps: number[]): string[] {
  const events = run.events.slice(0, shown.stepCount);
  const isShown = (step: number) => shown.shownSteps.includes(step);
  const timeOf = (step: number) => run.events[step - 1]?.timeMs ?? 0;
  const lateSteps = new Set(
    run.messages.flatMap(({ step, arrivals }) =>
      arrivals.filter((arrival) => step > 0 && timeOf(arrival) - timeOf(step) >= 1_000)
    ),
  );
  const isOutage = ({ kind, torn }: TraceEvent) =>
    torn || ["crash", "restart", "pause", "cut", "skew"].includes(kind);
  const disturbed = events.filter(({ kind, step }) =>
    kind === "drop" || kind === "duplicate" || lateSteps.has(step)
  );
  // More than three with one type may fold, if others of that type have rows before and after.
  const hasRow = (event: TraceEvent) => {
    const similar = events.filter(({ kind, payload }) =>
      kind === event.kind && typeOf(payload) === typeOf(event.payload)
    ).map(({ step }) => step);
    const shownSteps = similar.filter(isShown);
    return isShown(event.step) ||
      (similar.length > 3 && shownSteps[0] < event.step && shownSteps.at(-1)! > event.step);
  };
  return [
    ...namedSteps.filter((step) => !isShown(step)).map((step) => `named step ${step}`),
    ...events.filter((event) => isOutage(event) && !isShown(event.step))
      .map(({ kind, step }) => `${kind} at step ${step}`),
    ...disturbed.filter((event) => !hasRow(event)).map(({ kind, step }) =>
      `${kind} at step ${step}`
    ),
  ];
}

function findForeignParts({ startStep, stepCount, state }: Presentation, run: RawRun): string[] {
  const { events, ownNodes, fieldsByStep } = run;
  const hasOwnStep = events.slice(0, stepCount).some(({ node }) => ownNodes.has(node!));
  const realFields = state && fieldsByStep.get(startStep)?.after;
  const start = events[startStep - 1];
  const actor = start?.kind === "drop" ? start.from : start?.node;
  const nameFields = (fields: unknown) => Object.keys(Object(fields)).sort().join();
  return [
    ...hasOwnStep && !ownNodes.has(actor!) ? [`opens on step ${startStep}`] : [],
    ...realFields && nameFields(realFields) !== nameFields(state!.fields)
      ? [`shows the fields ${nameFields(state!.fields)} for ${nameFields(realFields)}`]
      : [],
  ];
}
