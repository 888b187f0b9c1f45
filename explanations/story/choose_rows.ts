/** Chooses the events that have their own rows when a run opens, and describes the hidden ones. */
import { foldFailingRun } from "@/engine/counterexamples/fold_events.ts";
import { formatDuration, LONG_MS_MIN } from "@/engine/counterexamples/kept_steps.ts";
import type { Counterexample } from "@/engine/types.ts";
import { findKeyEvents } from "./key_events.ts";

export interface ChosenRows {
  /** Indexes of the events. */
  readonly keyRows: readonly number[];
  /** Describes the hidden events from `from` up to `to`, if there is more to say than their number. */
  readonly describeHidden: (from: number, to: number) => string | undefined;
}

export function chooseRows(counterexample: Counterexample, message: string): ChosenRows {
  const { events } = counterexample.trace;
  const rows = foldFailingRun(counterexample, message);
  const folds = rows?.filter((row) => row.kind === "fold") ?? [];
  return {
    keyRows: rows?.flatMap((row) => row.kind === "fold" ? [] : [row.step - 1]) ??
      [...findKeyEvents(counterexample, message)],
    describeHidden(from, to) {
      const fold = folds.find((each) =>
        each.events[0] === events[from] && each.events.length === to - from
      );
      if (fold !== undefined) return `Show ${fold.title.toLowerCase()}: ${fold.summary}`;
      if (to - from < 2) return undefined;
      const forMs = events[to - 1].timeMs - (events[from - 1]?.timeMs ?? 0);
      return forMs < LONG_MS_MIN
        ? undefined
        : `Show ${to - from} more events, for ${formatDuration(forMs)}`;
    },
  };
}
