/** Collects what a learner sees of a failure when it opens. */
import { describeFailure } from "@/explanations/results/describe_failure.ts";
import { describeFirstNaN } from "@/explanations/results/describe_first_nan.ts";
import { formatSentence } from "@/explanations/sentence.ts";
import { replayCounterexample } from "@/engine/counterexamples/replay_request.ts";
import type { Suite } from "@/engine/suite.ts";
import type { CheckResult, TraceEvent } from "@/engine/types.ts";
import type { Guest } from "@/engine/world/guest.ts";
import type { Story, StoryRow } from "@/explanations/story/story.ts";
import { tellGist } from "@/explanations/story/tell_gist.ts";
import { tellStory } from "@/explanations/story/tell_story.ts";
import { listProgramHistories } from "@/explanations/state/program_history.ts";
import { getLanguage, locateFiles } from "@/languages/languages.ts";
import { translateResult } from "@/languages/translate_result.ts";
import type { TestProgram } from "@/tools/check/grade_programs.ts";
import type { Presentation } from "./check_explanation.ts";
import type { RowText, StoryText } from "./story/check_story.ts";

/** A wrong program with a check that it has failed. */
export interface FailedProgram {
  readonly suite: Suite;
  readonly program: TestProgram;
  readonly guest: Guest;
  readonly check: CheckResult;
}

export function presentFailure({ suite, guest, check, program }: FailedProgram): Presentation {
  const counterexample = check.counterexample!;
  const language = getLanguage(program.language);
  const api = Deno.readTextFileSync(locateFiles(program.slug, language).api);
  const translated = translateResult(counterexample, language, api);
  const story = tellStory(translated);
  const { rows, startStep } = story;
  const claim = { ...counterexample, schedule: [] };
  const { start } = replayCounterexample({ suite, guest, seed: claim.seed, claim })!;
  const current = listProgramHistories({ ...counterexample, start })
    .map((history) => history[startStep])
    .find((state) => state?.id === counterexample.trace.events[startStep - 1]?.node);
  return {
    message: describeFailure(check),
    firstNaN: formatSentence(describeFirstNaN(counterexample)),
    story: writeOutStory(story, counterexample.trace.events),
    boardStory: writeOutStory(
      tellStory(translated, { hasBoard: true }),
      counterexample.trace.events,
    ),
    gist: tellGist(translated).map(writeOut),
    startStep,
    stepCount: counterexample.trace.events.length,
    shownSteps: rows.flatMap((row) => row.kind === "step" ? row.step : []),
    state: current?.isRunning ? { node: current.id, fields: current.fields } : undefined,
  };
}

function writeOut(row: StoryRow): RowText {
  return { ...row, text: formatSentence(row.sentence) };
}

function writeOutStory({ cast, rows, tellStep }: Story, events: readonly TraceEvent[]): StoryText {
  return {
    cast: formatSentence(cast),
    rows: rows.map(writeOut),
    steps: events.map(({ step }) => writeOut(tellStep(step))),
  };
}
