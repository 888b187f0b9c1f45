import { useMemo } from "preact/hooks";
import { ConsoleOutput } from "@/components/ConsoleOutput.tsx";
import { FinalStates } from "@/components/story/FinalStates.tsx";
import { StepData } from "@/components/story/StepData.tsx";
import type { Story } from "@/explanations/story/story.ts";
import { AnswerPanel } from "../debugger/AnswerPanel.tsx";
import type { Debugger } from "../debugger/use_debugger.ts";
import { CheckStrip } from "./CheckStrip.tsx";
import { PanelBar, type PanelBarProps } from "./PanelBar.tsx";
import { RunComparison } from "./RunComparison.tsx";
import { NodeStates } from "./NodeStates.tsx";
import { fitsBelowRow } from "./SelectableStory.tsx";
import { listProgramHistories } from "@/explanations/state/program_history.ts";
import { ANSWER_PANEL, DETAILS_PANEL } from "./use_panels.ts";
import type { Replayer } from "./use_replayer.ts";
import type { RunBranches } from "./use_run_branches.ts";
import type { StepSelection } from "./use_steps.ts";
import { type ReplayProgram, WhatIf } from "./WhatIf.tsx";

export interface RunPanelsProps {
  readonly bar: Omit<PanelBarProps, "contents">;
  readonly branches: RunBranches;
  readonly replayer: Replayer;
  readonly submission: string | undefined;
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
    [DETAILS_PANEL]: steps.endRow
      ? <FinalStates run={counterexample} />
      : <StepDetails {...props} />,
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
  return <PanelBar {...bar} contents={contents} />;
}

/** The raw data of the selected step, and the state of the nodes after it. */
function StepDetails({ branches, steps: { row } }: RunPanelsProps) {
  const { counterexample, start, logs, isLoading } = branches.run;
  const { trace } = counterexample;
  const event = trace.events[row];
  const histories = useMemo(() => listProgramHistories({ ...counterexample, start }), [start]);
  return (
    <>
      <div role="group" aria-label="This step">
        <StepData event={event} trace={trace} />
        {!fitsBelowRow(logs[event.step]) && <ConsoleOutput logs={logs[event.step] ?? []} />}
      </div>
      {isLoading
        ? <p class="text-sm text-muted">Loading the state…</p>
        : <NodeStates views={histories.map((history) => history[row + 1])} />}
    </>
  );
}
