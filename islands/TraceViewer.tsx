import type { ComponentChildren } from "preact";
import { useEffect, useMemo, useRef } from "preact/hooks";
import { CulpritMark } from "@/components/CulpritMark.tsx";
import { DataLanguage } from "@/components/DataText.tsx";
import { FailureCause } from "@/components/failure/FailureCause.tsx";
import { type ExerciseHelp, FailureHelp } from "@/components/failure/FailureHelp.tsx";
import { OperationBars } from "@/components/OperationBars.tsx";
import { SentenceText } from "@/components/story/SentenceText.tsx";
import type { Counterexample, TraceEvent } from "@/engine/types.ts";
import { runsProgram } from "@/engine/world/provided_code.ts";
import type { StoryRow } from "@/explanations/story/story.ts";
import { tellStory } from "@/explanations/story/tell_story.ts";
import { getLanguage } from "@/languages/languages.ts";
import { getLearnerStorage } from "./owner/get_learner_storage.ts";
import { BranchBar } from "./trace_viewer/BranchBar.tsx";
import { PlaybackControls } from "./trace_viewer/PlaybackControls.tsx";
import { findLinesBeforeCrash } from "./trace_viewer/find_lines_before_crash.ts";
import { RunNotice } from "./trace_viewer/RunNotice.tsx";
import { RunPanels } from "./trace_viewer/RunPanels.tsx";
import { SelectableStory } from "./trace_viewer/SelectableStory.tsx";
import type { SharedRun } from "./trace_viewer/share_link.ts";
import { SourceLines } from "./trace_viewer/SourceLines.tsx";
import { DETAILS_PANEL, usePanels } from "./trace_viewer/use_panels.ts";
import { type Replayer, useReplayer } from "./trace_viewer/use_replayer.ts";
import { useRunActions } from "./trace_viewer/use_run_actions.ts";
import {
  type RunBranch,
  type RunBranches,
  useRunBranches,
} from "./trace_viewer/use_run_branches.ts";
import { type ShownRows, useShownRows } from "./trace_viewer/use_shown_rows.ts";
import { type StepSelection, useSteps } from "./trace_viewer/use_steps.ts";
import type { ReplayProgram } from "./trace_viewer/WhatIf.tsx";
import { createDrafts } from "./workspace/drafts.ts";
import type { RanLines } from "./workspace/ran_lines.ts";

export interface TraceViewerProps extends SharedRun {
  /** The submission whose hidden check found the run; undefined for a run in the browser. */
  readonly submission?: string;
  /** Returns the current program in the editor. Default: the program of the run. */
  readonly readProgram?: () => string;
  /**
   * Called with the lines that ran in the selected step, and with undefined if they are unknown.
   * Without this callback, the viewer shows the lines itself.
   */
  readonly onLines?: (ran: RanLines | undefined) => void;
  /** The exercise's rules and hints. */
  readonly help?: ExerciseHelp;
  /** Content below the failure's message. Default: the check's rule and hint in `help`. */
  readonly hint?: ComponentChildren;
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
  const { counterexample, help } = props;
  const hint = props.hint ??
    (help && <FailureHelp help={help} failure={{ ...props, name: counterexample.check }} />);
  if (counterexample.trace.events.length > 0) {
    const hasTypes = counterexample.trace.events.some(({ types }) => types);
    return (
      <DataLanguage.Provider value={hasTypes ? undefined : props.language}>
        <Run {...props} hint={hint} />
      </DataLanguage.Provider>
    );
  }
  return (
    <section aria-label="The run" class="bg-panel">
      <FailureCause failure={props}>{hint}</FailureCause>
      <EmptyTrace counterexample={counterexample} />
    </section>
  );
}

function Run(props: TraceViewerProps) {
  const { submission, readProgram, onLines, hint, isExample, promise, message, counterexample } =
    props;
  const { language } = props;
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
        key={`run ${branches.depth}`}
        branches={branches}
        replayer={replayer}
        submission={submission}
        listPrograms={listPrograms}
        onLines={onLines}
        hint={hint}
        isExample={isExample}
        isOthers={props.isOthers ?? isExample}
        isVisible={() => viewer.current !== null && viewer.current.getClientRects().length > 0}
      />
    </section>
  );
}

