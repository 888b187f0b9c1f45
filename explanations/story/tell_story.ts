import { listExplainedSteps } from "@/engine/counterexamples/kept_steps.ts";
import { listNamedSteps } from "@/engine/counterexamples/split_sentence.ts";
import type { Counterexample } from "@/engine/types.ts";
import { chooseSteps } from "./choose_steps.ts";
import { describeFailedEvent } from "./describe_failed_event.ts";
import { findEmphasis } from "./find_emphasis.ts";
import { findStartStep } from "./find_start_step.ts";
import { IndexedRun } from "./indexed_run.ts";
import type { EndRow, FoldRow, StepRow, Story, StoryOptions } from "./story.ts";
import { tellCast } from "./tell_cast.ts";
import { tellEnding } from "./tell_ending.ts";
import { tellEvent } from "./tell_event.ts";
import { tellFoldedEvents } from "./tell_fold.ts";

/** Tells a run in plain sentences. */
export function tellStory(counterexample: Counterexample, options: StoryOptions = {}): Story {
  const { message = "", rowsMax = Infinity, isOthers = false } = options;
  const { trace: { events }, culprit, stall, sentence } = counterexample;
  const run = new IndexedRun(counterexample, options.isRedacted);
  const startStep = findStartStep(counterexample);
  const endRows = listEndRows(run);
  // A stall also lists the steps in which its nodes could have acted. Those may fold.
  const namedSteps = sentence ? listNamedSteps(sentence) : counterexample.namedSteps;
  const required = new Set(
    [
      startStep,
      ...options.answerSteps ?? [],
      ...listExplainedSteps({ ...counterexample, namedSteps }, message),
    ].filter((step) => events[step - 1]),
  );
  const shown = chooseSteps(run, { required, message, rowsMax: rowsMax - endRows.length });
  const emphasis = { ...findEmphasis(run, required, startStep), shown };
  const tellStep = (step: number): StepRow => ({
    kind: "step",
    step,
    timeMs: events[step - 1].timeMs,
    sentence: tellEvent(events[step - 1], run, emphasis),
    ...step === culprit && !stall && { failureLabel: describeFailedEvent({ counterexample }) },
  });
  const tellFold = (firstStep: number, lastStep: number): FoldRow => ({
    kind: "fold",
    firstStep,
    lastStep,
    timeMs: events[lastStep - 1].timeMs,
    sentence: firstStep === lastStep
      ? tellStep(firstStep).sentence
      : tellFoldedEvents(events.slice(firstStep - 1, lastStep), run),
  });
  const firstSteps = events.map((_, index) => index + 1)
    .filter((step) => step === 1 || shown.has(step) || shown.has(step - 1));
  const rows = firstSteps.map((step, index) =>
    shown.has(step)
      ? tellStep(step)
      : tellFold(step, (firstSteps[index + 1] ?? events.length + 1) - 1)
  );
  return {
    cast: tellCast(run, isOthers),
    rows: [...rows, ...endRows],
    startStep,
    namedSteps: required,
    tellStep,
    tellFold,
  };
}

function listEndRows(run: IndexedRun): EndRow[] {
  const { stall, label = "fails here" } = run.counterexample;
  if (stall === undefined) return [];
  return tellEnding(stall, run).map((sentence, index, { length }) => ({
    kind: "end",
    sentence,
    timeMs: stall.endMs,
    ...index === length - 1 && { failureLabel: label },
  }));
}
