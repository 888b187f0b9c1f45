import type { Moment, NodeId, Observation } from "../types.ts";

interface Crash {
  readonly step: number;
  readonly description: string;
}

/**
 * Remembers the last crash of each node, for the messages of violations. Stays empty in a search,
 * which has no step numbers: there, crashes would only multiply the states.
 */
export class LastCrashes {
  readonly crashes = new Map<NodeId, Crash>();

  observe({ node, step }: Moment, observation: Observation): void {
    if (observation.kind !== "crash" || step === 0) return;
    const { losesUnsynced, isTorn } = observation;
    const description = isTorn
      ? `crashed in the middle of step ${step}`
      : `${losesUnsynced ? "lost power" : "crashed"} at step ${step}`;
    this.crashes.set(node, { step, description });
  }

  /** Returns "crashed at step 3", or undefined if the node has not crashed since the given step. */
  describeCrashSince(node: NodeId, step: number): string | undefined {
    const crash = this.crashes.get(node);
    return crash !== undefined && crash.step >= step ? crash.description : undefined;
  }
}
