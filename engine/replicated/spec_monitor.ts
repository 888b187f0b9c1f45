import type { RunContext } from "../suite.ts";
import type { Moment, Monitor, Observation, Violation } from "../types.ts";
import { selectKinds } from "../world/observed_kinds.ts";
import { CausalHistory, FOLLOWED_KINDS, type ObservedRead, type Update } from "./causal_history.ts";

/**
 * Checks a value against the updates that its replica had seen. Returns undefined if it is right.
 */
export type Spec<Body> = (
  read: ObservedRead,
  seenUpdates: readonly Update<Body>[],
) => Violation | undefined;

/**
 * Checks every value that a replica shows. The specification of a data type is a function of the
 * updates and their causal order (Burckhardt, Gotsman, Yang and Zawirski, "Replicated data types:
 * specification, verification, optimality", POPL 2014).
 */
export function specMonitor<Body>(spec: Spec<Body>): (runContext: RunContext) => Monitor {
  return () => new SpecMonitor(spec);
}

class SpecMonitor<Body> implements Monitor {
  readonly observedKinds = selectKinds(...FOLLOWED_KINDS);
  readonly history = new CausalHistory<Body>();
  hasSeenRead = false;

  constructor(readonly spec: Spec<Body>) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const read = this.history.follow(moment, observation);
    this.hasSeenRead ||= read !== undefined;
    return read && this.spec(read, this.history.known(read));
  }

  hasJudged(): boolean {
    return this.hasSeenRead;
  }
}
