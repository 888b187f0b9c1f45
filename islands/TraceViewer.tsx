import type { ComponentChildren } from "preact";
import { useEffect, useMemo, useRef } from "preact/hooks";
import { CulpritMark } from "@/components/CulpritMark.tsx";
import { DataLanguage } from "@/components/DataText.tsx";
import { FailureCause } from "@/components/failure/FailureCause.tsx";
import {
  type ExerciseHelp,
  FailureHelp,
  FailureHint,
  QuotedRule,
} from "@/components/failure/FailureHelp.tsx";
import { ProgramOutput } from "@/components/ProgramOutput.tsx";
import { SentenceText } from "@/components/story/SentenceText.tsx";
import type { Counterexample, Output } from "@/engine/types.ts";
import { planBoard } from "@/explanations/board/plan_board.ts";
import { chooseTaskRule } from "@/explanations/rules/task_rules.ts";
import type { Story, StoryRow } from "@/explanations/story/story.ts";
import { tellStory } from "@/explanations/story/tell_story.ts";
import { getLanguage } from "@/languages/languages.ts";
import { Board } from "./board/Board.tsx";
import { AnswerPanel, AnswerShortcut } from "./debugger/AnswerPanel.tsx";
import type { CodeDisplay } from "./debugger/shown_step.ts";
import { useDebugger } from "./debugger/use_debugger.ts";
import { WithProgram } from "./debugger/WithProgram.tsx";
import { getLearnerStorage } from "./owner/get_learner_storage.ts";
import { BranchBar } from "./trace_viewer/BranchBar.tsx";
import { PlaybackControls } from "./trace_viewer/PlaybackControls.tsx";
import { RunNotice } from "./trace_viewer/RunNotice.tsx";
import { RunPanels } from "./trace_viewer/RunPanels.tsx";
import { fitsBelowRow, SelectableStory } from "./trace_viewer/SelectableStory.tsx";
import type { SharedRun } from "./trace_viewer/share_link.ts";
import { DATA_PANEL, OUTPUT_PANEL, RULE_PANEL, usePanels } from "./trace_viewer/use_panels.ts";
import { type Replayer, useReplayer } from "./trace_viewer/use_replayer.ts";
import { useRunActions } from "./trace_viewer/use_run_actions.ts";
import {
  type RunBranch,
  type RunBranches,
  useRunBranches,
} from "./trace_viewer/use_run_branches.ts";
import { type ShownRows, useShownRows } from "./trace_viewer/use_shown_rows.ts";
import { useSteps } from "./trace_viewer/use_steps.ts";
import type { ReplayProgram } from "./trace_viewer/WhatIf.tsx";
import { createDrafts } from "./workspace/drafts.ts";

export interface TraceViewerProps extends SharedRun {
  /** The submission whose hidden check found the run; undefined for a run in the browser. */
  readonly submission?: string;
  /** Returns the current program in the editor. Default: the program of the run. */
  readonly readProgram?: () => string;
  /** The editor that shows the selected step's values. Default: a read-only copy of the program. */
  readonly display?: CodeDisplay;
  /** The exercise's rules and hints. */
  readonly help?: ExerciseHelp;
  /** The stage whose check has failed, for choosing among those. */
  readonly stage?: number;
  /** Content below the hint. */
  readonly extraHelp?: ComponentChildren;
  /**
   * True if the program is an example from the course with a deliberate mistake. Its run is neither
   * compared with a correct one nor saved as a test.
   */
  readonly isExample?: boolean;
  /** True if the reader did not write the program. Default: true only for an example. */
  readonly isOthers?: boolean;
  /** Tells several runs on one page apart, for screen readers. Default: "The run". */
  readonly accessibleName?: string;
}

/**
 * Shows a run step by step: what happened, the state of every node, and alternative continuations.
 */
export default function TraceViewer(props: TraceViewerProps) {
  const { counterexample } = props;
  const { events } = counterexample.trace;
  const Viewer = events.length > 0 ? Run : FailedStart;
  const renderRun = (display: CodeDisplay) => (
    <DataLanguage.Provider value={events.some(({ types }) => types) ? undefined : props.language}>
      <Viewer {...props} display={display} />
    </DataLanguage.Provider>
  );
  if (props.display !== undefined) return renderRun(props.display);
  return (
    <WithProgram source={counterexample.program} language={props.language}>{renderRun}</WithProgram>
  );
}

interface RunProps extends TraceViewerProps {
  readonly display: CodeDisplay;
}

function Run(props: RunProps) {
  const { submission, readProgram, isExample, promise, message, counterexample, language } = props;
  const shared = { promise, message, counterexample, language };
  const replayer = useReplayer(counterexample.trace.slug, getLanguage(language).name, submission);
  const branches = useRunBranches({ shared, replayer });
  const listPrograms = () =>
    listReplayPrograms(counterexample, { language, submission, readProgram, isExample });
  const viewer = useRef<HTMLElement>(null);
  const wasInBranch = useRef(false);
  useEffect(() => {
    // The reader has left the last branch, and its "back" button, which had the focus, is gone:
    // focus the viewer.
    if (wasInBranch.current && branches.depth === 0) viewer.current?.focus({ preventScroll: true });
    wasInBranch.current = branches.depth > 0;
  }, [branches.depth]);
  return (
    <section
      ref={viewer}
      tabindex={-1}
      aria-label={`${props.accessibleName ?? "The run"}, step by step`}
      class="trace-viewer"
    >
      {branches.depth > 0 && <BranchBar key={branches.depth} branches={branches} />}
      <Branch
        {...props}
        key={`run ${branches.depth}`}
        branches={branches}
        replayer={replayer}
        listPrograms={listPrograms}
        isOthers={props.isOthers ?? isExample}
        isVisible={() => viewer.current !== null && viewer.current.getClientRects().length > 0}
      />
    </section>
  );
}

