import type { DataTypes, TraceEffect, TraceEvent } from "../types.ts";

/** Effects that other nodes or clients can observe: not the program's state, disk or timers. */
const VISIBLE_EFFECTS: ReadonlySet<TraceEffect["kind"]> = new Set([
  "send",
  "apply",
  "reply",
  "note",
]);

/**
 * Removes private state (storage, timers) from an event, so that the reference run does not reveal
 * the solution's implementation. An allowlist: new event fields are hidden by default.
 */
export function redactPrivateState(event: TraceEvent): TraceEvent {
  const { step, timeMs, node, kind, causes, from, message, payload, types, effects, torn } = event;
  return {
    step,
    timeMs,
    node,
    kind,
    causes,
    from,
    message,
    payload: withoutState(payload),
    ...describeVisibleTypes(payload, types),
    effects: effects.filter((effect) => VISIBLE_EFFECTS.has(effect.kind)).map(redactEffect),
    changes: [],
    ...torn && { torn },
  };
}

function redactEffect({ kind, message, to, name, payload, types }: TraceEffect): TraceEffect {
  return {
    kind,
    message,
    to,
    name,
    payload: withoutState(payload),
    ...describeVisibleTypes(payload, types),
  };
}

/** Removes the private state from a replica's message, which has the form `{ state, knows }`. */
function withoutState(payload: unknown): unknown {
  if (!hasState(payload)) return payload;
  const { state: _state, ...rest } = payload as Record<string, unknown>;
  return rest;
}

/** The types of a replica's state would tell how it is built. */
function describeVisibleTypes(payload: unknown, types?: DataTypes): { types?: DataTypes } {
  if (types === undefined) return {};
  const { state: _state, ...parts } = types.parts ?? {};
  return { types: hasState(payload) ? { kind: types.kind, parts } : types };
}

function hasState(payload: unknown): boolean {
  return "knows" in Object(payload) && "state" in Object(payload);
}
