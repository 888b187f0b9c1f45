import { useMemo } from "preact/hooks";
import { ButtonLink } from "@/components/Button.tsx";
import { LimitNotes } from "@/components/failure/LimitNotes.tsx";
import { orderChecks } from "@/components/failure/order_checks.ts";
import { ProgramOutput } from "@/components/ProgramOutput.tsx";
import { ProgramWarnings } from "@/components/ProgramWarnings.tsx";
import { describeFailure } from "@/explanations/results/describe_failure.ts";
import { hasHeld } from "@/engine/scoring/has_held.ts";
import type { CheckResult, Output, SourcePosition } from "@/engine/types.ts";
import type { ProgramWarning } from "@/engine/world/guest.ts";
import { describeDeepCheck, describeFindingEffect } from "@/lib/deep_check_state.ts";
import { GradingProgress } from "../live/GradingProgress.tsx";
import MistakeHint from "../MistakeHint.tsx";
import { Demos } from "../trace_viewer/Demos.tsx";
import type { Submission } from "./api_client.ts";
import { CheckRuns } from "./CheckRuns.tsx";
import { HelpOffer } from "./HelpOffer.tsx";
import { JumpButton } from "./JumpButton.tsx";
import { listChecks } from "./list_checks.ts";
import { PassNote } from "./PassNote.tsx";
import { StagePass } from "./StageNotes.tsx";
import { useDeepCheck } from "./use_deep_check.ts";
import type { RunStatus } from "./use_run_result.ts";
import type { Workspace } from "./use_workspace.ts";

// A learner who returns after a pass sees the note before any result.
export { PassNote };

const UNSEEN_PASS_TEXT = "One of your submissions has passed in the meantime: see Attempts.";

export interface ResultDetailsProps {
  readonly workspace: Workspace;
  readonly hasPassed: boolean;
}

/** Everything below the summary of a result: each check with its run, and where to go next. */
export function ResultDetails({ workspace, hasPassed }: ResultDetailsProps) {
  const { slug } = workspace.exercise;
  const { status, language, help, jump, display, program: { read } } = workspace;
  const graded = status.kind === "graded" ? status : undefined;
  const deepCheck = useDeepCheck(graded?.submission);
  const checks = useMemo(() => listOrderedChecks(status), [status])
    .filter(({ name }) => !deepCheck?.failures.some((failure) => failure.name === name));
  const ran = status.kind === "ran" ? status : undefined;
  const { stages, stats } = ran?.outcome.kind === "done" ? ran.outcome : {};
  return (
    <>
      {status.kind === "refused" && status.isMembersOnly && <WaysIn {...workspace.exercise} />}
      <div aria-live="polite">
        {workspace.hasUnseenPass && <p class="px-4 pb-2 text-sm font-medium">{UNSEEN_PASS_TEXT}</p>}
      </div>
      <Warnings workspace={workspace} />
      <LimitNotes checks={listChecks(status)} class="mx-4 mb-2" />
      <HelpOffer workspace={workspace} />
      {hasPassed && stages && <StagePass workspace={workspace} result={stages} />}
      {graded && <Finding workspace={workspace} submission={{ ...graded.submission, deepCheck }} />}
      {hasPassed && graded !== undefined && (
        <PassNote exercise={workspace.exercise} isNew={!graded.isEarlier} deepCheck={deepCheck} />
      )}
      <p class="pb-3 pl-[3.125rem] empty:hidden">
        <JumpButton place={findErrorPosition(status)} jump={jump} />
      </p>
      <ProgramOutput {...findOutput(status)} class="program-output px-4 pb-2" />
      {hasPassed && !graded?.isEarlier && (
        <Demos
          slug={slug}
          language={language}
          readProgram={read}
          display={display}
          opening={stages?.demo}
          offersOthers={!stages?.hasMore}
        />
      )}
      {checks.length > 0 && (
        <CheckRuns
          key={getResultKey(status)}
          language={language}
          checks={checks}
          submission={status.kind === "grading" ? status.id : graded?.submission.id}
          // An open check replays its run on the server, so wait until the learner asks for that.
          startsClosed={graded?.isQuiet ?? false}
          stats={hasPassed ? stats : undefined}
          readProgram={read}
          help={help}
          mistakeHint={graded?.submission.verdict?.verdict === "failed" && (
            <MistakeHint submissionId={graded.submission.id} class="min-w-0 leading-snug" />
          )}
          jump={jump}
          display={display}
        />
      )}
      {status.kind === "grading" && (
        <GradingProgress
          status={status.gradingStatus}
          createdAt={status.createdAt}
          isBrief={checks.length > 0}
          class="px-4 py-2"
        />
      )}
    </>
  );
}

