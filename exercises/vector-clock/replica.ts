import {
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

/** The learner's four functions. Only they know the format of a clock. */
export interface Program {
  create(): Data;
  increment(clock: Data, node: NodeId): Data;
  merge(one: Data, other: Data): Data;
  compare(one: Data, other: Data): unknown;
}

/** A client's command: write something and send it to other replicas, or forward a message. */
export interface ReplicaCommand {
  readonly op: "post" | "comment" | "like" | "forward";
  readonly to: readonly NodeId[];
}

/** A message between replicas. `event` is the id of the event that sent it, for monitors. */
interface ReplicaMessage {
  readonly what: string;
  readonly event: string;
  readonly clock: Data;
}

/** One event of the run, as a replica records it. */
export interface RecordedEvent {
  /** Unique id: the replica and the number of its event, such as `n2.3`. */
  readonly event: string;
  /** Description of the event, such as "post" or "receipt of the comment". */
  readonly what: string;
  readonly clock: Data;
  /** Id of the event that sent the message, if this event is a receipt. */
  readonly received?: string;
}

/**
 * A replica that calls the learner's functions as the exercise prescribes, and records the clock of
 * each event in the trace. It adds a `changed` note to the trace if a function modifies its
 * argument.
 *
 * Fields are public so that a search can copy them.
 */
export class Replica implements Node {
  readonly context: Context;
  readonly program: Program;
  clock: Data;
  events = 0;
  /** The last message received, which can be forwarded. */
  last: ReplicaMessage | undefined;

  constructor(context: Context, exports: Exports) {
    markProvided(this, { field: "clock", isData: true, isLibrary: true });
    this.context = context;
    this.program = exports as unknown as Program;
    this.clock = this.program.create();
  }

  onCommand(command: Command): void {
    const request = command.body as ReplicaCommand;
    const what = request.op === "forward" ? describeForwarded(this.last) : request.op;
    this.clock = increment(this, this.clock);
    const event = recordEvent(this, what);
    for (const peer of request.to) {
      this.context.send(peer, { what, event, clock: this.clock } satisfies ReplicaMessage);
    }
  }

  onMessage(_from: NodeId, message: never): void {
    const received = message as ReplicaMessage;
    this.last = received;
    const merged = callAndDetectChanges(
      this,
      "merge",
      [this.clock, received.clock],
      (mine, theirs) => this.program.merge(mine, theirs),
    );
    this.clock = increment(this, merged);
    recordEvent(this, `receipt of the ${received.what}`, received.event);
  }
}

/** Describes a forwarded message. A replica that has received none writes a post. */
function describeForwarded(last: ReplicaMessage | undefined): string {
  if (last === undefined) return "post";
  return last.what.startsWith("forwarded ") ? last.what : `forwarded ${last.what}`;
}

function increment(replica: Replica, clock: Data): Data {
  const { program, context } = replica;
  return callAndDetectChanges(
    replica,
    "increment",
    [clock],
    (argument) => program.increment(argument, context.id),
  );
}

function recordEvent(replica: Replica, what: string, received?: string): string {
  const { context, clock } = replica;
  const event = `${context.id}.${++replica.events}`;
  const recorded: RecordedEvent = { event, what, clock };
  context.note("event", received === undefined ? recorded : { ...recorded, received });
  return event;
}

/** Calls a function, and records a `changed` note if the function modifies its arguments. */
function callAndDetectChanges(
  { context }: Replica,
  name: string,
  clocks: Data[],
  call: (...clocks: Data[]) => Data,
): Data {
  const before = clocks.map(formatClock);
  const result = call(...clocks);
  clocks.forEach((clock, index) => {
    const after = formatClock(clock);
    if (after !== before[index]) {
      context.note("changed", { function: name, before: before[index], after });
    }
  });
  return result;
}

/** Formats a clock, to notice and describe changes. */
export function formatClock(clock: Data): string {
  return formatData(copyData(clock));
}
