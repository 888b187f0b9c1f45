import { nameNode } from "@/engine/counterexamples/name_node.ts";
import type { Counterexample, TraceEvent } from "@/engine/types.ts";
import { runsProgram } from "@/engine/world/provided_code.ts";
import { joinClauses, joinNames, type Sentence, words } from "../sentence.ts";
import { chooseRows } from "./choose_rows.ts";
import { describeEvent } from "./describe_event.ts";
import { describeFailedEvent } from "./describe_failed_event.ts";
import { findStartStep } from "./find_start_step.ts";
import type { FoldRow, StepRow, Story, StoryOptions, StoryRow } from "./story.ts";

/** Tells a run in plain sentences. */
export function tellStory(run: Counterexample, { message = "" }: StoryOptions = {}): Story {
  const { trace: { events, nodes, provided = {} }, culprit, stall } = run;
  const failureLabel = describeFailedEvent({ counterexample: run });
  const tellStep = (step: number): StepRow => ({
    kind: "step",
    step,
    timeMs: events[step - 1].timeMs,
    sentence: tellEvent(events[step - 1], run),
    ...step === culprit && !stall && { failureLabel },
  });
  const tellFold = (firstStep: number, lastStep: number): FoldRow => ({
    kind: "fold",
    firstStep,
    lastStep,
    timeMs: events[lastStep - 1].timeMs,
    sentence: words`${lastStep - firstStep + 1} more steps`,
  });
  const startStep = findStartStep(run);
  const shown = new Set([...chooseRows(run, message).keyRows.map((row) => row + 1), startStep]);
  const rows: StoryRow[] = [];
  for (const { step } of events) {
    const last = rows.at(-1);
    if (shown.has(step)) rows.push(tellStep(step));
    else if (last?.kind === "fold") rows[rows.length - 1] = tellFold(last.firstStep, step);
    else rows.push(tellFold(step, step));
  }
  if (stall) {
    rows.push({ kind: "end", timeMs: stall.endMs, sentence: ["Time is up"], failureLabel });
  }
  const own = nodes.filter((id) => runsProgram(provided[id]));
  return { cast: words`Your code runs on ${joinNames(own)}.`, rows, startStep, tellStep, tellFold };
}

function tellEvent(event: TraceEvent, { trace }: Counterexample): Sentence {
  const { action, effects } = describeEvent(event, trace);
  const clauses = joinClauses(
    [action, ...effects].map(({ text, data }) => data ? words`${text} ${{ code: data }}` : [text]),
  );
  if (event.node === null) return clauses;
  return words`${{ actor: event.node, text: nameNode(trace, event.node) }} ${clauses}`;
}
