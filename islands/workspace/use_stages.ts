import { useLayoutEffect, useState } from "preact/hooks";
import {
  addRun,
  describeStageRun,
  NO_PROGRESS,
  type StageProgress,
} from "@/explanations/stages/stage_progress.ts";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import type { ExerciseWork } from "@/lib/workspace/exercise_work.ts";
import type { Staging } from "../run/protocol.ts";
import { useSyncCount } from "../sync/use_sync_count.ts";
import { type ProgressByLanguage, readStageProgress, writeStageProgress } from "./stored_stages.ts";

export type LearnerStages = ReturnType<typeof useStages>;

/** Keeps which stages have passed, which one the learner works on, and which one they read. */
export function useStages({ slug, stages, attempts }: ExerciseWork, language: LanguageName) {
  // A verdict can arrive after the learner has switched to another language.
  const [progressByLanguage, setProgressByLanguage] = useState<ProgressByLanguage>({});
  const progress = progressByLanguage[language] ?? NO_PROGRESS;
  const setProgress = (next: StageProgress): void =>
    setProgressByLanguage((all) => ({ ...all, [language]: next }));
  /** Reading an earlier stage again does not lower this, and a look ahead does not raise it. */
  const [reached, setReached] = useState(1);
  const [chosen, setChosen] = useState(1);
  /** Reading the whole task leaves the chosen stage, and so the next Run, as it was. */
  const [showsWhole, setShowsWhole] = useState(false);
  const [focusRequests, setFocusRequests] = useState(0);
  const syncCount = useSyncCount(() => readStageProgress(slug), progressByLanguage);
  useLayoutEffect(() => {
    if (stages.length === 0) return;
    const hasPassed = attempts.some((each) =>
      each.standing === "passed" && getLanguage(each.language).name === language
    );
    const stored = readStageProgress(slug)[language] ??
      addRun(NO_PROGRESS, hasPassed ? stages.length : 0);
    setProgress(stored);
    setReached(Math.min(stored.bestCount + 1, stages.length));
    setChosen(Math.min(stored.passedCount + 1, stages.length));
  }, [language, syncCount]);
  const shown: number | "whole" = showsWhole ? "whole" : chosen;
  const current = Math.max(reached, chosen);
  const show = (stage: number | "whole"): void => {
    setShowsWhole(stage === "whole");
    if (stage === "whole") return;
    setChosen(stage);
    if (stage <= progress.bestCount + 1) setReached(Math.max(reached, stage));
  };
  const store = (passedCount: number, isUntouched: boolean): StageProgress => {
    const next = addRun(readStageProgress(slug)[language] ?? progress, passedCount, isUntouched);
    setProgress(next);
    writeStageProgress(slug, language, next);
    if (isUntouched) setReached((before) => Math.min(before, passedCount + 1));
    return next;
  };
  return {
    progress,
    shown,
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
      const { bestCount } = readStageProgress(slug)[language] ?? progress;
      if (bestCount <= progress.bestCount) store(passedCount, true);
    },
    /** Records how far a run got, and returns the headline of its result. */
    record(passedCount: number, isUntouched = false): string {
      const next = store(passedCount, isUntouched);
      // The text and the hints at hand are those of the stage that failed.
      if (passedCount < current) setChosen(passedCount + 1);
      return describeStageRun(stages, next, current);
    },
  };
}