interface BranchProps
  extends Pick<TraceViewerProps, "submission" | "onLines" | "hint" | "isExample" | "isOthers"> {
  readonly branches: RunBranches;
  readonly replayer: Replayer;
  readonly listPrograms: () => readonly ReplayProgram[];
  readonly isVisible: () => boolean;
}

/** Shows one run: the original one, or a branch of it. */
function Branch(props: BranchProps) {
  const { branches, replayer, submission, listPrograms, onLines, hint, isExample = false } = props;
  const { run, depth } = branches;
  const { promise, message, counterexample } = run;
  const { trace: { events }, culprit } = counterexample;
  const shared = { promise, message, counterexample, language: run.language };
  const { story, steps, shown } = useStory(props);
  const panels = usePanels();
  const event = events[steps.row];
  const ranLines = useRanLines(run, event, { onLines, selection: steps });
  const canSave = culprit > 0 && !isExample;
  const { items, result } = useRunActions(shared, { ...props, canSave });
  const menuGroups = [
    { label: "Steps shown", items: shown.viewItems },
    { label: "Keep this run", items },
  ];
  const notice = <RunNotice result={result} slug={counterexample.trace.slug} />;
  const controls = <PlaybackControls steps={steps} eventCount={events.length} />;
  const openRow = (row: StoryRow) => {
    if (row.kind === "fold") shown.unfold(row);
    else if (row.kind === "end" || panels.current === undefined) panels.open(DETAILS_PANEL);
  };
  return (
    <>
      {depth === 0 && (
        <FailureCause failure={shared} onStep={(step) => steps.go(step - 1)}>{hint}</FailureCause>
      )}
      <p class="sr-only" role="status">
        {steps.hasMoved && (
          <>
            Step {event.step}: <SentenceText sentence={story.tellStep(event.step).sentence} />
          </>
        )}
      </p>
      <div class="trace-run">
        <SelectableStory
          trace={counterexample.trace}
          cast={story.cast}
          rows={shown.rows}
          causes={shown.causes}
          steps={steps}
          logs={run.logs}
          onPress={openRow}
        >
          {counterexample.operations && <OperationBars operations={counterexample.operations} />}
        </SelectableStory>
        <RunPanels
          bar={{ panels, controls, menuGroups, notice }}
          branches={branches}
          replayer={replayer}
          submission={submission}
          listPrograms={listPrograms}
          steps={steps}
          story={story}
          isExample={isExample}
          ranLines={ranLines}
          showsLines={onLines === undefined}
        />
      </div>
    </>
  );
}

/** Tells the run, and stores its selected step and the rows that are shown. */
function useStory({ branches: { run, depth, hasReturned }, isOthers, isVisible }: BranchProps) {
  const { counterexample, message } = run;
  const { trace: { events }, culprit } = counterexample;
  const story = useMemo(() => tellStory(counterexample, { message, isOthers }), [counterexample]);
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

/**
 * Returns the lines that the selected step executed, and undefined if they are unknown. If the node
 * crashed in it, returns only those before the crash. Also passes them to `onLines`.
 */
function useRanLines(
  { lines, source, counterexample }: RunBranch,
  event: TraceEvent,
  { onLines, selection }: Pick<TraceViewerProps, "onLines"> & { readonly selection: StepSelection },
): RanLines["lines"] | undefined {
  const { step, effects, torn: crashes = false } = event;
  const ranLines = useMemo(() => {
    if (lines.length === 0) return undefined;
    // A node of the test runs the program only to learn the form of its messages.
    const isOwn = runsProgram(counterexample.trace.provided?.[event.node ?? ""]);
    const executedLines = isOwn ? lines[step] ?? [] : [];
    return crashes ? findLinesBeforeCrash(source, executedLines, effects) : executedLines;
  }, [lines, event]);
  // Selecting the same event again passes its lines again, so that the editor scrolls to them.
  useEffect(() => {
    const isSelected = selection.hasMoved;
    onLines?.(ranLines && { lines: ranLines, source, step, crashes, isSelected });
  }, [ranLines, selection.selectionCount]);
  useEffect(() => () => onLines?.(undefined), []);
  return ranLines;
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
function EmptyTrace({ counterexample }: { counterexample: Counterexample }) {
  const { program, position, exception, trace: { nodes } } = counterexample;
  return (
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
      {program !== "" && position && <SourceLines source={program} lines={[position.line]} />}
    </div>
  );
}
