import { LineDiff } from "@/components/LineDiff.tsx";
import { type Verdict, VerdictLabel } from "@/components/VerdictLabel.tsx";
import { getLanguage } from "@/languages/languages.ts";
import type { TimelineEntry } from "./timeline.ts";
import { formatCount } from "@/lib/format_count.ts";
import { isLate } from "../due_times/due_time.ts";
import { formatInTimeZone } from "../due_times/zoned_time.ts";
import type { UncountedSubmission } from "./uncounted_submissions.ts";

interface TimelineProps {
  readonly attempts: readonly TimelineEntry[];
  readonly attemptsShownMax: number;
  readonly uncounted: readonly UncountedSubmission[];
  /** When the exercise is due for this learner. */
  readonly dueAt: string | null;
  readonly pageUrl: string;
  readonly timeZone: string;
}

/** All attempts, newest first, each with its changes since the previous one. */
export function AttemptTimeline(
  { attempts, attemptsShownMax, uncounted, dueAt, pageUrl, timeZone }: TimelineProps,
) {
  const shownAttempts = attempts.slice(0, attemptsShownMax).map((attempt, index) => ({
    attempt,
    timeZone,
    previous: attempts.at(index + 1),
    whyUncounted: uncounted.find(({ id }) => id === attempt.id)?.reason,
    isLate: dueAt !== null && isLate(attempt.created_at, dueAt),
  }));
  return (
    <section class="mt-10">
      <h3 class="text-xl font-semibold tracking-tight">Attempts</h3>
      {shownAttempts.length === 0 && <p class="mt-4 text-muted">No submissions.</p>}
      <ol class="mt-5 space-y-5 border-l-2 border-line pl-6">
        {groupRepeats(shownAttempts).map(([newest, ...repeats]) => (
          <li key={newest.attempt.id}>
            <Attempt {...newest} previous={repeats.length === 0 ? newest.previous : undefined} />
            {repeats.length > 0 && (
              <details class="mt-2 space-y-3">
                <summary class="text-sm font-medium text-accent hover:underline">
                  {`${
                    formatCount(repeats.length, "earlier attempt")
                  } with the same program and result`}
                </summary>
                {repeats.map((each) => <Attempt key={each.attempt.id} {...each} />)}
              </details>
            )}
          </li>
        ))}
      </ol>
      {attempts.length > attemptsShownMax && (
        <p class="mt-6 font-medium text-accent">
          <a href={`${pageUrl}&before=${shownAttempts.at(-1)!.attempt.id}`} class="hover:underline">
            Older
          </a>
        </p>
      )}
    </section>
  );
}

interface AttemptProps {
  readonly whyUncounted: string | undefined;
  readonly attempt: TimelineEntry;
  readonly previous: TimelineEntry | undefined;
  readonly isLate: boolean;
  readonly timeZone: string;
}

/** Groups attempts in a row that differ only in their time. One with comments starts a group. */
function groupRepeats(attempts: readonly AttemptProps[]): AttemptProps[][] {
  const identify = (
    { attempt: { source, verdict, score, failed }, isLate, whyUncounted }: AttemptProps,
  ): string => JSON.stringify([source, verdict, score, failed, isLate, whyUncounted]);
  const groups: AttemptProps[][] = [];
  for (const each of attempts) {
    const last = groups.at(-1);
    if (last && each.attempt.comments === 0 && identify(last[0]) === identify(each)) {
      last.push(each);
    } else groups.push([each]);
  }
  return groups;
}

function Attempt({ attempt, previous, isLate, whyUncounted, timeZone }: AttemptProps) {
  const { id, state, verdict, score, created_at, failed, comments } = attempt;
  const displayedVerdict = state === "done" && verdict !== null
    ? verdict as Verdict
    : state as Verdict;
  return (
    <div>
      <p class="flex flex-wrap items-baseline gap-x-4 gap-y-1">
        <a href={`/teach/submissions/${id}`} class="hover:underline">
          <VerdictLabel verdict={displayedVerdict} />
        </a>
        {score !== null && <span class="tabular-nums">{`${score} of 100`}</span>}
        <span class="text-[0.9375rem] text-muted">{formatInTimeZone(created_at, timeZone)}</span>
        {isLate && <span class="font-medium text-warn">late</span>}
        {comments > 0 && (
          <span class="text-[0.9375rem]">
            {`${comments} ${comments === 1 ? "comment" : "comments"}`}
          </span>
        )}
      </p>
      {whyUncounted !== undefined && (
        <p class="mt-1 text-[0.9375rem] font-medium text-warn">
          {`Does not count, because it ${whyUncounted}.`}
        </p>
      )}
      {failed.length > 0 && (
        <ul class="mt-1 flex flex-wrap gap-x-4 gap-y-1 font-mono text-[0.8125rem]">
          {failed.map((check_name) => (
            <li key={check_name}>
              <a
                href={`/teach/submissions/${id}?check=${check_name}#check-${check_name}`}
                class="text-accent underline decoration-1 underline-offset-4 hover:decoration-2"
              >
                {check_name}
              </a>
            </li>
          ))}
        </ul>
      )}
      {previous !== undefined && <ChangesSincePrevious before={previous} after={attempt} />}
    </div>
  );
}

function ChangesSincePrevious(
  { before, after }: { before: TimelineEntry; after: TimelineEntry },
) {
  if (before.language !== after.language) {
    const [from, to] = [before, after].map(({ language }) => getLanguage(language).title);
    return <p class="mt-2 text-sm text-muted">{`Switched from ${from} to ${to}.`}</p>;
  }
  if (before.source === after.source) {
    return <p class="mt-2 text-sm text-muted">Same program as before.</p>;
  }
  return (
    <details class="mt-2">
      <summary class="text-sm font-medium text-accent hover:underline">What changed</summary>
      <div class="mt-2">
        <LineDiff
          before={before.source}
          after={after.source}
          label={`What changed with attempt ${after.id}`}
        />
      </div>
    </details>
  );
}
