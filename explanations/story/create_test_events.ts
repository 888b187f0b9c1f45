import type { Counterexample, TraceEvent } from "@/engine/types.ts";

/** Returns an event with defaults for all fields that a test does not need. */
export function createTestEvent(step: number, rest: Partial<TraceEvent>): TraceEvent {
  return {
    step,
    timeMs: step,
    node: "n1",
    kind: "fire",
    causes: [],
    effects: [],
    changes: [],
    ...rest,
  };
}

/** Returns a counterexample with these events, on two nodes. */
export function createTestCounterexample(
  events: readonly TraceEvent[],
  rest: Partial<Counterexample> = {},
): Counterexample {
  return {
    check: "",
    plan: "",
    seed: 1,
    schedule: [],
    program: "",
    trace: {
      version: 1,
      slug: "",
      seed: 1,
      nodes: ["n1", "n2"],
      events,
    } as Counterexample["trace"],
    culprit: events.length,
    slice: [],
    ...rest,
  };
}
