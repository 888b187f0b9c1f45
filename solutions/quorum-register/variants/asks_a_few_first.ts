// hidden: truthlab-hidden-7f3a
// Asks just enough nodes at first, and all others only if somebody does not answer in time.
import type { Command, Context, NodeId, Value } from "@/exercises/quorum-register/api.ts";

/** Newer values have a later stamp: the larger of the clock and the newest stamp, plus one. */
interface Stamped {
  readonly stamp: readonly [bigint, NodeId];
  readonly value: Value;
}

interface Query {
  readonly number: number;
  readonly store: Stamped | null;
}

interface Answer {
  readonly to: number;
  readonly has: Stamped;
}

interface Open {
  readonly command: Command;
  readonly query: Query;
  readonly answers: Set<NodeId>;
  newest: Stamped;
}

const NOTHING: Stamped = { stamp: [0n, ""], value: null };

export class QuorumRegister {
  private has = NOTHING;
  private open: Open[] = [];
  private queries = 0;
  private last = 0n;

  constructor(private readonly context: Context) {}

  onCommand(command: Command): void {
    this.begin(command, null);
  }

  onTimer(): void {
    for (const { query, answers } of this.open) {
      for (const node of this.nodes()) if (!answers.has(node)) this.context.send(node, query);
    }
    if (this.open.length > 0) this.context.setTimer("more", 60);
  }

  onMessage(from: NodeId, message: Query | Answer): void {
    if ("number" in message) {
      if (message.store !== null && isLater(message.store, this.has)) this.has = message.store;
      this.context.send(from, { to: message.number, has: this.has });
      return;
    }
    const open = this.open.find(({ query }) => query.number === message.to);
    if (open === undefined) return;
    open.answers.add(from);
    if (isLater(message.has, open.newest)) open.newest = message.has;
    if (open.answers.size < this.enough()) return;
    this.open = this.open.filter((other) => other !== open);
    const { command, query, newest } = open;
    if (query.store !== null) this.context.reply(command.id, query.store.value);
    else this.begin(command, command.body.op === "read" ? newest : this.stamp(command, newest));
  }

  private stamp({ body }: Command, { stamp: [time] }: Stamped): Stamped {
    const clock = BigInt(Math.floor(this.context.now()));
    this.last = [clock, time, this.last].reduce((one, other) => one > other ? one : other) + 1n;
    const value = body.op === "write" ? body.value : null;
    return { stamp: [this.last, this.context.id], value };
  }

  private begin(command: Command, store: Stamped | null): void {
    const query = { number: ++this.queries, store };
    this.open.push({ command, query, answers: new Set(), newest: NOTHING });
    const first = Math.floor(this.context.random() * this.nodes().length);
    const around = [...this.nodes().slice(first), ...this.nodes().slice(0, first)];
    for (const node of around.slice(0, this.enough())) this.context.send(node, query);
    if (this.open.length === 1) this.context.setTimer("more", 60);
  }

  private nodes(): readonly NodeId[] {
    return [this.context.id, ...this.context.peers];
  }

  private enough(): number {
    return Math.floor(this.nodes().length / 2) + 1;
  }
}

function isLater(one: Stamped, other: Stamped): boolean {
  const [time, node] = one.stamp;
  const [otherTime, otherNode] = other.stamp;
  return time === otherTime ? node > otherNode : time > otherTime;
}
