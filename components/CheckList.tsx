import type { ComponentChildren } from "preact";
import type { CheckResult } from "@/engine/types.ts";
import type { CheckHints } from "@/lib/check_hints/check_hints.ts";
import { CheckHint } from "./CheckHint.tsx";
import { Chevron } from "./Chevron.tsx";
import { CounterexampleSteps } from "./CounterexampleSteps.tsx";
import { describeCoverage } from "@/explanations/results/describe_coverage.ts";
import { describeFailure } from "@/explanations/results/describe_failure.ts";
import { ProgramOutput } from "./ProgramOutput.tsx";
import { sortChecks } from "@/explanations/results/sort_checks.ts";
import { VerdictIcon } from "./VerdictLabel.tsx";

export interface CheckListProps {
  readonly checks: readonly CheckResult[];
  readonly checkHints?: CheckHints;
  /** Start of each check's id, for a page with two lists. Default: "check". */
  readonly anchorPrefix?: string;
  /** Returns a link or button for replaying a check's counterexample. */
  readonly renderReplayLink?: (check: CheckResult) => ComponentChildren;
}

/**
 * All checks of a verdict, failed ones first. The first failed one is open and shows its
 * counterexample.
 */
export function CheckList(
  { checks, checkHints, anchorPrefix = "check", renderReplayLink }: CheckListProps,
) {
  return (
    <ul class="divide-y divide-line rounded-xl border border-line bg-panel">
      {sortChecks(checks).map((check, index) => (
        <li key={check.name} id={`${anchorPrefix}-${check.name}`}>
          <details open={index === 0 && check.verdict !== "passed"} class="group">
            <summary class="flex items-start gap-3 px-4 py-3.5 hover:bg-sunken sm:px-5">
              <VerdictIcon verdict={check.verdict} class="mt-px h-6 w-6" />
              <span class="min-w-0 flex-1">
                <span class="block font-medium">{check.promise}</span>
                {check.message !== "" && (
                  <span class="mt-1 block break-words text-[0.9375rem] leading-snug text-muted group-open:hidden">
                    {describeFailure(check)}
                  </span>
                )}
              </span>
              <Chevron class="mt-1 shrink-0 text-muted" />
            </summary>
            <div class="space-y-4 px-4 pb-5 sm:px-5 sm:pl-14">
              {check.message !== "" && (
                <p class="max-w-[65ch] whitespace-pre-line break-words font-serif text-lg leading-snug">
                  {describeFailure(check)}
                </p>
              )}
              {check.verdict === "failed" && (
                <CheckHint
                  checkHints={checkHints}
                  failure={check}
                  place={index === 0 ? "first" : "later"}
                  class="max-w-[65ch]"
                />
              )}
              {check.counterexample !== null && (
                <>
                  {renderReplayLink?.(check)}
                  <ProgramOutput output={check.counterexample.output} />
                  <CounterexampleSteps {...check} counterexample={check.counterexample} />
                </>
              )}
              <Coverage check={check} />
            </div>
          </details>
        </li>
      ))}
    </ul>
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
