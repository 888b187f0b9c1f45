import { useState } from "preact/hooks";
import { addRun, viewStages } from "@/explanations/stages/stage_progress.ts";
import type { LanguageName } from "@/languages/languages.ts";
import type { ExerciseWork } from "@/lib/workspace/exercise_work.ts";
import type { Staging } from "../run/protocol.ts";
import { writeStageProgress } from "./stored_stages.ts";
import type { WorkMemory } from "./use_latest_work.ts";

export type LearnerStages = ReturnType<typeof useStages>;

/** @param exercise with the attempts in this language, newest first. */
export function useStages(
  { slug, stages, attempts }: Pick<ExerciseWork, "slug" | "stages" | "attempts">,
  language: LanguageName,
  { read, readProgress, change }: WorkMemory,
) {
  const [focusRequests, setFocusRequests] = useState(0);
  const { run, chosenStage, showsWhole, status } = read();
  const stored = readProgress();
  const { progress, chosen, current, headline } = viewStages(stages, stored, {
    run,
    chosenStage,
    showsRun: status?.kind === "ran",
    passes: attempts.map(({ standing }) => standing === "passed").reverse(),
  });
  const show = (stage: number | "whole"): void =>
    change(stage === "whole" ? { showsWhole: true } : { showsWhole: false, chosenStage: stage });
  const store = (passedCount: number, isUntouched: boolean): void => {
    writeStageProgress(slug, language, addRun(readProgress(), passedCount, isUntouched));
    change({ run: { passedCount, isUntouched, current, attemptCount: attempts.length } });
  };
  return {
    progress,
    shown: showsWhole ? "whole" as const : chosen,
    headline,
    /** For the next Run. Undefined for an exercise without stages. */
    request: stages.length === 0 ? undefined : { stages, current } satisfies Staging,
    show,
    /** Counts the calls of `open`. */
    focusRequests,
    /** Shows a stage, and gives it the focus. */
    open(stage: number): void {
      show(stage);
      setFocusRequests(focusRequests + 1);
    },
    /** Records how far the program from the earlier part gets, and leaves the text where it is. */
    recordArrival(passedCount: number): void {
      // Meanwhile, the account may have brought the progress of another browser.
      if (readProgress().bestCount > stored.bestCount) return;
      store(passedCount, true);
      const { status, chosenStage = chosen } = read();
      // The result of a Run belongs to the program that this one has replaced.
      change({ chosenStage, status: status?.kind === "ran" ? undefined : status });
    },
    /** Records how far a Run got. Shows the stage that its headline names, unless a click came later. */
    record(passedCount: number, isUntouched = false): void {
      store(passedCount, isUntouched);
      if (read().chosenStage !== chosenStage) return;
      change({ chosenStage: passedCount < current ? passedCount + 1 : passedCount });
    },
  };
}
