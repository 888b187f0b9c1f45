/** The globals that give a program its node's random numbers and clock. */
import { createDate } from "./create_date.ts";

export interface NodeSources {
  readonly random: () => number;
  readonly now: () => number;
}

export type Globals = Readonly<Record<string, unknown>>;

/** Returns frozen globals for one node. All that it does not replace come from `shared`. */
export function createNodeGlobals(shared: Globals, { random, now }: NodeSources): Globals {
  const values = {
    Math: Object.create(shared.Math as object, { random: { value: Object.freeze(random) } }),
    Date: createDate(now),
    performance: { now: Object.freeze(now), timeOrigin: 0 },
  };
  const globals = Object.create(shared);
  for (const [name, value] of Object.entries(values)) {
    Object.defineProperty(globals, name, { value: Object.freeze(value) });
  }
  return Object.freeze(Object.defineProperty(globals, "globalThis", { value: globals }));
}
