import { type CheckHints, findCheckHint } from "@/lib/check_hints/check_hints.ts";

export interface CheckHintProps {
  readonly checkHints: CheckHints | undefined;
  readonly checkName: string;
  readonly class?: string;
}

/** The hint for a failed check, if it has one. It is hidden until the learner opens it. */
export function CheckHint({ checkHints, checkName, class: className = "" }: CheckHintProps) {
  const text = findCheckHint(checkHints, checkName);
  if (text === undefined) return null;
  return (
    <details class={`text-[0.9375rem] ${className}`}>
      <summary class="w-fit text-sm font-semibold text-accent">Hint</summary>
      <p class="pb-1">
        {text.split("`").map((part, index) =>
          index % 2 === 0 ? part : <code key={index} class="text-[0.9em]">{part}</code>
        )}
      </p>
    </details>
  );
}
