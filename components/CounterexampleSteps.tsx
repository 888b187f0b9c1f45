import type { ComponentChildren } from "preact";
import { type Fold, foldFailingRun } from "@/engine/counterexamples/fold_events.ts";
import { describeWait } from "@/engine/counterexamples/kept_steps.ts";
import type { LoggedValues } from "@/engine/counterexamples/replay_request.ts";
import { nameNode } from "@/engine/counterexamples/name_node.ts";
import type { Counterexample, Trace, TraceEvent } from "@/engine/types.ts";
import { ConsoleOutput } from "./ConsoleOutput.tsx";
import { describeEvent } from "@/explanations/story/describe_event.ts";
import { describeFailedEvent } from "@/explanations/story/describe_failed_event.ts";
import { describeFirstNaN } from "@/explanations/results/describe_first_nan.ts";
import { OperationBars } from "./OperationBars.tsx";
import { PhraseText } from "./PhraseText.tsx";
import { SentenceText, StallReport } from "./StallReport.tsx";
import { CounterexampleStep } from "./CounterexampleStep.tsx";

/** Lists the events that lead to a failure, in order. */
export function CounterexampleSteps({ counterexample, message, logs = [], onSelectStep }: {
  readonly counterexample: Counterexample;
  readonly message?: string;
  /** Console output of the program by step. Step 0 is the start of the nodes. */
  readonly logs?: readonly (readonly LoggedValues[])[];
  /** Called with the number of the step that the reader has clicked. */
  readonly onSelectStep?: (step: number) => void;
}) {
  const failureLabel = describeFailedEvent({ counterexample });
  const { trace, culprit } = counterexample;
  // A step that survived shrinking matters, even if no message leads from it to the failure.
  const rows = foldFailingRun(counterexample, message) ?? trace.events;
  const renderStep = (event: TraceEvent) => (
    <EventItem
      key={event.step}
      event={event}
      trace={trace}
      failureLabel={failureLabel}
      logs={logs[event.step] ?? []}
      onSelect={onSelectStep && (() => onSelectStep(event.step))}
      isCulprit={event.step === culprit}
    />
  );
  return (
    <div>
      {counterexample.operations && <OperationBars operations={counterexample.operations} />}
      <p class="mb-2 text-[0.9375rem] empty:hidden">
        <SentenceText sentence={describeFirstNaN(counterexample)} />
      </p>
      <StallReport counterexample={counterexample} />
      {rows.length === 0
        ? (
          <p class="text-[0.9375rem]">
            It fails at step 0, while the nodes start.
          </p>
        )
        : (
          <ol class="border-l-2 border-line">
            {logs[0]?.length > 0 && (
              <CounterexampleStep
                step={0}
                node={null}
                isCulprit={false}
                effects={<ConsoleOutput logs={logs[0]} />}
              >
                The nodes start.
              </CounterexampleStep>
            )}
            {rows.map((row) =>
              row.kind === "fold"
                ? <FoldedSteps key={row.title} fold={row} renderStep={renderStep} />
                : renderStep(row)
            )}
          </ol>
        )}
      <PointOfNoReturn counterexample={counterexample} />
    </div>
  );
}

function PointOfNoReturn({ counterexample }: { counterexample: Counterexample }) {
  const { culprit, doomedFrom, isDoomProved = false } = counterexample;
  if (doomedFrom === undefined || doomedFrom >= culprit) return null;
  return (
    <p class="mt-3 text-sm">
      {isDoomProved
        ? `After step ${doomedFrom}, the program fails in whatever order the next events happen.`
        : `After step ${doomedFrom}, the program fails even without any further faults.`}
    </p>
  );
}

function EventItem({ event, trace, isCulprit, failureLabel, logs, onSelect }: {
  event: TraceEvent;
  trace: Trace;
  isCulprit: boolean;
  failureLabel: string;
  logs: readonly LoggedValues[];
  onSelect: (() => void) | undefined;
}) {
  const { action, effects } = describeEvent(event, trace);
  const wait = describeWait(trace.events, event.step - 1);
  return (
    <CounterexampleStep
      step={event.step}
      node={event.node && nameNode(trace, event.node)}
      isCulprit={isCulprit}
      failureLabel={failureLabel}
      onSelect={onSelect}
      effects={
        <>
          {effects.length > 0 && (
            <ul class="mt-0.5 text-sm text-muted">
              {effects.map((effect, index) => (
                <li key={index} class="break-words">
                  <PhraseText phrase={effect} />
                </li>
              ))}
            </ul>
          )}
          <ConsoleOutput logs={logs} />
        </>
      }
    >
      <PhraseText phrase={action} />
      {wait !== "" && <strong class="ml-2 text-sm font-semibold">({wait})</strong>}
    </CounterexampleStep>
  );
}

/** Maximum number of steps listed in an open fold, since all of them are part of the page. */
const LISTED_STEPS_MAX = 200;

/** One line of a `CounterexampleSteps` that stands for repeated steps. Opening it lists them. */
function FoldedSteps({ fold: { title, summary, events }, renderStep }: {
  readonly fold: Fold;
  readonly renderStep: (event: TraceEvent) => ComponentChildren;
}) {
  return (
    <li>
      <details>
        <summary class="my-1.5 ml-5 rounded-md bg-sunken px-3 py-1.5 text-sm hover:bg-line">
          <span class="font-semibold underline underline-offset-4">{title}</span>: {summary}
        </summary>
        <ol>{events.slice(0, LISTED_STEPS_MAX).map(renderStep)}</ol>
        {events.length > LISTED_STEPS_MAX && (
          <p class="py-1.5 pl-5 text-sm text-muted">
            The diagram of this run also shows steps {events[LISTED_STEPS_MAX].step} to{" "}
            {events.at(-1)!.step}.
          </p>
        )}
      </details>
    </li>
  );
}