interface BranchProps extends RunProps {
  readonly branches: RunBranches;
  readonly replayer: Replayer;
  readonly listPrograms: () => readonly ReplayProgram[];
  readonly isVisible: () => boolean;
}

/** Shows one run: the original one, or a branch of it. */
function Branch(props: BranchProps) {
  const { branches: { run, depth }, replayer, display, help, isExample = false } = props;
  const { promise, message, counterexample, start, language } = run;
  const { trace, culprit, operations } = counterexample;
  const shared = { promise, message, counterexample, language };
  const failure = { ...props, name: counterexample.check };
  const { story, steps, shown } = useStory(props);
  const plan = useMemo(() => planBoard({ ...counterexample, start }), [trace, start]);
  const rule = help && depth === 0 ? chooseTaskRule(help.taskRules, failure) : undefined;
  const output = findOtherOutput(run, shown);
  const panels = usePanels(rule && RULE_PANEL);
  useEffect(() => output && panels.open(OUTPUT_PANEL, "none"), [output !== undefined]);
  const debug = useDebugger({ run, replayer, display, steps, panels });
  const { items, result } = useRunActions(shared, { ...props, canSave: culprit > 0 && !isExample });
  const menuGroups = [
    { label: "Steps shown", items: shown.viewItems },
    { label: "Keep this run", items },
  ];
  const notice = <RunNotice result={result} slug={trace.slug} />;
  const tip = run.source === "" ? "" : "Click a value or a gray line to ask why.";
  const extras = {
    ...rule && { [RULE_PANEL]: <QuotedRule rule={rule} /> },
    ...output && { [OUTPUT_PANEL]: <ProgramOutput output={output} /> },
  };
  const openRow = (row: StoryRow) => {
    if (row.kind === "fold") shown.unfold(row);
    else if (row.kind === "end") panels.open(DATA_PANEL);
  };
  return (
    <>
      {depth === 0 && (
        <FailureCause failure={shared} onStep={(step) => steps.go(step - 1)}>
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
          hasStart={start.length > 0}
          operations={operations}
          onOrigin={debug.showOrigin}
          showAllFields={() => panels.open(DATA_PANEL, "focus")}
        />
        <PlaybackControls steps={steps} eventCount={trace.events.length} />
      </div>
      <SelectableStory
        {...{ trace, steps, ...shown, cast: story.cast, logs: run.logs }}
        isAtStart={debug.step === 0}
        onPress={openRow}
      />
      <RunPanels
        {...{ ...props, isExample, steps, story, debug, plan, extras }}
        bar={{ panels, tip, menuGroups, notice }}
      />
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
function useStory({ branches: { run, depth, hasReturned }, isOthers, isVisible }: BranchProps) {
  const { counterexample, message } = run;
  const { trace: { events }, culprit } = counterexample;
  const story = useMemo(() => tellStory(counterexample, { message, isOthers, hasBoard: true }), [
    counterexample,
  ]);
  const steps = useSteps({
    eventCount: events.length,
    startRow: run.startRow ?? story.startStep - 1,
    startsPlaying: culprit === 0 && depth === 0 && !hasReturned,
    isShown: (row) => shown.causes !== undefined || shown.hasRow(row + 1),
    isVisible,
  });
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

/** Lists the programs with which the reader can continue a run. */
function listReplayPrograms(
  { program, trace }: Counterexample,
  { language, submission, readProgram, isExample }: Pick<
    TraceViewerProps,
    "language" | "submission" | "readProgram" | "isExample"
  >,
): ReplayProgram[] {
  if (readProgram !== undefined) {
    return [{ label: "your program as it stands now", source: readProgram() }];
  }
  const submittedPrograms = submission === undefined && program === ""
    ? []
    : [{ label: isExample ? "this program" : "the program that was submitted", source: program }];
  const draft = createDrafts(trace.slug, getLearnerStorage, language).read() ?? "";
  const hasOtherDraft = draft.trim() !== "" && draft !== program;
  return [
    ...submittedPrograms,
    ...hasOtherDraft ? [{ label: "your draft in this browser", source: draft }] : [],
  ];
}

/** Shows a run that failed before its first step: the initial state of each node, and the error. */
function FailedStart(props: RunProps) {
  const { counterexample, language, submission, display, help } = props;
  const { program: source, exception, trace: { slug, nodes } } = counterexample;
  const replayer = useReplayer(slug, getLanguage(language).name, submission);
  const run = { counterexample, source, isLoading: false, replayProblem: "" };
  const debug = useDebugger({ run, replayer, display, panels: usePanels() });
  return (
    <section aria-label="The run" class="trace-start-failure bg-panel">
      <FailureCause failure={props}>
        {help && <FailureHelp help={help} failure={{ ...props, name: counterexample.check }} />}
        {props.extraHelp}
        <ProgramOutput output={counterexample.output} />
      </FailureCause>
      <div class="space-y-5 px-4 py-4">
        <p>
          It fails at step 0, while the nodes start.
        </p>
        <ul class="flex flex-wrap gap-x-6 gap-y-2">
          {nodes.map((id) => (
            <li key={id}>
              <span class="rounded-md bg-sunken px-2.5 py-1 font-mono text-sm font-semibold">
                {id}
              </span>
              {id === exception?.node && " "}
              {id === exception?.node && <CulpritMark />}
            </li>
          ))}
        </ul>
        {debug.inquiries.length > 0 && <AnswerPanel debug={debug} source={source} />}
      </div>
    </section>
  );
}
