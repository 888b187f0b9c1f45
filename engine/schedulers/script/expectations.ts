import { formatData } from "../../world/format_data.ts";
import type { Moment, Observation } from "../../types.ts";
import type { World } from "../../world/world.ts";
import { runFor } from "./events.ts";
import { giveTime } from "./patience.ts";

const EXPECTATION = /^(?<node>\S+) (?<kind>\S+)(?: (?<fields>\{.*\}))?(?: within (?<ms>\d+)ms)?$/;

/** Stands for a node, if the task does not say which one acts. */
const ANY_NODE = "any";

/**
 * Judges the `expect` lines, by which a script says that it has reached its situation. Keeps each
 * node's last observation of each kind, until an expectation has used it. What is saved stays true.
 */
export class Expectations {
  readonly #observations = new Map<string, Observation>();

  observe({ node }: Moment, observation: Observation): undefined {
    this.#observations.set(`${node} ${observation.kind}`, observation);
    this.#observations.set(`${ANY_NODE} ${observation.kind}`, observation);
  }

  /**
   * Gives a node time to do what is expected, and returns how the run differs from it, if it does.
   *
   * @param runsOnMs time for which the whole cluster may run, if the line allows less.
   */
  findDifference(world: World, expectation: string, runsOnMs: number): string | undefined {
    const { node, kind, fields = "{}", ms = "0" } = EXPECTATION.exec(expectation)?.groups ?? {};
    const isKnown = node === ANY_NODE || world.nodes.includes(node);
    if (!isKnown) throw new SyntaxError('expected "expect NODE KIND", and then fields as JSON');
    const key = `${node} ${kind}`;
    const expected: unknown = JSON.parse(fields);
    const isDone = (): boolean => hasFields(this.#observations.get(key), expected);
    const untilMs = world.nowMs + Math.max(Number(ms), runsOnMs);
    if (node !== ANY_NODE) giveTime(world, world.indexOf(node), { isDone });
    while (!isDone() && !world.isOver && world.nowMs < untilMs) runFor(world, 1);
    const holds = isDone();
    const last = this.#observations.get(key);
    if (kind !== "save") this.#observations.delete(key);
    if (holds) return undefined;
    return last === undefined ? `${node} has no new ${kind}` : `the last is ${formatData(last)}`;
  }
}

/** Returns whether a value has all the expected fields, at any depth. Arrays must be equally long. */
function hasFields(value: unknown, expected: unknown): boolean {
  if (typeof expected !== "object" || expected === null) return value === expected;
  if (typeof value !== "object" || value === null) return false;
  if (Array.isArray(expected) && (value as unknown[]).length !== expected.length) return false;
  return Object.entries(expected).every(([key, field]) =>
    hasFields((value as Record<string, unknown>)[key], field)
  );
}
