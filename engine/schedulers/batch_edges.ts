import { findType } from "../counterexamples/message_type.ts";
import type { Data, Moment, NodeId, Observation, ProvidedCode } from "../types.ts";
import { isProvidedKey, isProvidedMessage, runsProgram } from "../world/provided_code.ts";

/** Steps of one shape are edges if there are at most this many for each command. */
const EDGE_SHARE_MAX = 0.6;
/** Maximum number of edges with the same shape. */
const OCCURRENCES_MAX = 3;
/** A saved object with more fields is treated as a table: only its size matters. */
const FIELDS_MAX = 8;
const DEPTH_MAX = 3;

/** A step in which a node does something that it does not do for every command. */
export interface Edge {
  readonly node: NodeId;
  readonly step: number;
  /** Index of the command that was running. */
  readonly command: number;
  /** The places for a crash inside the step, each as the number of effects before it. */
  readonly crashPoints: number[];
}

interface Step extends Edge {
  /** Descriptions of the effects that can outlast a crash, without direct repeats. */
  readonly shape: string[];
}

/**
 * Watches a run with many similar commands, and finds the steps that differ from their neighbors:
 * those in which a program reserves a block, begins a page, syncs or compacts.
 */
export class EdgeFinder {
  /** Index of the command that is running. */
  command = 0;
  readonly #steps: Step[] = [];
  /** By node and key: the last value on the disk. */
  readonly #values = new Map<string, Data>();
  #current: Step | undefined;
  #effectCount = 0;
  /** By node: the exercise's code, whose effects don't count. */
  readonly provided = new Map<NodeId, ProvidedCode | undefined>();

  observe({ node, step }: Moment, observation: Observation): undefined {
    const { kind } = observation;
    if (kind === "deliver" || kind === "fire" || kind === "command") {
      this.#current = { node, step, command: this.command, crashPoints: [0], shape: [] };
      this.#effectCount = 0;
      return;
    }
    this.#effectCount++;
    const description = this.#describeEffect(node, observation);
    if (description === undefined || this.#current?.step !== step) return;
    const { shape, crashPoints } = this.#current;
    if (shape.length === 0) this.#steps.push(this.#current);
    // In a series of similar effects, only the first and the last get a crash.
    if (shape.at(-1) !== description) shape.push(description);
    else if (crashPoints.length > shape.length + 1) crashPoints.pop();
    crashPoints.push(this.#effectCount);
  }

  /** Returns the first edge of each shape, then the second of each, and so on. */
  listEdges(): Edge[] {
    // The first command differs in most programs, since it finds an empty disk.
    const laterSteps = this.#steps.filter(({ command }) => command > 0);
    const groups = new Map<string, Step[]>();
    for (const step of laterSteps) {
      const key = `${step.node} ${step.shape.join()}`;
      if (!groups.has(key)) groups.set(key, []);
      groups.get(key)!.push(step);
    }
    const rare = [...groups.values()].filter(({ length }) =>
      length <= EDGE_SHARE_MAX * this.command
    );
    return Array.from(
      { length: OCCURRENCES_MAX },
      (_, index) => rare.flatMap((steps) => steps[index] ?? []),
    ).flat();
  }

  #describeEffect(node: NodeId, effect: Observation): string | undefined {
    const { kind } = effect;
    const code = this.provided.get(node);
    if (!runsProgram(code)) return undefined;
    if (kind === "sync" || kind === "apply" || kind === "reply") return kind;
    if (kind === "send") {
      const { to, message } = effect;
      if (isProvidedMessage(code, to, message)) return undefined;
      return typeof message === "object" ? `send ${withoutNumbers(findType(message))}` : "send";
    }
    if ((kind !== "save" && kind !== "write") || isProvidedKey(code, effect.key)) return undefined;
    const place = `${node} ${effect.key}`;
    const change = describeChange(this.#values.get(place), effect.value, DEPTH_MAX);
    this.#values.set(place, effect.value);
    return `${kind} ${withoutNumbers(effect.key)} ${change}`;
  }
}

/** Says which parts of a saved value have changed, grown or shrunk, but not by how much. */
function describeChange(before: Data, after: Data, depth: number): string {
  if (before === after) return "same";
  if (before === undefined || before === null) return "new";
  if (after === undefined || after === null) return "gone";
  if (typeof before !== "object" || typeof after !== "object") return "changed";
  const size = sizeOf(after);
  const growth = Math.sign(size - sizeOf(before));
  // The items of a list move when it shrinks.
  const hasFields = depth > 0 && size <= FIELDS_MAX && (growth === 0 || !Array.isArray(after));
  const changes = (hasFields ? Object.keys(after) : [])
    .filter((field) => Object.hasOwn(before, field))
    .flatMap((field) => {
      const change = describeChange(
        Reflect.get(before, field),
        Reflect.get(after, field),
        depth - 1,
      );
      return change === "same" ? [] : `${withoutNumbers(field)} ${change}`;
    });
  if (growth !== 0) changes.push(growth > 0 ? "larger" : "smaller");
  return changes.length === 0 ? "same" : `{${changes.join()}}`;
}

function sizeOf(value: object): number {
  if (Array.isArray(value)) return value.length;
  return value instanceof Map || value instanceof Set ? value.size : Object.keys(value).length;
}

function withoutNumbers(name: string): string {
  return name.replace(/\d+/g, "#");
}
