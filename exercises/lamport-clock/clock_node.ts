import {
  assertMethods,
  type Command,
  type Context,
  copyData,
  type Data,
  type Exports,
  formatData,
  markProvided,
  type Node,
  type NodeId,
} from "@/engine/mod.ts";

/** The learner's class and function. Only they know the format of a timestamp. */
export interface Program {
  readonly LamportClock: new (node: NodeId) => Clock;
  compare(one: Data, other: Data): unknown;
}

export interface Clock {
  tick(): Data;
  send(): Data;
  receive(stamp: Data): Data;
}

/** A client's command: a local event, or a message to some other nodes. */
export interface ClockCommand {
  readonly op: "work" | "send";
  /** Number of local events. Only the last one is recorded. Default: 1. */
  readonly times?: number;
  readonly to?: readonly NodeId[];
}

/** A message between nodes. `event` is the id of the event that sent it, for monitors. */
interface ClockMessage {
  readonly event: string;
  readonly stamp: Data;
}

/** One event of the run, as a node records it. */
export interface RecordedEvent {
  /** Unique id: the node and the number of its event, such as `n2.3`. */
  readonly event: string;
  /** Description of the event, such as "local event" or "receipt from n1". */
  readonly what: string;
  readonly stamp: Data;
  /** Id of the event that sent the message, if this event is a receipt. */
  readonly received?: string;
  /** Number of local events that this one stands for. Default: 1. */
  readonly times?: number;
}

/**
 * A timestamp, and its text when the program returned or received it. `of` names the event or
 * message that it belongs to, such as "its local event".
 */
interface KeptTimestamp {
  readonly of: string;
  readonly stamp: Data;
  readonly text: string;
}

/**
 * A node that gets a timestamp for each event from the learner's clock, and records it in the
 * trace. It keeps the newest timestamps, and adds a `changed` note to the trace if the program
 * modifies one of them.
 *
 * Fields are public so that a search can copy them.
 */
export class ClockNode implements Node {
  readonly context: Context;
  readonly program: Program;
  readonly clock: Clock;
  events = 0;
  /** The last three timestamps. Traces show the field by this name, so do not rename it. */
  held: readonly KeptTimestamp[] = [];

  constructor(context: Context, exports: Exports) {
    markProvided(this, { field: "clock", isLibrary: true });
    this.context = context;
    this.program = exports as unknown as Program;
    const clock = new this.program.LamportClock(context.id);
    this.clock = assertMethods(clock, "LamportClock", ["tick", "send", "receive"]);
  }

  onCommand(command: Command): void {
    const { op, times = 1, to = [] } = command.body as ClockCommand;
    if (op === "work") {
      for (let count = 1; count < times; count++) this.clock.tick();
      recordEvent(this, "local event", () => this.clock.tick(), times > 1 ? { times } : {});
      return;
    }
    const message = recordEvent(this, "message", () => this.clock.send());
    for (const peer of to) this.context.send(peer, message);
  }

  onMessage(from: NodeId, message: never): void {
    const { event, stamp } = message as ClockMessage;
    keepTimestamp(this, `${from}'s message`, stamp);
    recordEvent(this, `receipt from ${from}`, () => this.clock.receive(stamp), { received: event });
  }
}

/**
 * Gets an event's timestamp from the clock by calling `requestTimestamp`, and records the event.
 */
function recordEvent(
  node: ClockNode,
  what: string,
  requestTimestamp: () => Data,
  details: Pick<RecordedEvent, "received" | "times"> = {},
): ClockMessage {
  const previousTimestamp = node.held.at(-1);
  const stamp = requestTimestamp();
  const event = `${node.context.id}.${++node.events}`;
  keepTimestamp(node, `its ${what}`, stamp);
  if (previousTimestamp !== undefined) node.program.compare(previousTimestamp.stamp, stamp);
  for (const { of, stamp, text } of node.held) {
    const currentText = formatTimestamp(stamp);
    if (currentText !== text) {
      node.context.note("changed", { of, before: text, after: currentText });
    }
  }
  node.context.note("event", { event, what, stamp, ...details } satisfies RecordedEvent);
  return { event, stamp };
}

/**
 * Remembers a timestamp, to notice later whether the program has modified it. Keeps only the last
 * three.
 */
function keepTimestamp(node: ClockNode, of: string, stamp: Data): void {
  node.held = node.held.slice(-2).concat({ of, stamp, text: formatTimestamp(stamp) });
}

/** Formats a timestamp, to notice and describe changes. */
export function formatTimestamp(stamp: Data): string {
  return formatData(copyData(stamp));
}
