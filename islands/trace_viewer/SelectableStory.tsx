import { useMemo } from "preact/hooks";
import { ConsoleOutput } from "@/components/ConsoleOutput.tsx";
import { RowLine } from "@/components/story/RowLine.tsx";
import { StoryDiagram } from "@/components/story/StoryDiagram.tsx";
import type { LoggedValues } from "@/engine/counterexamples/line_tracing_guest.ts";
import type { Trace } from "@/engine/types.ts";
import type { Sentence } from "@/explanations/sentence.ts";
import type { StoryRow } from "@/explanations/story/story.ts";
import { useSelectionInView } from "./use_selection_in_view.ts";
import type { StepSelection } from "./use_steps.ts";

/** Maximum number of printed lines below a row. Longer output is in the step's data. */
const PRINTED_LINES_MAX = 3;

interface SelectableStoryProps {
  readonly trace: Trace;
  readonly cast: Sentence;
  readonly rows: readonly StoryRow[];
  readonly steps: StepSelection;
  /** True while the code shows the start of the nodes, before the first step. */
  readonly isAtStart?: boolean;
  /** If set, all other steps are dimmed. */
  readonly causes?: ReadonlySet<number>;
  /** What the program printed, by step. Step 0 is the start of the nodes. */
  readonly logs?: readonly (readonly LoggedValues[])[];
  /** Called when the reader presses a row, after that has selected it. */
  readonly onPress?: (row: StoryRow) => void;
}

/** A story that scrolls, and whose rows the reader selects with the mouse or the arrow keys. */
export function SelectableStory(props: SelectableStoryProps) {
  const { trace, cast, rows, steps, isAtStart, causes, logs = [], onPress } = props;
  const stepRow = rows.find((row) => row.kind === "step" && row.step === steps.row + 1);
  const selected = steps.endRow ?? (isAtStart ? undefined : stepRow);
  const scroller = useSelectionInView([selected, steps.selectionCount, rows, logs.length]);
  // Selecting a row of a long run must not render all the sentences again.
  const lines = useMemo(
    () =>
      rows.map((row, index) => (
        <RowLine key="line" row={row} trace={trace} previous={rows[index - 1]} />
      )),
    [rows, trace],
  );
  const press = (row: StoryRow) => {
    if (row.kind === "end") steps.goToEnd(row);
    else steps.go((row.kind === "step" ? row.step : row.firstStep) - 1);
    onPress?.(row);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const isEnterOnStory = event.key === "Enter" && event.target === scroller.current;
    if (isEnterOnStory && selected !== undefined) press(selected);
    else steps.handleKey(event);
  };
  return (
    <div
      ref={scroller}
      tabindex={0}
      role="group"
      aria-label="Story of the run. Arrow keys select a step."
      class="trace-scroller"
      onKeyDown={onKeyDown}
    >
      {isAtStart && <p class="trace-start" aria-current="step">The nodes start.</p>}
      {logs[0]?.length > 0 && (
        <div class="px-4 pt-2">
          <p class="text-[0.8125rem] text-muted">Printed while the nodes start:</p>
          <ConsoleOutput logs={logs[0]} />
        </div>
      )}
      <StoryDiagram trace={trace} cast={cast} rows={rows}>
        {rows.map((row, index) => (
          // With its index as the key, a fold hands the focus to its first step when it opens.
          <li key={index} class={isUnrelated(row, causes) ? "trace-unrelated" : undefined}>
            <button
              type="button"
              tabindex={row.kind === "step" ? -1 : 0}
              aria-current={row === selected ? "step" : undefined}
              aria-expanded={row.kind === "fold" ? false : undefined}
              onClick={() => press(row)}
            >
              {lines[index]}
            </button>
            {row.kind === "step" && logs[row.step]?.length > 0 && <Printed logs={logs[row.step]} />}
          </li>
        ))}
      </StoryDiagram>
    </div>
  );
}

function isUnrelated(row: StoryRow, causes: ReadonlySet<number> | undefined): boolean {
  return causes !== undefined && row.kind === "step" && !causes.has(row.step);
}

function Printed({ logs }: { logs: readonly LoggedValues[] }) {
  return (
    <div class="story-details">
      {fitsBelowRow(logs)
        ? <ConsoleOutput logs={logs} />
        : <p class="text-muted">It prints {logs.length} lines.</p>}
    </div>
  );
}

/** Returns whether the story shows what a step has printed. */
export function fitsBelowRow(logs: readonly LoggedValues[] = []): boolean {
  return logs.length > 0 && logs.length <= PRINTED_LINES_MAX;
}
