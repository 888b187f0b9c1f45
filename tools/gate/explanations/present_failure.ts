/** Collects what the viewer and the terminal show of a failure when it opens. */
import { h } from "preact";
import { renderToString } from "preact-render-to-string";
import { describeFailure } from "@/explanations/results/describe_failure.ts";
import { describeFirstNaN } from "@/explanations/results/describe_first_nan.ts";
import { describeStall } from "@/explanations/story/describe_stall.ts";
import { formatSentence } from "@/explanations/sentence.ts";
import { describeWait } from "@/engine/counterexamples/kept_steps.ts";
import { replayCounterexample } from "@/engine/counterexamples/replay_request.ts";
import type { Suite } from "@/engine/suite.ts";
import type { CheckResult, Stall } from "@/engine/types.ts";
import type { Guest } from "@/engine/world/guest.ts";
import { chooseRows } from "@/explanations/story/choose_rows.ts";
import { computeClusterState, findCurrentNode } from "@/islands/trace_viewer/cluster_state.ts";
import { collectMessages } from "@/islands/trace_viewer/collect_messages.ts";
import { collectRoleLanes } from "@/islands/trace_viewer/collect_role_lanes.ts";
import { findStartStep } from "@/explanations/story/find_start_step.ts";
import { layOutRows } from "@/islands/trace_viewer/lay_out_rows.ts";
import { selectProgramState } from "@/islands/trace_viewer/select_program_state.ts";
import { type DiagramPlaces, usePlaces } from "@/islands/trace_viewer/use_places.ts";
import type { TestProgram } from "@/tools/check/grade_programs.ts";
import { createPaint } from "@/tools/terminal/paint.ts";
import { formatRun } from "@/tools/terminal/format_run.ts";
import type { Presentation } from "./check_explanation.ts";

/** A wrong program with a check that it has failed. */
export interface FailedProgram {
  readonly suite: Suite;
  readonly program: TestProgram;
  readonly guest: Guest;
  readonly check: CheckResult;
}

/** Size of the diagram beside the editor, in a window of 1280 by 900 pixels. */
const [WIDTH, HEIGHT] = [540, 200];

export function presentFailure({ suite, guest, check }: FailedProgram): Presentation {
  const counterexample = check.counterexample!;
  const { events } = counterexample.trace;
  // The claims are compared with the run's JSON. `find_typescript.ts` checks Python's spelling.
  const stall = describeStall({ ...counterexample, stall: removeTypes(counterexample.stall) });
  const startStep = findStartStep(counterexample);
  const claim = { ...counterexample, schedule: [] };
  const { start } = replayCounterexample({ suite, guest, seed: claim.seed, claim })!;
  const state = computeClusterState(counterexample, startStep, start);
  const { keyRows, describeHidden } = chooseRows(counterexample, check.message);
  const rows = new Set([...keyRows, startStep - 1]);
  const layout = layOutRows(events.length, (row) => rows.has(row), describeHidden);
  let places!: DiagramPlaces;
  renderToString(h(() => {
    const messages = collectMessages(counterexample.trace);
    const lanes = collectRoleLanes(counterexample, start);
    const options = {
      counterexample,
      failureLabel: "fails here",
      messages,
      logs: [],
      lanes,
      layout,
    };
    places = usePlaces({ ...options, nodes: state.nodes }, WIDTH, HEIGHT);
    return null;
  }, {}));
  const current = findCurrentNode(state, events, startStep - 1);
  return {
    message: describeFailure(check),
    firstNaN: formatSentence(describeFirstNaN(counterexample)),
    paragraphs: stall === undefined ? [] : [
      ...stall.summary,
      ...stall.messages,
      ...stall.nodes.map(({ state }) => state),
    ].map(formatSentence),
    startStep,
    state: current?.isRunning
      ? { node: current.id, fields: Object.fromEntries(selectProgramState(current).fields) }
      : undefined,
    rows: layout.rows.map(({ from, to, isFolded, description = "" }) => ({
      firstStep: from + 1,
      lastStep: to,
      isFolded,
      text: isFolded ? description : describeWait(events, from),
    })),
    labeledMessages: places.arrows.filter(({ label, isOptional }) => label?.text && !isOptional)
      .map(({ message }) => message.name),
    terminal: formatRun(counterexample, check.message, { paint: createPaint(false) }),
  };
}

function removeTypes(stall: Stall | undefined): Stall | undefined {
  const text = JSON.stringify(
    stall,
    (key, value) => key === "types" || key === "fieldTypes" ? undefined : value,
  );
  return stall && JSON.parse(text);
}
