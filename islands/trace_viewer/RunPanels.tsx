import { ConsoleOutput } from "@/components/ConsoleOutput.tsx";
import { CounterexampleSteps } from "@/components/CounterexampleSteps.tsx";
import { describeEvent } from "@/explanations/story/describe_event.ts";
import { OperationBars } from "@/components/OperationBars.tsx";
import { PhraseText } from "@/components/PhraseText.tsx";
import type { LoggedValues } from "@/engine/counterexamples/replay_request.ts";
import { nameNode } from "@/engine/counterexamples/name_node.ts";
import type { Trace, TraceEvent } from "@/engine/types.ts";
import { CheckStrip } from "./CheckStrip.tsx";
import type { MessagePath } from "@/components/story/collect_messages.ts";
import { RunComparison } from "./RunComparison.tsx";
import { NodeStates } from "./NodeStates.tsx";
import { SourceLines } from "./SourceLines.tsx";
import { type ClusterState, findCurrentNode } from "./cluster_state.ts";
import { type PanelTab, PanelTabs, type RunBarProps } from "./PanelTabs.tsx";
import type { Replayer } from "./use_replayer.ts";
import type { RunBranches } from "./use_run_branches.ts";
import type { StepSelection } from "./use_steps.ts";
import { type ReplayProgram, WhatIf } from "./WhatIf.tsx";

export interface RunPanelsProps {
  readonly bar: RunBarProps;
  readonly branches: RunBranches;
  readonly replayer: Replayer;
  readonly submission: string | undefined;
  readonly listPrograms: () => readonly ReplayProgram[];
  readonly steps: StepSelection;
  readonly messages: readonly MessagePath[];
  /** State of the cluster after the selected event. */
  readonly state: ClusterState;
  /** Lines that ran in the selected event; undefined if unknown. */
  readonly ranLines: readonly number[] | undefined;
  /** True to show the executed lines here, because the page has no editor that marks them. */
  readonly showsLines: boolean;
  /** True to leave out the comparison with a correct program. */
  readonly isExample: boolean;
}

/** The panels beside the diagram: node states, the step's details, the comparison and others. */
export function RunPanels(props: RunPanelsProps) {
  const { branches, replayer, submission, listPrograms, steps, bar, isExample } = props;
  const { run, depth } = branches;
  const { counterexample, message, judgements, logs } = run;
  const { culprit, trace: { events } } = counterexample;
  const { row } = steps;
  const event = events[row];
  const { operations } = counterexample;
  const tabs: PanelTab[] = [
    ...operations
      ? [{ label: "Operations", isTall: true, content: <OperationBars operations={operations} /> }]
      : [],
    { label: "State", content: <StatePanel {...props} /> },
    {
      label: "As text",
      isTall: true,
      content: (
        <CounterexampleSteps
          counterexample={counterexample}
          message={message}
          logs={logs}
          onSelectStep={(step) => steps.go(step - 1)}
        />
      ),
    },
    {
      label: "What if",
      isTall: true,
      isInMenu: true,
      content: (
        <WhatIf
          branches={branches}
          replayer={replayer}
          event={event}
          listPrograms={listPrograms}
          steps={steps}
        />
      ),
    },
    ...depth > 0 || culprit === 0 || isExample ? [] : [{
      label: "Compare runs",
      isTall: true,
      isInMenu: true,
      content: <RunComparison submission={submission} counterexample={counterexample} />,
    }],
    {
      label: "Checks",
      isInMenu: true,
      content: (
        <CheckStrip judgements={judgements} events={events} steps={steps} isDemo={run.isDemo} />
      ),
    },
  ];
  const isStepping = steps.hasMoved && !steps.isPlaying;
  return <PanelTabs {...bar} tabs={tabs} selectedRow={isStepping ? row : undefined} />;
}

/** The state of the nodes after the selected event, and what happened in it. */
function StatePanel(
  { branches, steps: { row }, messages, state, ranLines, showsLines }: RunPanelsProps,
) {
  const { counterexample: { trace }, source, logs, isLoading } = branches.run;
  // Wait for the initial state. Otherwise, the rows would move when it arrives.
  if (isLoading) return <p class="text-sm text-muted">Loading the state…</p>;
  const event = trace.events[row];
  const inFlight = messages.filter(({ sentRow, endRow }) =>
    sentRow <= row && (endRow === undefined || endRow > row)
  );
  return (
    <>
      <NodeStates
        event={event}
        state={state}
        inFlight={inFlight}
        currentNode={findCurrentNode(state, trace.events, row)}
      >
        <StepDetails event={event} trace={trace} logs={logs[event.step] ?? []} />
      </NodeStates>
      {showsLines && source !== "" && ranLines !== undefined && (
        <SourceLines source={source} lines={ranLines} crashes={event.torn ?? false} />
      )}
    </>
  );
}

/** Everything that happened in the selected event, with complete data. */
function StepDetails({ event, trace, logs }: {
  event: TraceEvent;
  trace: Trace;
  /** The program's log output in this step. */
  logs: readonly LoggedValues[];
}) {
  const { action, effects } = describeEvent(event, trace);
  return (
    <div role="group" class="text-sm" aria-label="This step">
      <p class="break-words">
        <span class="text-muted">Step {event.step}, at {Math.round(event.timeMs)} ms:</span>{" "}
        {event.node !== null && <strong class="font-mono">{nameNode(trace, event.node)}</strong>}
        {" "}
        <PhraseText phrase={action} />
      </p>
      {effects.length > 0 && (
        <ul class="mt-1 space-y-0.5 pl-4">
          {effects.map((effect, index) => (
            <li key={index} class="break-words">
              <PhraseText phrase={effect} />
            </li>
          ))}
        </ul>
      )}
      <ConsoleOutput logs={logs} />
    </div>
  );
}
