import { useEffect, useMemo } from "preact/hooks";
import { StepData } from "@/components/story/StepData.tsx";
import type { Counterexample } from "@/engine/types.ts";
import { tellStory } from "@/explanations/story/tell_story.ts";
import { SelectableStory } from "../trace_viewer/SelectableStory.tsx";
import { useSteps } from "../trace_viewer/use_steps.ts";

interface RunDiagramProps {
  readonly run: Counterexample;
  /** The step to select. The reader can then select others. */
  readonly step: number;
  /** True if the reader did not write the program. */
  readonly isOthers: boolean;
}

/** The story of a short run without folds, and all the data of the selected step below it. */
export function RunDiagram({ run, step, isOthers }: RunDiagramProps) {
  const { trace } = run;
  const { events } = trace;
  const { cast, rows } = useMemo(() => {
    // A question marks no step as failing.
    const story = tellStory({ ...run, culprit: 0 }, { isOthers });
    return { cast: story.cast, rows: events.map(({ step }) => story.tellStep(step)) };
  }, [run]);
  const row = Math.min(step, events.length) - 1;
  const steps = useSteps({
    eventCount: events.length,
    startRow: row,
    startsPlaying: false,
    isShown: () => true,
    isVisible: () => true,
  });
  useEffect(() => steps.go(row), [step]);
  return (
    <>
      <SelectableStory trace={trace} cast={cast} rows={rows} steps={steps} />
      <div role="status" tabindex={0} aria-label="The selected step" class="quiz-step">
        <StepData event={events[steps.row]} trace={trace} />
      </div>
    </>
  );
}
