import type { CheckHints } from "@/lib/check_hints/check_hints.ts";
import { chooseHint, type Failure } from "@/explanations/hints/choose_hint.ts";

export interface CheckHintProps {
  readonly checkHints: CheckHints | undefined;
  readonly failure: Failure;
  /** The place of the check among a result's failed checks. Omit it for a run shown on its own. */
  readonly place?: "first" | "later";
  readonly class?: string;
}

/**
 * The hint for a failed check, if one fits its run. Only the hint of a result's first failure starts open,
 * since one mistake often fails several checks, and the hints of the others point away from it.
 * That of a stall starts closed, too: the summary of the run says more, and needs the room.
 */
export function CheckHint({ checkHints, failure, place, class: className = "" }: CheckHintProps) {
  const text = chooseHint(checkHints, failure);
  if (text === undefined) return null;
  return (
    <details
      open={place === "first" && failure.counterexample?.stall === undefined}
      class={`text-[0.9375rem] ${className}`}
    >
      <summary class="w-fit text-sm font-semibold text-accent">Hint</summary>
      <p class="pb-1">
        {text.split("`").map((part, index) =>
          index % 2 === 0 ? part : <code key={index} class="text-[0.9em]">{part}</code>
        )}
      </p>
      {place === "later" && (
        <p class="pb-1 text-sm text-muted">
          One mistake often fails several checks. If this hint doesn't fit, start with the first
          failed check.
        </p>
      )}
    </details>
  );
}
