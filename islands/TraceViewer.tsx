import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { CulpritMark } from "@/components/CulpritMark.tsx";
import { DataLanguage } from "@/components/DataText.tsx";
import { FailureCause } from "@/components/failure/FailureCause.tsx";
import { type ExerciseHelp, FailureHelp } from "@/components/failure/FailureHelp.tsx";
import { ProgramOutput } from "@/components/ProgramOutput.tsx";
import type { Counterexample } from "@/engine/types.ts";
import { getLanguage } from "@/languages/languages.ts";
import type { SharedRun } from "@/lib/share_link.ts";
import { AnswerPanel } from "./debugger/AnswerPanel.tsx";
import type { CodeDisplay } from "./debugger/shown_step.ts";
import { useDebugger } from "./debugger/use_debugger.ts";
import { WithProgram } from "./debugger/WithProgram.tsx";
import { nameDraft } from "@/lib/draft_name.ts";
import { readDraftText } from "./drafts/page_draft.ts";
import { Branch } from "./trace_viewer/Branch.tsx";
import { BranchBar } from "./trace_viewer/BranchBar.tsx";
import { usePanels } from "./trace_viewer/use_panels.ts";
import { useReplayer } from "./trace_viewer/use_replayer.ts";
import { useRunBranches } from "./trace_viewer/use_run_branches.ts";
import type { ReplayProgram } from "./trace_viewer/WhatIf.tsx";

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
  /**
   * True if the run is shown in class. It then opens at its first step, follows a clicker, and leaves
   * out printed lines, which may name the author.
   */
  readonly isProjected?: boolean;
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

export interface RunProps extends TraceViewerProps {
  readonly display: CodeDisplay;
}

function Run(props: RunProps) {
  const { submission, readProgram, isExample, promise, message, counterexample, language } = props;
  const shared = { promise, message, counterexample, language };
  const replayer = useReplayer(counterexample.trace.slug, getLanguage(language).name, submission);
  const branches = useRunBranches({ shared, replayer, tellsLogs: !props.isProjected });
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
  const draft = readDraftText(nameDraft(trace.slug, language)) ?? "";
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
