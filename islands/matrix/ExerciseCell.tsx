import { VerdictIcon } from "@/components/VerdictLabel.tsx";
import { formatCount } from "@/lib/format_count.ts";
import type { MatrixCell, MatrixExercise, MatrixRow } from "@/lib/matrix_view.ts";

/** A cell of the matrix. Its symbols are also described in words, for screen readers and as a tooltip. */
export function ExerciseCell({ row, exercise: { slug, title }, learnerUrl, isAlone }: {
  row: MatrixRow;
  exercise: MatrixExercise;
  learnerUrl: string | undefined;
  /** Whether this is the only exercise shown, which leaves room for the due time and the reason. */
  isAlone: boolean;
}) {
  const cell = row.cells.find((each) => each.slug === slug);
  const isExcused = row.excused.includes(slug);
  const [help, behind, ownDue] = [row.needsHelp[slug], row.overdue[slug], row.ownDueTexts[slug]];
  const missed = row.missed.includes(slug) && "missed: can no longer earn points";
  const need = missed || (help ? `needs help: ${help}` : behind && `behind: ${behind}`);
  const due = ownDue ? `more time until ${ownDue}` : row.dueText && `due ${row.dueText}`;
  const checkoff = row.checkoffs[slug];
  const draftText = row.draftTexts[slug];
  if (!cell && !draftText && !checkoff && !isExcused && !need && !due && !isAlone) return <td />;
  const progress = draftText ? `Working, ${draftText}` : "Not begun";
  const state = isExcused ? "Excused" : row.hasJoined ? progress : "";
  const failure = cell?.stuckAt && `fails first at ${cell.stuckAt}`;
  const description = [cell ? describeResult(cell) : state, need, failure, checkoff?.text, due]
    .filter(Boolean)
    .join(", ");
  return (
    <td class="p-1 lg:py-0.5">
      {/* The name leads to the same page, so the Tab key skips the cells. */}
      <a
        href={learnerUrl}
        tabindex={-1}
        title={description}
        class={`grid items-center lg:min-h-[2rem] rounded-md px-2 py-1 lg:py-0 [&[href]:hover]:bg-sunken ${
          help ? "bg-warn/10" : ""
        }`}
      >
        <span class="sr-only">{`${title}: ${description}`}</span>
        <span
          aria-hidden="true"
          class={`grid items-center text-xs ${
            isAlone ? "lg:grid-cols-[11rem_14rem_1fr] lg:text-sm" : "whitespace-nowrap"
          }`}
        >
          {cell
            ? <Result {...cell} />
            : <span>{(isAlone || isExcused || draftText) && state}</span>}
          {(isAlone || ownDue) && (
            <span class={ownDue ? "text-accent" : "text-muted"}>{isAlone ? due : "more time"}</span>
          )}
          {isAlone ? <span>{need}</span> : behind && <span class="text-warn">behind</span>}
          {!isAlone && missed && <span class="text-bad">missed</span>}
          {checkoff && (
            <span class={`col-span-full ${checkoff.isNeeded ? "text-warn" : "text-muted"}`}>
              {checkoff.text}
            </span>
          )}
        </span>
      </a>
    </td>
  );
}

function describeResult({ state, score, attempts, isLate, isByHand }: MatrixCell): string {
  return [
    state === "queued" ? "waiting" : state,
    `${score} of 100`,
    formatCount(attempts, "attempt"),
    ...isLate ? ["late"] : [],
    ...isByHand ? ["set by hand"] : [],
  ].join(", ");
}

function Result({ state, score, attempts, isLate, isByHand }: MatrixCell) {
  return (
    <span class="flex items-center gap-1.5 text-xs">
      <VerdictIcon verdict={state} class="h-4 w-4" />
      <span class="text-sm tabular-nums lg:leading-4">{score}</span>
      <span class="text-muted">{`×${attempts}`}</span>
      {isLate && <span class="font-medium text-warn">late</span>}
      {isByHand && <span class="font-medium text-accent">hand</span>}
    </span>
  );
}
