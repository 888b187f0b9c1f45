/** The run that opens a stage: its finding, and the few steps that lead there. */
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { RowLine } from "@/components/story/RowLine.tsx";
import { StoryDiagram } from "@/components/story/StoryDiagram.tsx";
import {
  describeOpening,
  OPENING_LEAD,
  OUTDATED_OPENING_LEAD,
} from "@/explanations/results/choose_opening.ts";
import { GIST_ROWS_MAX, GIST_ROWS_MIN, tellGist } from "@/explanations/story/tell_gist.ts";
import type { StageOpening } from "./use_opening.ts";
import type { ProgramEditor } from "./use_program.ts";

interface OpeningNoteProps {
  readonly opening: StageOpening;
  readonly program: ProgramEditor;
  readonly onWatch: () => void;
}

export function OpeningNote({ opening, program: { read, changes }, onWatch }: OpeningNoteProps) {
  const { counterexample, stage, source } = opening;
  const { trace } = counterexample;
  const [isOutdated, setOutdated] = useState(false);
  useLayoutEffect(() => {
    const compare = () => setOutdated(read() !== source);
    compare();
    changes.addEventListener("change", compare);
    return () => changes.removeEventListener("change", compare);
  }, [read, changes, source]);
  const gist = useRef<HTMLDivElement>(null);
  const [rowsMax, setRowsMax] = useState(GIST_ROWS_MAX);
  const rows = useMemo(() => tellGist(counterexample, rowsMax), [counterexample, rowsMax]);
  useLayoutEffect(() => {
    const element = gist.current;
    if (element === null) return;
    const pane = element.closest(".pane-body")!;
    const makeRoomForGoal = () => {
      const hiddenPx = measureHiddenGoal(element, pane);
      if (hiddenPx <= 0) return;
      // A first stage has the task's introduction above it, and its finding is simple.
      if (stage === 1) setRowsMax(0);
      // On a phone, the goal may need scrolling anyway.
      else if (hiddenPx < element.clientHeight / 2) {
        setRowsMax(Math.max(GIST_ROWS_MIN, rowsMax - 1));
      }
    };
    makeRoomForGoal();
    // The pane has no size until its tab is shown.
    const observer = new ResizeObserver(makeRoomForGoal);
    observer.observe(pane);
    return () => observer.disconnect();
  }, [counterexample, stage, rowsMax, isOutdated]);
  return (
    <div>
      <p>
        <b>{isOutdated ? OUTDATED_OPENING_LEAD : OPENING_LEAD}</b>{" "}
        {describeOpening(opening).replace(/step (?=\d)/g, "step\u00a0")}{" "}
        <button
          type="button"
          onClick={onWatch}
          class="font-semibold text-accent underline underline-offset-4"
        >
          Watch the run
        </button>
      </p>
      {rowsMax > 0 && (
        <div ref={gist} role="group" aria-label="How the run gets there" class="story-gist">
          <StoryDiagram trace={trace} cast={[]} rows={rows}>
            {rows.map((row, index) => (
              <li key={index}>
                <RowLine row={row} trace={trace} />
              </li>
            ))}
          </StoryDiagram>
        </div>
      )}
    </div>
  );
}

/** Returns how far below the screen the stage's goal ends, or else its first paragraph. */
function measureHiddenGoal(gist: Element, pane: Element): number {
  const stage = gist.closest("[data-stage]")!;
  const goal = stage.querySelector("[data-goal]") ?? stage.querySelector(".prose > *");
  if (goal === null || pane.clientHeight === 0) return 0;
  return goal.getBoundingClientRect().bottom + pane.scrollTop - pane.getBoundingClientRect().bottom;
}
