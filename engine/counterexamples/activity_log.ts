import type { Data, Moment, Monitor, NodeId, Observation, RepeatedEvent } from "../types.ts";
import { countParts, CUT, type Json, toJson } from "../world/to_json.ts";
import { findType } from "./message_type.ts";

/** Minimum number of similar events that count as a loop. */
const REPEATS_MIN = 3;
/** Maximum length of a field that `shortenValue` leaves complete, as JSON. */
const VALUE_LENGTH_MAX = 300;
/** Maximum number of fields of an object that `shortenValue` keeps. */
const FIELDS_MAX = 24;

/** The notable steps of a node in a run. */
export interface NodeActivity {
  /** The last step at which the node restarted. */
  restartStep?: number;
  /** The last step at which it handled a message, a timer or a command. */
  lastStep?: number;
  /** The last step at which it handled a message or a command. */
  lastInputStep?: number;
  /** The step from which the log counts, if the node handled it, or its last command after that. */
  requestStep?: number;
  /** The other node that it last sent a message to, or received one from. */
  lastContact?: NodeId;
}

/** One call of a handler, with the messages that it sent. */
interface HandlerCall extends Pick<RepeatedEvent, "node" | "kind" | "from" | "step"> {
  readonly timeMs: number;
  readonly payload: Data;
  readonly sends: { readonly to: NodeId; readonly message: Data }[];
}

/** Watches a run, and counts the similar events after a step. */
export class ActivityLog implements Monitor {
  readonly #fromStep: number;
  #fromMs = 0;
  readonly #nodes = new Map<NodeId, NodeActivity>();
  readonly #groups = new Map<string, { step: number; count: number; last: HandlerCall }>();
  #call: HandlerCall | undefined;

  constructor(fromStep: number) {
    this.#fromStep = fromStep;
  }

  observe({ node, step, timeMs }: Moment, observation: Observation): undefined {
    if (step <= this.#fromStep) this.#fromMs = timeMs;
    if (step !== this.#call?.step) this.#endCall();
    const activity = this.activityOf(node);
    const { kind } = observation;
    if (kind === "start" && observation.restarted) activity.restartStep = step;
    else if (kind === "send") {
      if (observation.to !== node) activity.lastContact = observation.to;
      this.#call?.sends.push(observation);
    } else if (kind === "deliver" || kind === "fire" || kind === "command") {
      const from = kind === "deliver" ? observation.from : undefined;
      const payload = kind === "deliver"
        ? observation.message
        : kind === "fire"
        ? observation.timer
        : observation.command.body;
      if (from !== undefined && from !== node) activity.lastContact = from;
      activity.lastStep = step;
      if (kind !== "fire") activity.lastInputStep = step;
      if (step === this.#fromStep || (kind === "command" && step > this.#fromStep)) {
        activity.requestStep = step;
      }
      this.#call = { node, kind, from, step, timeMs, payload, sends: [] };
    }
  }

  activityOf(node: NodeId): NodeActivity {
    if (!this.#nodes.has(node)) this.#nodes.set(node, {});
    return this.#nodes.get(node)!;
  }

  /** Returns the events that still repeat in the second half of the time up to `endMs`. */
  listRepeats(endMs: number): RepeatedEvent[] {
    this.#endCall();
    return [...this.#groups.values()]
      .filter(({ count, last }) => count >= REPEATS_MIN && 2 * last.timeMs >= this.#fromMs + endMs)
      .map(({ step, count, last: { node, kind, from, payload, sends } }) => ({
        node,
        kind,
        ...from !== undefined && { from },
        payload: shortenValue(toJson(payload)),
        step,
        count,
        sends: [...new Map(sends.map(({ to, message }) => [to, message]))]
          .map(([to, message]) => ({ to, payload: shortenValue(toJson(message)) })),
      }));
  }

  #endCall(): void {
    const call = this.#call;
    this.#call = undefined;
    if (call === undefined || call.step <= this.#fromStep) return;
    const { node, kind, from, payload, sends, step } = call;
    // Names of timers often contain a number, such as that of a request.
    const type = kind === "fire" ? String(payload).replace(/\d+/g, "0") : findType(payload);
    const key = `${node} ${kind} ${from} ${type} ${sends.length > 0 && findType(sends[0].message)}`;
    const group = this.#groups.get(key);
    this.#groups.set(key, {
      step: group?.step ?? step,
      count: (group?.count ?? 0) + 1,
      last: call,
    });
  }
}

/** Shortens the long fields of an object, or else the value itself. */
export function shortenValue(value: Json): Json {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return cutValue(value);
  const fields = Object.entries(value).slice(0, FIELDS_MAX);
  return Object.fromEntries(fields.map(([key, part]) => [key, cutValue(part)]));
}

/** Keeps the last items of a long list, or the first fields of a large object, and marks the cut. */
function cutValue(value: Json): Json {
  if (typeof value !== "object" || value === null) return value;
  const parts = Array.isArray(value) ? Object.entries(value).reverse() : Object.entries(value);
  let length = 0;
  const kept = parts.filter((part) => (length += JSON.stringify(part).length) <= VALUE_LENGTH_MAX);
  if (kept.length === parts.length) return value;
  if (!Array.isArray(value)) return Object.fromEntries([...kept, [CUT, CUT]]);
  return [
    `${CUT} ${countParts(value) - kept.length} more`,
    ...kept.map(([, item]) => item).reverse(),
  ];
}
