import { useEffect, useMemo, useState } from "preact/hooks";
import { SentenceText } from "@/components/story/SentenceText.tsx";
import { isDiskEffect } from "@/explanations/state/cluster_state.ts";
import { isReactionMissing } from "@/explanations/story/describe_failed_event.ts";
import { EVENTS_SHOWN } from "@/engine/counterexamples/events_shown.ts";
import { redactPrivateState } from "@/engine/counterexamples/redact_private_state.ts";
import type { Counterexample, TraceEvent } from "@/engine/types.ts";
import type { Story } from "@/explanations/story/story.ts";
import { tellStory } from "@/explanations/story/tell_story.ts";
import { ApiError } from "../request/api_error.ts";
import { readReferenceRun } from "../workspace/api_client.ts";
import { alignRuns } from "./align_runs.ts";
import {
  describeSameRuns,
  type FailedRun,
  findFirstDifference,
  type RunDifference,
} from "./find_first_difference.ts";
import { pairAllEvents } from "./pair_events.ts";

interface ComparisonProps {
  /** The submission for which the run was found. Only the server has a correct program. */
  readonly submission: string;
  readonly counterexample: Counterexample;
}

/** Number of rows shown before and after the first difference, until the reader asks for all. */
const ROWS_BEFORE_DIFFERENCE = 3;
const ROWS_AFTER_DIFFERENCE = 8;
/** Maximum number of rows that the table can have. */
const ROWS_MAX = 500;

/** Shows the run next to that of a correct program with the same events. */
export function RunComparison({ submission, counterexample }: ComparisonProps) {
  const [correctEvents, setCorrectEvents] = useState<readonly TraceEvent[]>();
  const [status, setStatus] = useState("Running a correct program with the same events…");
  useEffect(() => {
    readReferenceRun(submission, counterexample.check).then(
      setCorrectEvents,
      (error) => setStatus(error instanceof ApiError ? error.message : String(error)),
    );
  }, []);
  return (
    <section aria-label="Compared with a correct program">
      {correctEvents === undefined
        ? <p role="status" class="text-sm">{status}</p>
        : <ComparisonTable counterexample={counterexample} correctEvents={correctEvents} />}
    </section>
  );
}

function toFailedRun(counterexample: Counterexample): FailedRun {
  const { trace: { events }, culprit } = counterexample;
  // A run that broke a property stops there, though its program would have gone on. If something
  // never happened, the run goes on to its end, but the counterexample has at most `EVENTS_SHOWN`
  // events.
  const lacksReaction = isReactionMissing(counterexample);
  const isShownToEnd = lacksReaction && events.length < EVENTS_SHOWN;
  return { events, culprit, isReactionMissing: lacksReaction, isShownToEnd };
}

function ComparisonTable(
  { counterexample, correctEvents }: {
    counterexample: Counterexample;
    correctEvents: readonly TraceEvent[];
  },
) {
  const [showsAll, setShowsAll] = useState(false);
  const { run, story, correctStory, difference, message, allRows, differenceIndex } = useMemo(
    () => compareRuns(counterexample, correctEvents),
    [counterexample, correctEvents],
  );
  const rows = showsAll ? allRows : allRows.slice(
    Math.max(0, differenceIndex - ROWS_BEFORE_DIFFERENCE),
    differenceIndex + ROWS_AFTER_DIFFERENCE,
  );
  return (
    <>
      <Summary message={message} difference={difference} />
      <table class="mt-3 w-full table-fixed border-collapse text-left text-sm">
        <thead>
          <tr class="border-b border-line">
            <th scope="col" class="py-1 pr-3 font-semibold">Your run</th>
            <th scope="col" class="py-1 font-semibold">Correct program</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ row, otherRow }, index) => (
            <tr key={index} class="border-b border-line align-top">
              <EventCell
                story={story}
                row={row}
                events={run.events}
                differsAt={difference?.row}
                endText={run.isShownToEnd
                  ? "Nothing more happens."
                  : "Your run is shown up to here."}
              />
              <EventCell
                story={correctStory}
                row={otherRow}
                events={correctEvents}
                differsAt={difference?.otherRow}
                endText="The run is over."
                isAbsent={row !== undefined && row === difference?.row && otherRow === undefined}
              />
            </tr>
          ))}
        </tbody>
      </table>
      {rows.some(({ row = -1 }) => run.events[row]?.effects.some(isDiskEffect)) && (
        <p class="mt-2 text-sm text-muted">
          The correct program's saved data is not shown.
        </p>
      )}
      {rows.length < allRows.length && (
        <button
          type="button"
          onClick={() => setShowsAll(true)}
          class="mt-2 min-h-[2.25rem] text-sm font-semibold text-accent underline decoration-1 underline-offset-4"
        >
          Show both runs from the start
        </button>
      )}
    </>
  );
}

