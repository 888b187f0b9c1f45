/** Collects what a learner sees of a failure when it opens. */
import { describeFailure } from "@/explanations/results/describe_failure.ts";
import { describeFirstNaN } from "@/explanations/results/describe_first_nan.ts";
import { formatSentence } from "@/explanations/sentence.ts";
import { replayCounterexample } from "@/engine/counterexamples/replay_request.ts";
import type { Suite } from "@/engine/suite.ts";
import type { CheckResult } from "@/engine/types.ts";
import type { Guest } from "@/engine/world/guest.ts";
import { tellStory } from "@/explanations/story/tell_story.ts";
import { computeClusterState } from "@/islands/trace_viewer/cluster_state.ts";
import { selectProgramState } from "@/islands/trace_viewer/select_program_state.ts";
import type { TestProgram } from "@/tools/check/grade_programs.ts";
import type { Presentation } from "./check_explanation.ts";

/** A wrong program with a check that it has failed. */
export interface FailedProgram {
  readonly suite: Suite;
  readonly program: TestProgram;
  readonly guest: Guest;
  readonly check: CheckResult;
}

export function presentFailure({ suite, guest, check }: FailedProgram): Presentation {
  const counterexample = check.counterexample!;
  const { rows, startStep } = tellStory(counterexample);
  const claim = { ...counterexample, schedule: [] };
  const { start } = replayCounterexample({ suite, guest, seed: claim.seed, claim })!;
  const state = computeClusterState(counterexample, startStep, start);
  const current = state.nodes.find(({ id }) =>
    id === counterexample.trace.events[startStep - 1]?.node
  );
  return {
    message: describeFailure(check),
    firstNaN: formatSentence(describeFirstNaN(counterexample)),
    startStep,
    stepCount: counterexample.trace.events.length,
    shownSteps: rows.flatMap((row) => row.kind === "step" ? row.step : []),
    state: current?.isRunning
      ? { node: current.id, fields: Object.fromEntries(selectProgramState(current).fields) }
      : undefined,
  };
}
