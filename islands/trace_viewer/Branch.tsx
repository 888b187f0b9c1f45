import { useEffect, useMemo, useState } from "preact/hooks";
import { FailureCause } from "@/components/failure/FailureCause.tsx";
import { FailureHint } from "@/components/failure/FailureHelp.tsx";
import { SentenceText } from "@/components/story/SentenceText.tsx";
import type { Output } from "@/engine/types.ts";
import { planBoard } from "@/explanations/board/plan_board.ts";
import { chooseHint } from "@/explanations/hints/choose_hint.ts";
import { doesRuleAdd } from "@/explanations/rules/does_rule_add.ts";
import { chooseTaskRule } from "@/explanations/rules/task_rules.ts";
import type { Story, StoryRow } from "@/explanations/story/story.ts";
import { tellStory } from "@/explanations/story/tell_story.ts";
import { Board } from "../board/Board.tsx";
import { usePageClicker } from "../clicker.ts";
import { AnswerShortcut } from "../debugger/AnswerPanel.tsx";
import { useDebugger } from "../debugger/use_debugger.ts";
import { canDebug } from "../debugger/use_recording.ts";
import type { RunProps } from "../TraceViewer.tsx";
import { PlaybackControls } from "./PlaybackControls.tsx";
import { RunPanels } from "./RunPanels.tsx";
import { fitsBelowRow, SelectableStory } from "./SelectableStory.tsx";
import { DATA_PANEL, OUTPUT_PANEL, RULE_PANEL, usePanels } from "./use_panels.ts";
import type { Replayer } from "./use_replayer.ts";
import type { RunBranch, RunBranches } from "./use_run_branches.ts";
import { type ShownRows, useShownRows } from "./use_shown_rows.ts";
import { useSteps } from "./use_steps.ts";
import type { ReplayProgram } from "./WhatIf.tsx";

export interface BranchProps extends RunProps {
  readonly branches: RunBranches;
  readonly replayer: Replayer;
  readonly listPrograms: () => readonly ReplayProgram[];
  readonly isVisible: () => boolean;
}

/** Shows the original run, or a branch of it: its finding, its board, its story and its panels. */
export function Branch(props: BranchProps) {
  const { branches: { run, depth }, replayer, display, help } = props;
  const { counterexample, start } = run;
  const { trace } = counterexample;
  const failure = { ...props, name: counterexample.check, openRecipes: help?.openRecipes };
  const { story, steps, shown } = useStory(props);
  const rule = help && depth === 0 ? chooseTaskRule(help.taskRules, failure) : undefined;
  const plan = useMemo(() => {
    const hint = help && depth === 0 ? chooseHint(help.checkHints, failure, help.language) : "";
    return planBoard({ ...counterexample, start }, [hint, rule].join(" "));
  }, [trace, start, rule, help?.openRecipes]);
  const isRuleNew = rule !== undefined && doesRuleAdd(rule, `${run.promise} ${run.message}`);
  const output = props.isProjected ? undefined : findOtherOutput(run, shown);
  const panels = usePanels(isRuleNew ? RULE_PANEL : undefined);
  useEffect(() => {
    if (output !== undefined) panels.open(OUTPUT_PANEL, "none");
  }, [output !== undefined]);
  const debug = useDebugger({ run, replayer, display, steps, panels });
  const [firstFields, setFirstFields] = useState<readonly string[]>([]);
  const showAllFields = (first: readonly string[]) => {
    setFirstFields(first);
    panels.open(DATA_PANEL, "focus");
  };
  const askAboutMessage = (field: string) => {
    const { node, step } = trace.events[debug.step - 1];
    debug.ask({ kind: "field", place: "message", node: node!, step, path: [field] });
  };
  const openRow = (row: StoryRow) => {
    if (row.kind === "fold") shown.unfold(row);
    else if (row.kind === "end") panels.open(DATA_PANEL);
  };
  const views = { story, steps, shown, debug, panels, plan, rule, output, firstFields };
  return (
    <>
      {depth === 0 && (
        <FailureCause failure={run} onStep={(step) => steps.go(step - 1)}>
          <AnswerShortcut debug={debug} panels={panels} />
          {help && <FailureHint help={help} failure={failure} />}
          {props.extraHelp}
        </FailureCause>
      )}
      <StepAnnouncement story={story} step={steps.hasMoved ? debug.step : 0} />
      <div class="trace-stage">
        <Board
          plan={plan}
          step={debug.step}
          hasStart={start.length > 0 || run.isLoading}
          operations={counterexample.operations}
          onOrigin={debug.showOrigin}
          onField={canDebug(run) ? askAboutMessage : undefined}
          showAllFields={showAllFields}
        />
        <PlaybackControls steps={steps} eventCount={trace.events.length} />
      </div>
      <SelectableStory
        trace={trace}
        cast={story.cast}
        rows={shown.rows}
        causes={shown.causes}
        steps={steps}
        logs={run.logs}
        isAtStart={debug.step === 0}
        onPress={openRow}
      />
      <RunPanels {...props} {...views} />
    </>
  );
}

/** Tells screen readers the step that the reader has selected. */
function StepAnnouncement({ story, step }: { story: Story; step: number }) {
  return (
    <p class="sr-only" role="status">
      {step > 0 && (
        <>
          Step {step}: <SentenceText sentence={story.tellStep(step).sentence} />
        </>
      )}
    </p>
  );
}

/** Tells the run, and stores its selected step and the rows that are shown. */
function useStory(props: BranchProps) {
  const { branches: { run, depth, hasReturned }, isOthers, isProjected, isVisible } = props;
  const { counterexample, message } = run;
  const { trace: { events }, culprit } = counterexample;
  const story = useMemo(() => tellStory(counterexample, { message, isOthers, hasBoard: true }), [
    counterexample,
  ]);
  const steps = useSteps({
    eventCount: events.length,
    startRow: run.startRow ?? (isProjected ? 0 : story.startStep - 1),
    startsPlaying: culprit === 0 && depth === 0 && !hasReturned,
    isShown: (row) => shown.causes !== undefined || shown.hasRow(row + 1),
    isVisible,
  });
  usePageClicker(steps.step, isProjected);
  const shown: ShownRows = useShownRows(story, events, steps.row + 1);
  return { story, steps, shown };
}

/** Returns the printed lines that the story does not show below their steps. */
function findOtherOutput(
  { counterexample, logs, isLoading }: RunBranch,
  shown: ShownRows,
): Output | undefined {
  const { lines = [], gapAt } = counterexample.output ?? {};
  const isInStory = (step: number) =>
    step === 0 ? logs[0]?.length > 0 : shown.hasRow(step) && fitsBelowRow(logs[step]);
  const others = lines.filter(({ step }) => step === undefined || !(isLoading || isInStory(step)));
  if (others.length === 0) return undefined;
  return {
    lines: others,
    gapAt: gapAt && others.filter((line) => lines.indexOf(line) < gapAt).length,
  };
}