function Summary({ message, difference }: { message: string; difference?: RunDifference }) {
  return (
    <div class="break-words text-sm">
      <p role="status">{message}</p>
      {difference && (
        <details class="mt-1">
          <summary class="underline decoration-line underline-offset-4">
            What exactly differs?
          </summary>
          <p class="mt-1">{difference.message}</p>
        </details>
      )}
    </div>
  );
}

/** Finds the first difference, and aligns the events for the table. */
function compareRuns(counterexample: Counterexample, correctEvents: readonly TraceEvent[]) {
  const run = toFailedRun(counterexample);
  const difference = findFirstDifference(run, correctEvents);
  const pairs = pairAllEvents(run.events.map(redactPrivateState), correctEvents);
  const allRows = alignRuns([run.events.length, correctEvents.length], pairs, difference).slice(
    0,
    ROWS_MAX,
  );
  const differenceIndex = allRows.findIndex(({ row, otherRow }) =>
    row === difference?.row && otherRow === difference?.otherRow
  );
  const message = difference === undefined
    ? describeSameRuns(run, correctEvents)
    : "The table marks where the two runs first differ.";
  const story = tellStory(counterexample);
  const correctStory = tellCorrectRun(counterexample, correctEvents);
  return {
    run,
    story,
    correctStory,
    difference,
    message,
    allRows,
    differenceIndex: Math.max(0, differenceIndex),
  };
}

/** Tells the run of the correct program, which has the same nodes and schedule, and no failure. */
function tellCorrectRun(
  { check, plan, seed, schedule, trace }: Counterexample,
  events: readonly TraceEvent[],
): Story {
  const run = { check, plan, seed, schedule, program: "", culprit: 0, slice: [] };
  return tellStory({ ...run, trace: { ...trace, events } }, { isOthers: true, isRedacted: true });
}

/** An event of one of the runs, with its step. */
function EventCell({ story, row = -1, events, differsAt, endText, isAbsent = false }: {
  readonly story: Story;
  /** Index of the event. Default: the cell is empty. */
  readonly row: number | undefined;
  readonly events: readonly TraceEvent[];
  /** Index of the event that differs, if any. */
  readonly differsAt: number | undefined;
  /** Text for the row after the run's last event. */
  readonly endText: string;
  /** True if the first difference is that this run has no such event. */
  readonly isAbsent?: boolean;
}) {
  const event = events[row];
  const isFirstDifference = isAbsent || row === differsAt;
  const isAfterDifference = differsAt !== undefined && row > differsAt;
  return (
    <td
      class={`break-words py-1.5 pr-3 ${
        isFirstDifference ? "bg-warn/10" : isAfterDifference ? "text-muted" : ""
      }`}
    >
      {event === undefined
        ? isAbsent
          ? "Nothing happens here."
          : row === events.length && <span class="text-muted">{endText}</span>
        : (
          <>
            <span class="mr-1 tabular-nums text-muted">
              <span class="sr-only">step</span> {event.step}
            </span>{" "}
            <SentenceText sentence={story.tellStep(row + 1).sentence} />
          </>
        )}
      {isFirstDifference && (
        <strong class="block text-[0.8125rem] text-warn">first difference</strong>
      )}
    </td>
  );
}