/** Links for a visitor of a closed site. */
function WaysIn({ slug, hasAccount }: Workspace["exercise"]) {
  const query = new URLSearchParams({ from: `/exercises/${slug}` });
  return (
    <p class="flex flex-wrap gap-2 px-4 py-2">
      <ButtonLink href={hasAccount ? "/account" : `/account/sign-up?${query}`}>
        Join a class
      </ButtonLink>
      {!hasAccount && (
        <ButtonLink href={`/account/sign-in?${query}`} kind="secondary">Sign in</ButtonLink>
      )}
    </p>
  );
}

/** Says why a result has not passed, for screen readers. Empty if no check gives a reason. */
export function describeFirstFailure(status: RunStatus): string {
  const first = listOrderedChecks(status).at(0);
  return first === undefined || hasHeld(first) ? "" : describeFailure(first);
}

function listOrderedChecks(status: RunStatus): CheckResult[] {
  const shown = status.kind === "graded" ? status.firstFailure : undefined;
  return orderChecks(listChecks(status), shown);
}

/** The runs with which the deep check has broken a program that passed. */
function Finding(
  { workspace, submission: { id, deepCheck } }: { workspace: Workspace; submission: Submission },
) {
  const { exercise, language, help, jump, display, program: { read } } = workspace;
  if (deepCheck?.state !== "failed") return null;
  return (
    <div class="deep-finding mb-3 border-b border-line">
      <p role="alert" class="border-t border-line bg-warn/10 px-4 py-2 text-[0.9375rem]">
        <strong class="font-semibold">{describeDeepCheck(deepCheck)}</strong>{" "}
        {describeFindingEffect(exercise.showsPoints)}
      </p>
      <CheckRuns
        key={id}
        language={language}
        checks={orderChecks(deepCheck.failures)}
        submission={id}
        // It may arrive at any time, and an open run would move the pane and mark lines.
        startsClosed
        readProgram={read}
        help={help}
        jump={jump}
        display={display}
      />
    </div>
  );
}

function Warnings({ workspace: { status, jump } }: { workspace: Workspace }) {
  return (
    <ProgramWarnings
      warnings={findWarnings(status)}
      renderLine={(line) => (
        <button
          type="button"
          onClick={() => jump({ line })}
          class="text-accent underline decoration-1 underline-offset-4 hover:decoration-2"
        >
          line {line}
        </button>
      )}
      class="mx-4 mb-2"
    />
  );
}

function findWarnings(status: RunStatus): readonly ProgramWarning[] | undefined {
  if (status.kind === "graded") return status.submission.verdict?.warnings;
  return status.kind === "ran" && status.outcome.kind === "done"
    ? status.outcome.warnings
    : undefined;
}

/** Returns the output of the simplest public run, unless failed checks show their own. */
function findOutput(status: RunStatus): { output: Output | undefined; about?: string } {
  const hasOwnOutput = listChecks(status).some(({ counterexample }) => counterexample?.output);
  if (hasOwnOutput || status.kind !== "ran" || !("output" in status.outcome)) {
    return { output: undefined };
  }
  const { output } = status.outcome;
  const isOfRun = output?.lines.some(({ step }) => step !== undefined);
  return { output, about: isOfRun ? "of the first run" : undefined };
}

/** Returns where a program that cannot be loaded has its error. Checks have their own positions. */
function findErrorPosition(status: RunStatus): SourcePosition | undefined {
  if (status.kind === "graded") return status.submission.verdict?.position;
  return status.kind === "ran" && "position" in status.outcome
    ? status.outcome.position
    : undefined;
}

let lastKey = 0;
const resultKeys = new WeakMap<RunStatus, number>();

/**
 * Returns a different key for each result, so that each one starts with its first failed check
 * open. A verdict has the key of its first failure, whose run the learner may be reading.
 */
function getResultKey(status: RunStatus): number | string {
  if (status.kind === "grading") return status.id;
  if (status.kind === "graded" && !status.isEarlier) return status.submission.id;
  const key = resultKeys.get(status) ?? ++lastKey;
  resultKeys.set(status, key);
  return key;
}
