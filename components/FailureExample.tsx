import { CounterexampleStep } from "./CounterexampleStep.tsx";
import { VerdictIcon } from "./VerdictLabel.tsx";

/**
 * The failure shown on the home page: a program that stores its term but not its vote. A test keeps
 * it equal to the grader's current output.
 */
export const failureExample = {
  slug: "raft-election",
  check: "one-vote-per-term",
  promise: "A node votes for at most one candidate per term, even if it crashes in between.",
  observation: "n1 voted twice in term 5: for n2 at step 2 and for n3 at step 6. " +
    "In between, it crashed at step 3.",
  steps: [
    { node: "n2", kind: "command", text: "asks n1 for its vote in term 5" },
    { node: "n1", kind: "deliver", text: "says yes, and stores the term" },
    { node: "n1", kind: "crash", text: "crashes" },
    { node: "n1", kind: "restart", text: "comes back, and remembers no vote" },
    { node: "n3", kind: "command", text: "asks n1 for its vote in term 5" },
    { node: "n1", kind: "deliver", text: "says yes again" },
  ],
} as const;

/** An example of a failed check, on the home page. */
export function FailureExample() {
  const { promise, observation, steps } = failureExample;
  return (
    <figure class="rounded-xl border border-line bg-panel">
      <figcaption class="border-b border-line px-5 py-3 text-sm text-muted sm:px-6">
        The result for a Raft node that stores its term, but not its vote
      </figcaption>
      <div class="px-5 py-5 sm:px-6">
        <p class="flex gap-3 font-semibold">
          <VerdictIcon verdict="failed" class="mt-0.5 h-5 w-5" />
          {promise}
        </p>
        <p class="mt-3 font-serif text-lg leading-snug">{observation}</p>
        <ol class="ml-1 mt-5 border-l-2 border-line text-[0.9375rem]">
          {steps.map(({ node, text }, index) => (
            <CounterexampleStep
              key={index}
              step={index + 1}
              node={node}
              isCulprit={index === steps.length - 1}
            >
              {text}
            </CounterexampleStep>
          ))}
        </ol>
      </div>
    </figure>
  );
}
