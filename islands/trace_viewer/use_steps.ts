import { useEffect, useState } from "preact/hooks";
import type { EndRow } from "@/explanations/story/story.ts";

/** Interval between two events during playback. */
const PLAYBACK_INTERVAL_MS = 900;

/** The selected event of a run, and functions to select another one. */
export interface StepSelection {
  /** Index of the selected event. */
  readonly row: number;
  /** The row after the last step of a stall, if the reader has selected one in place of the event. */
  readonly endRow: EndRow | undefined;
  readonly isPlaying: boolean;
  /** False until the reader selects an event. */
  readonly hasMoved: boolean;
  /** How often the reader has selected an event. */
  readonly selectionCount: number;
  go(row: number): void;
  goToEnd(endRow: EndRow): void;
  /**
   * Selects the next or previous event that the diagram shows. If there is none, selects the hidden
   * event next to the current one.
   */
  step(by: 1 | -1): void;
  /** Starts or pauses playback. */
  togglePlayback(): void;
  pause(): void;
  handleKey(key: KeyboardEvent): void;
}

export interface StepsOptions {
  readonly eventCount: number;
  readonly startRow: number;
  readonly startsPlaying: boolean;
  readonly isShown: (row: number) => boolean;
  /** Returns whether the diagram is visible. Playback pauses if it is behind another tab. */
  readonly isVisible: () => boolean;
}

export function useSteps(options: StepsOptions): StepSelection {
  const { eventCount, startRow, startsPlaying, isShown, isVisible } = options;
  const [row, setRow] = useState(startRow);
  const [endRow, setEndRow] = useState<EndRow>();
  const [isPlaying, setPlaying] = useState(false);
  const [selectionCount, setSelectionCount] = useState(startsPlaying ? 1 : 0);
  const findShownRow = (by: 1 | -1, from = row) => {
    for (let to = from + by; to >= 0 && to < eventCount; to += by) if (isShown(to)) return to;
    return Math.max(0, Math.min(eventCount - 1, from + by));
  };
  useEffect(() => {
    const prefersReducedMotion = matchMedia("(prefers-reduced-motion: reduce)").matches;
    if (startsPlaying && !prefersReducedMotion) setPlaying(true);
  }, []);
  useEffect(() => {
    if (!isPlaying) return;
    if (findShownRow(1) === row) return setPlaying(false);
    const timer = setTimeout(
      () => isVisible() ? setRow(findShownRow(1)) : setPlaying(false),
      PLAYBACK_INTERVAL_MS,
    );
    return () => clearTimeout(timer);
  }, [isPlaying, row]);
  const go = (to: number) => {
    setPlaying(false);
    setEndRow(undefined);
    setSelectionCount(selectionCount + 1);
    setRow(Math.max(0, Math.min(eventCount - 1, to)));
  };
  const steps: StepSelection = {
    row,
    endRow,
    isPlaying,
    hasMoved: selectionCount > 0,
    selectionCount,
    go,
    goToEnd(to) {
      setPlaying(false);
      setEndRow(to);
    },
    step: (by) => go(findShownRow(by)),
    togglePlayback() {
      // Playback at the last event starts from the beginning.
      if (!isPlaying && findShownRow(1) === row) setRow(findShownRow(1, -1));
      setEndRow(undefined);
      setSelectionCount(selectionCount + 1);
      setPlaying(!isPlaying);
    },
    pause: () => setPlaying(false),
    handleKey: (key) => handleKey(key, steps, eventCount),
  };
  return steps;
}

function handleKey(key: KeyboardEvent, steps: StepSelection, eventCount: number): void {
  const actions: Readonly<Record<string, () => void>> = {
    ArrowDown: () => steps.step(1),
    ArrowRight: () => steps.step(1),
    ArrowUp: () => steps.step(-1),
    ArrowLeft: () => steps.step(-1),
    Home: () => steps.go(0),
    End: () => steps.go(eventCount - 1),
    " ": steps.togglePlayback,
  };
  if (key.ctrlKey || key.metaKey || key.altKey || !Object.hasOwn(actions, key.key)) return;
  // The space key presses the button that has the focus.
  if (key.key === " " && key.target instanceof HTMLButtonElement) return;
  key.preventDefault();
  actions[key.key]();
}
