import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { VerdictIcon } from "@/components/VerdictLabel.tsx";
import { findStageState } from "@/explanations/stages/stage_progress.ts";
import { useElementId } from "./id_prefix.ts";
import type { Workspace } from "./use_workspace.ts";

/** Shows which stages have passed, and chooses the one to read. None is locked. */
export function StageBar(
  { workspace: { exercise: { stages }, staging } }: { workspace: Workspace },
) {
  const { progress, shown, show, focusRequests } = staging;
  const name = useElementId("stage");
  const bar = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    // A stage is read from its beginning.
    bar.current?.closest(".pane-body")?.scrollTo(0, 0);
  }, [shown]);
  // A click from before the script ran counts, once the learner's language is known.
  const [earlyChoice, setEarlyChoice] = useState<string>();
  useLayoutEffect(() => {
    setEarlyChoice(bar.current?.querySelector<HTMLInputElement>(":checked:not([checked])")?.value);
  }, []);
  useLayoutEffect(() => {
    if (earlyChoice !== undefined) show(Number(earlyChoice) || "whole");
  }, [earlyChoice]);
  useEffect(() => {
    if (focusRequests > 0) bar.current!.querySelector<HTMLElement>(":checked")!.focus();
  }, [focusRequests]);
  if (stages.length === 0) return null;
  const describeInput = (value: typeof shown) => ({
    name,
    value,
    checked: value === shown,
    onChange: () => show(value),
  });
  return (
    <div ref={bar} role="radiogroup" aria-label="Stages" class="stage-bar">
      {stages.map(({ title }, index) => {
        const number = index + 1;
        const state = findStageState(progress, number);
        return (
          <label key={number}>
            <input
              type="radio"
              aria-label={`Stage ${number}, ${title}: ${state}`}
              {...describeInput(number)}
            />
            <span aria-hidden="true" class="contents">
              {state === "not yet" || state === "not reached"
                ? <span class="stage-number">{number}</span>
                : <VerdictIcon verdict={state === "passed" ? "passed" : "failed"} />}
              <span class="stage-title">{title}</span>
            </span>
          </label>
        );
      })}
      <label>
        <input type="radio" {...describeInput("whole")} />
        Whole task
      </label>
    </div>
  );
}
