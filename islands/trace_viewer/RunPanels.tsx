import type { ComponentChildren } from "preact";
import { useMemo } from "preact/hooks";
import { ConsoleOutput } from "@/components/ConsoleOutput.tsx";
import { DataText } from "@/components/DataText.tsx";
import { collectMessages } from "@/components/story/collect_messages.ts";
import { FinalStates } from "@/components/story/FinalStates.tsx";
import { StepData } from "@/components/story/StepData.tsx";
import type { BoardPlan } from "@/explanations/board/plan_board.ts";
import { formatData } from "@/explanations/format_trace_data.ts";
import { listClusterStates } from "@/explanations/state/cluster_state.ts";
import type { Story } from "@/explanations/story/story.ts";
import { AllFields } from "../board/AllFields.tsx";
import { AnswerPanel } from "../debugger/AnswerPanel.tsx";
import type { Debugger } from "../debugger/use_debugger.ts";
import { CheckStrip } from "./CheckStrip.tsx";
import { Dock, type DockProps } from "./Dock.tsx";
import { RunComparison } from "./RunComparison.tsx";
import { fitsBelowRow } from "./SelectableStory.tsx";
import { ANSWER_PANEL, DATA_PANEL } from "./use_panels.ts";
import type { Replayer } from "./use_replayer.ts";
import type { RunBranches } from "./use_run_branches.ts";
import type { StepSelection } from "./use_steps.ts";
import { type ReplayProgram, WhatIf } from "./WhatIf.tsx";

export interface RunPanelsProps {
  readonly bar: Omit<DockProps, "contents">;
  /** The contents of the panels about the failure, by their labels. */
  readonly extras: Readonly<Record<string, ComponentChildren>>;
  readonly plan: BoardPlan;
  readonly branches: RunBranches;
  readonly replayer: Replayer;
  readonly submission?: string;
  readonly listPrograms: () => readonly ReplayProgram[];
  readonly steps: StepSelection;
  readonly story: Story;
  readonly debug: Debugger;
  /** True to leave out the comparison with a correct program. */
  readonly isExample: boolean;
}

/** The panels of a run: the selected step's details, the comparison and others. */
export function RunPanels(props: RunPanelsProps) {
  const { branches, replayer, submission, listPrograms, steps, story, bar, isExample } = props;
  const { counterexample, judgements, isDemo, source } = branches.run;
  const { culprit, trace: { events } } = counterexample;
  const canCompare = branches.depth === 0 && culprit !== 0 && !isExample;
  const contents = {
    ...props.debug.inquiries.length > 0 && {
      [ANSWER_PANEL]: <AnswerPanel debug={props.debug} source={source} />,
    },
    ...props.extras,
    [DATA_PANEL]: steps.endRow ? <FinalStates run={counterexample} /> : <StepDetails {...props} />,
    "What if": (
      <WhatIf
        branches={branches}
        replayer={replayer}
        event={events[steps.row]}
        listPrograms={listPrograms}
        steps={steps}
        story={story}
      />
    ),
    ...canCompare && {
      "Compare runs": <RunComparison submission={submission} counterexample={counterexample} />,
    },
    "Checks": <CheckStrip judgements={judgements} events={events} steps={steps} isDemo={isDemo} />,
  };
  return <Dock {...bar} contents={contents} />;
}

/** The raw data of the selected step, and all that is known about the nodes and the network after it. */
function StepDetails({ branches, plan, debug: { step } }: RunPanelsProps) {
  const { counterexample, logs } = branches.run;
  const { trace } = counterexample;
  const messages = useMemo(() => collectMessages(trace), [trace]);
  const inFlight = messages.filter(({ sentRow, endRow = Infinity }) =>
    sentRow < step && endRow >= step
  );
  const states = useMemo(() => listClusterStates(counterexample), [trace]);
  const cutLinks = [...states[step].cutLinks];
  return (
    <>
      <AllFields plan={plan} step={step} />
      {step > 0 && (
        <div role="group" aria-label="This step">
          <StepData event={trace.events[step - 1]} trace={trace} />
          {!fitsBelowRow(logs[step]) && <ConsoleOutput logs={logs[step] ?? []} />}
        </div>
      )}
      {cutLinks.length > 0 && (
        <p class="text-sm text-bad">Links that are cut: {cutLinks.join(", ")}</p>
      )}
      {inFlight.length > 0 && (
        <details class="text-sm">
          <summary class="underline decoration-line underline-offset-4">
            {inFlight.length === 1 ? "1 message" : `${inFlight.length} messages`} in flight
          </summary>
          <ul class="mt-1 space-y-1">
            {inFlight.map(({ name, payload, types }) => (
              <li key={name} class="break-words font-mono text-[0.8125rem]">
                <strong>{name}</strong> <DataText text={formatData(payload, types)} />
              </li>
            ))}
          </ul>
        </details>
      )}
    </>
  );
}
