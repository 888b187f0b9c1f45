/** The rules for the explanation of a failure. They compare what is shown with the raw run. */
import { reproduceFailure } from "@/engine/counterexamples/reproduce_failure.ts";
import type { Suite } from "@/engine/suite.ts";
import type { CheckResult, TraceEvent } from "@/engine/types.ts";
import type { Guest } from "@/engine/world/guest.ts";
import { findFalseClaims, findFalseSentence, readMs, shows, typeOf } from "./check_sentences.ts";
import { type RawRun, recordRawRun } from "./raw_run.ts";

/** A failure as a learner sees it. */
export interface Presentation {
  readonly message: string;
  readonly firstNaN: string;
  /** The description of a stall. */
  readonly paragraphs: readonly string[];
  readonly startStep: number;
  /** The first node in the panel "State", unless it is down. */
  readonly state?: { readonly node: string; readonly fields: object };
  /** The rows of the diagram. `text` describes a fold, or the wait before an event. */
  readonly rows: readonly {
    firstStep: number;
    lastStep: number;
    isFolded: boolean;
    text: string;
  }[];
  /** Names of the messages that have an arrow with a label. */
  readonly labeledMessages: readonly string[];
  readonly terminal: string;
}

export interface ExplainedFailure {
  readonly suite: Suite;
  readonly guest: Guest;
  readonly check: CheckResult;
  readonly shown: Presentation;
  readonly solution: Guest;
  /** The task, with those that it builds on. */
  readonly readme: string;
}

/** Returns, for each rule, how an explanation breaks it. */
export function checkExplanation(failure: ExplainedFailure): Record<string, string[]> {
  const { suite, guest, check, shown, readme } = failure;
  const counterexample = check.counterexample!;
  const run = recordRawRun(suite, guest, counterexample, shown.startStep);
  const text = [shown.message, shown.firstNaN, ...shown.paragraphs].join(" ")
    .replace(/`[^`]*`|"[^"]*"|From step \d+ on/g, "");
  const mentions = [...text.matchAll(/\bsteps? (\d+(?:(?:, | and )\d+\b(?! (?:ms|sec)))*)/gi)];
  const namedSteps = [
    counterexample.culprit,
    ...mentions.flatMap(([, numbers]) => numbers.match(/\d+/g)!.map(Number)),
  ].filter((step) => step > 0);
  return {
    "says something false": [
      ...check.name === "no-exception" ? [] : findFalseClaims(shown.message, run, readme),
      ...shown.paragraphs.flatMap((paragraph) => findFalseSentence(paragraph, run) ?? []),
    ],
    "lets two numbers collide": [shown.message, shown.firstNaN, ...shown.paragraphs]
      .flatMap((paragraph) => paragraph.match(/\S*\d[.!?] \d\S*/g) ?? []),
    "does not draw and label": namedSteps.flatMap((step) => run.events[step - 1]?.effects ?? [])
      .flatMap(({ message }) => message && !shown.labeledMessages.includes(message) ? message : []),
    "folds away": findFoldedSteps(shown, run, namedSteps),
    "is not about the learner's code": findForeignParts(shown, run),
    "has a run that the solution fails": replaySolution(failure),
  };
}

function findFoldedSteps(shown: Presentation, run: RawRun, namedSteps: number[]): string[] {
  const { rows, terminal } = shown;
  const events = run.events.slice(0, rows.at(-1)?.lastStep ?? 0);
  const isShown = (step: number) =>
    rows.some((row) => !row.isFolded && row.firstStep === step) &&
    new RegExp(`^[ ▸]+${step}  `, "m").test(terminal);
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
  const hiddenWaits = rows.filter(({ firstStep, lastStep, text }) => {
    const waitMs = timeOf(lastStep) - timeOf(firstStep - 1);
    const [duration] = /[\d.]+ s\b/.exec(text) ?? [];
    const endsRun = /The run goes on/.test(text);
    return waitMs >= 1_000 && !endsRun && !(duration && Math.abs(readMs(duration) - waitMs) <= 50);
  });
  return [
    ...namedSteps.filter((step) => !isShown(step)).map((step) => `named step ${step}`),
    ...events.filter((event) => isOutage(event) && !isShown(event.step))
      .map(({ kind, step }) => `${kind} at step ${step}`),
    ...disturbed.filter((event) => !hasRow(event)).map(({ kind, step }) =>
      `${kind} at step ${step}`
    ),
    ...hiddenWaits.map(({ firstStep }) => `the wait before step ${firstStep}`),
  ];
}

function findForeignParts(
  { startStep, state, paragraphs, rows }: Presentation,
  run: RawRun,
): string[] {
  const { events, ownNodes, fieldsAtStep, fieldsAtEnd } = run;
  const hasOwnStep = events.slice(0, rows.at(-1)?.lastStep ?? 0)
    .some(({ node }) => ownNodes.has(node!));
  const states = paragraphs.flatMap((paragraph) => [
    ...paragraph.matchAll(/In the end, (?:[A-Z][a-z ]+)?(n\d+)(?: holds `([^`]*)`)?/g),
  ]);
  const realFields = state && state.node === events[startStep - 1]?.node
    ? fieldsAtStep.get(state.node)
    : undefined;
  const start = events[startStep - 1];
  const isNamedLoss = start?.kind === "drop" &&
    new RegExp(`was lost at step ${startStep}\\b`).test(paragraphs.join(" "));
  const actor = isNamedLoss ? start.from : start?.node;
  const nameFields = (fields: unknown) => Object.keys(Object(fields)).sort().join();
  return [
    ...hasOwnStep && !ownNodes.has(actor!) ? [`opens on step ${startStep}`] : [],
    ...realFields && nameFields(realFields) !== nameFields(state!.fields)
      ? [`shows the fields ${nameFields(state!.fields)} for ${nameFields(realFields)}`]
      : [],
    ...states.filter(([, node]) => !fieldsAtEnd.has(node)).map(([, node]) => `describes ${node}`),
    ...states.flatMap(([, node, fields = ""]) =>
      Object.keys(Object(fieldsAtEnd.get(node))).filter((name) => !fields.includes(`${name}: `))
        .map((name) => `omits ${node}'s ${name}`)
    ),
    ...states.filter(([, node, fields = ""]) => !shows(`{${fields}}`, fieldsAtEnd.get(node) ?? {}))
      .map(([, node]) => `gives ${node} other fields`),
  ];
}

function replaySolution({ suite, solution, check }: ExplainedFailure): string[] {
  const claim = check.counterexample!;
  try {
    const { verdict, message } = reproduceFailure(suite, solution, { seed: claim.seed, claim });
    return verdict === "passed" ? [] : [message];
  } catch (error) {
    return [String(error)];
  }
}
