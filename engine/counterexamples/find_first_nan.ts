import type { FirstNaN, InitialNodeState, TraceEffect, TraceEvent } from "../types.ts";
import { listParts } from "../world/to_json.ts";

/** Stands for NaN in a trace: see `toJson`. */
const NAN_TEXT = "NaN";

const EFFECT_PLACES: Partial<Record<TraceEffect["kind"], FirstNaN["place"]>> = {
  send: "message",
  save: "disk",
  write: "disk",
  reply: "answer",
  apply: "result",
  note: "result",
};

/**
 * Finds the first NaN that a node has computed. Returns undefined if there is none, or if the test
 * itself passed one in.
 */
export function findFirstNaN(
  events: readonly TraceEvent[],
  start: readonly Pick<InitialNodeState, "node" | "fields">[],
): FirstNaN | undefined {
  const event = events.find((each) => findPath(each) !== undefined);
  if (event === undefined || event.node === null) return undefined;
  for (const { node, fields } of start) {
    const path = findPath(fields);
    if (path !== undefined) return { step: 0, node, place: "field", path: path.join(".") };
  }
  if (findPath(event.payload) !== undefined) return undefined;
  const { step, node } = event;
  const inFields = event.changes.map(({ path, after }) => findPath(after, [path]));
  const places = [
    ...inFields.map((path) => ({ place: "field" as const, path })),
    ...event.effects.map(({ kind, payload }) => ({
      place: EFFECT_PLACES[kind],
      path: findPath(payload),
    })),
  ];
  const { place, path } = places.find(({ path }) => path !== undefined) ?? {};
  return place && path && { step, node, place, path: path.join(".") };
}

function findPath(value: unknown, path: readonly string[] = []): readonly string[] | undefined {
  if (value === NAN_TEXT) return path;
  if (typeof value !== "object" || value === null) return undefined;
  for (const [name, part] of listParts(value)) {
    const found = findPath(part, [...path, name]);
    if (found !== undefined) return found;
  }
}
