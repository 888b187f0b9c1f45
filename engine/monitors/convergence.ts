import type { Data, Moment, Monitor, Observation, Progress, Violation } from "../types.ts";
import { assertCallbacks } from "./assert_options.ts";
import { canonicalText, formatValue } from "./canonical_text.ts";

export interface ConvergenceOptions {
  /** Returns the node's value if the observation shows it, and undefined otherwise. */
  readonly read: (observation: Observation) => Data | undefined;
}

/**
 * Strong eventual consistency: replicas that have received the same updates have the same value
 * (Shapiro, Preguiça, Baquero and Zawirski, "Conflict-free replicated data types", SSS 2011).
 * Compares the last value of each node at the end of a run that settled, when every update has
 * reached every replica. `read` must return equal data for values that mean the same.
 */
export function convergence(options: ConvergenceOptions): Monitor {
  assertCallbacks("convergence", options, ["read"]);
  return new Convergence(options);
}

class Convergence implements Monitor {
  /** By node: its last value, and the step at which it first showed that value. */
  readonly values = new Map<string, { value: string; step: number }>();
  hasSettled = false;

  constructor(readonly options: ConvergenceOptions) {}

  observe({ node, step }: Moment, observation: Observation): undefined {
    if (observation.kind === "settle") this.hasSettled = true;
    const value = this.options.read(observation);
    if (value === undefined) return;
    const text = canonicalText(value);
    if (text !== this.values.get(node)?.value) this.values.set(node, { value: text, step });
  }

  finish(): Violation | undefined {
    if (!this.hasSettled) return;
    const [first, ...others] = [...this.values].sort(([one], [other]) => one < other ? -1 : 1);
    if (first === undefined) return;
    const differing = others.find(([, { value }]) => value !== first[1].value);
    if (differing === undefined) return;
    const [one, other] = [first, differing].sort((left, right) => left[1].step - right[1].step);
    return {
      message:
        `The replicas never agree: ${one[0]} ends with ${formatValue(one[1].value)} at step ` +
        `${one[1].step}, ${other[0]} with ${formatValue(other[1].value)} at step ${other[1].step}.`,
      steps: [one[1].step, other[1].step],
      nodes: [one[0], other[0]],
    };
  }

  hasJudged(): boolean {
    return this.hasSettled && this.values.size > 1;
  }

  describeProgress(): Progress {
    return {};
  }
}
