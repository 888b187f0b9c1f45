import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import { causalSlice } from "@/engine/counterexamples/causal_slice.ts";
import type { TraceEvent } from "@/engine/types.ts";
import { UNFOLDED_STEPS_MAX } from "@/explanations/story/choose_steps.ts";
import type { FoldRow, Story, StoryRow } from "@/explanations/story/story.ts";
import type { MenuItem } from "./MoreMenu.tsx";
import { listFoldedSteps, unfoldRows } from "./unfold_rows.ts";

/**
 * Maximum number of steps that open at once in each direction. The others stay folded, since a
 * browser takes seconds to lay out thousands of rows.
 */
const OPENED_STEPS_MAX = 200;

type View = "key" | "all" | "causes";

export interface ShownRows {
  readonly rows: readonly StoryRow[];
  /** The steps that led to the selected one, if the reader has asked for them. */
  readonly causes: ReadonlySet<number> | undefined;
  /** Menu items that choose which steps are shown. A short run has none. */
  readonly viewItems: readonly MenuItem[];
  hasRow(step: number): boolean;
  unfold(fold: FoldRow): void;
}

/** Stores which folded steps the reader has opened. Selecting a step opens it too. */
export function useShownRows(
  story: Story,
  events: readonly TraceEvent[],
  selectedStep: number,
): ShownRows {
  const [view, setView] = useState<View>("key");
  const [opened, setOpened] = useState<ReadonlySet<number>>(new Set([selectedStep]));
  const isNearby = (step: number) => Math.abs(step - selectedStep) <= OPENED_STEPS_MAX;
  const causes = useMemo(
    () => view === "causes" ? new Set(causalSlice(events, [selectedStep])) : undefined,
    [events, view, selectedStep],
  );
  const rows = useMemo(
    () =>
      unfoldRows(
        story,
        events.length,
        (step) => opened.has(step) || causes?.has(step) === true && isNearby(step),
      ),
    [story, causes, opened],
  );
  const hasRow = (step: number) => rows.some((row) => row.kind === "step" && row.step === step);
  const open = (steps: readonly number[]) => setOpened(new Set([...opened, ...steps]));
  useLayoutEffect(() => {
    if (!hasRow(selectedStep)) open([selectedStep]);
  }, [selectedStep]);
  const toItem = (itemView: View, label: string): MenuItem => ({
    label,
    isChecked: itemView === view,
    choose() {
      setView(itemView);
      const nearbySteps = events.map(({ step }) => step).filter(isNearby);
      setOpened(new Set(itemView === "all" ? nearbySteps : [selectedStep]));
    },
  });
  return {
    rows,
    causes,
    viewItems: events.length <= UNFOLDED_STEPS_MAX ? [] : [
      toItem("key", "Key steps"),
      toItem("all", events.length > OPENED_STEPS_MAX ? "All steps nearby" : "All steps"),
      toItem("causes", "Causes of this step"),
    ],
    hasRow,
    unfold: (fold) => open(listFoldedSteps(fold).slice(0, OPENED_STEPS_MAX)),
  };
}
