/** Plays one run, and catches its failure. */
import "../host/sum_precise.ts";
import assert from "node:assert/strict";
import { createPlan } from "./plan.ts";
import { play } from "./scenario.ts";
import { BrokenRule, type Event, Simulator } from "./simulator.ts";

const USE_SYSTEM = "Nodes get timers and files from `system`, so that the tests can fake them.";

// A node that bypasses `system` must not escape the fake clock.
for (const name of ["setTimeout", "setInterval", "setImmediate", "queueMicrotask"]) {
  Object.assign(globalThis, { [name]: () => assert.fail(USE_SYSTEM) });
}

/** `name` is a seed, and maybe a variant of its plan, as in "7" or "7.12". */
export type Run = { name: string; events: Event[]; failure?: BrokenRule };

export function attempt(name: string, eventsMax = 200_000): Run {
  const [seed, variant = 0] = name.split(".").map(Number);
  const sim = new Simulator(seed * 10_000 + variant, eventsMax);
  Math.random = () => sim.random();
  try {
    play(sim, createPlan(seed, variant));
    return { name, events: sim.events };
  } catch (error) {
    if (error instanceof BrokenRule) return { name, events: sim.events, failure: error };
    const advice = Object(error).syscall ? USE_SYSTEM : "";
    const stack = String(Object(error).stack ?? error).split("\n").slice(0, 4);
    const how = [...stack, advice].join("\n").trim();
    const failure = new BrokenRule("No code throws an exception.", how, sim.events.slice(-1));
    return { name, events: sim.events, failure };
  }
}
