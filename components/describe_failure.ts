import type { Counterexample } from "@/engine/types.ts";

/**
 * Returns what went wrong in a failed check. Removes the check's promise from the end of the
 * message, since it is shown next to it.
 */
export function describeFailure({ promise, message, counterexample }: {
  readonly promise: string;
  readonly message: string;
  readonly counterexample?: Counterexample | null;
}): string {
  // The engine blames a node, since a learner's monitor runs inside the handlers of the nodes.
  if (counterexample?.exception && counterexample.trace.slug.startsWith("judge-")) {
    const { culprit, exception } = counterexample;
    return `Your monitor threw an exception at step ${culprit}: ${exception.text}.`;
  }
  return (message.endsWith(promise) && message.slice(0, -promise.length).trim()) || message;
}
