import type { ComponentChildren } from "preact";
import type { CheckResult } from "@/engine/types.ts";
import { describeCoverage } from "@/explanations/results/describe_coverage.ts";
import { Chevron } from "./Chevron.tsx";
import { FailureCause } from "./failure/FailureCause.tsx";
import { type ExerciseHelp, FailureHelp } from "./failure/FailureHelp.tsx";
import { LimitNotes } from "./failure/LimitNotes.tsx";
import { orderChecks } from "./failure/order_checks.ts";
import { ProgramOutput } from "./ProgramOutput.tsx";
import { RunStory } from "./story/RunStory.tsx";
import { VerdictIcon } from "./VerdictLabel.tsx";

export interface CheckListProps {
  readonly checks: readonly CheckResult[];
  readonly help: ExerciseHelp;
  /** Name of the failed check to show first. Default: the most useful one to fix. */
  readonly firstCheck?: string;
  readonly isForStaff?: boolean;
  /** Start of each check's id, for a page with two lists. Default: "check". */
  readonly anchorPrefix?: string;
  /** Returns a link or button for replaying a check's counterexample. */
  readonly renderReplayLink?: (check: CheckResult) => ComponentChildren;
}

/** All checks of a verdict. One failure is open, and each other check has a line that opens it. */
export function CheckList(props: CheckListProps) {
  const { checks, firstCheck, anchorPrefix = "check" } = props;
  const ordered = orderChecks(checks, checks.find(({ name }) => name === firstCheck));
  return (
    <>
      <LimitNotes checks={checks} class="mb-3" />
      <ul class="divide-y divide-line overflow-hidden rounded-xl border border-line bg-panel">
        {ordered.map((check, index) => (
          <li key={check.name} id={`${anchorPrefix}-${check.name}`} class="check">
            <details open={index === 0 && check.verdict !== "passed"} class="group">
              <summary class="check-line !py-3">
                <VerdictIcon verdict={check.verdict} class="h-5 w-5" />
                <span class="min-w-0 flex-1">{check.promise}</span>
                <Chevron class="mt-0.5 shrink-0 text-muted" />
              </summary>
              <CheckDetails {...props} check={check} />
            </details>
          </li>
        ))}
      </ul>
    </>
  );
}

function CheckDetails(
  { check, help, isForStaff, renderReplayLink }: CheckListProps & { check: CheckResult },
) {
  const { verdict, message, counterexample } = check;
  return (
    <>
      {message !== "" && (
        <FailureCause failure={check}>
          {verdict === "failed" && <FailureHelp help={help} failure={check} />}
          <ProgramOutput output={counterexample?.output} />
        </FailureCause>
      )}
      {counterexample && (
        <RunStory counterexample={counterexample} message={message} isOthers={isForStaff} />
      )}
      <div class="flex flex-wrap items-center gap-x-4 gap-y-2 px-4 py-3 empty:hidden sm:pl-[2.875rem]">
        {counterexample && renderReplayLink?.(check)}
        <Coverage check={check} />
      </div>
    </>
  );
}

/**
 * Says how many runs a check has tried. Shows nothing for the check for exceptions, which has no
 * runs of its own: it watches the runs of all other checks.
 */
function Coverage({ check: { verdict, message, coverage } }: { check: CheckResult }) {
  const coverageText = describeCoverage(coverage);
  if (verdict === "not run" && message === "") {
    return <p class="text-sm text-muted">This check was not judged.</p>;
  }
  if (coverageText === "") return null;
  return <p class="text-sm text-muted">{`Tried ${coverageText}.`}</p>;
}
