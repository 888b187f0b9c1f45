import { type Verdict, VerdictLabel } from "./VerdictLabel.tsx";
import { Timestamp } from "./Timestamp.tsx";

export interface PastVerdict {
  readonly id: string;
  readonly verdict: string;
  readonly score: number;
  readonly createdAt: string;
  readonly replacedAt: string;
  /** The instructor's reason for the change; may be empty. */
  readonly reason: string;
}

/** Lists earlier verdicts of a submission, and why they changed. */
export function PastVerdicts(
  { past, showsPoints }: { past: readonly PastVerdict[]; showsPoints: boolean },
) {
  if (past.length === 0) return null;
  return (
    <section
      aria-label="Earlier verdicts"
      class="mt-8 rounded-xl border border-line bg-panel px-5 py-4"
    >
      <h2 class="text-lg font-semibold">Graded again</h2>
      <p class="mt-1 text-[0.9375rem] text-muted">
        An instructor had this program graded again. Earlier verdicts:
      </p>
      <ol class="mt-3 space-y-3">
        {past.map(({ id, verdict, score, createdAt, replacedAt, reason }) => (
          <li key={id} class="border-t border-line pt-3 text-[0.9375rem]">
            <VerdictLabel verdict={verdict as Verdict} />
            {showsPoints && <span class="ml-2 tabular-nums">{`${score} of 100 points`}</span>}
            <span class="block text-sm text-muted">
              From <Timestamp iso={createdAt} /> until <Timestamp iso={replacedAt} />
            </span>
            {reason !== "" && (
              <p class="mt-1 whitespace-pre-line break-words font-serif italic">“{reason}”</p>
            )}
          </li>
        ))}
      </ol>
    </section>
  );
}
