// hidden: truthlab-hidden-7f3a
// A read counts the nodes that already have its version, and writes back only if too few do.
import type { Command, Context, Value } from "@/exercises/quorum-register/api.ts";

interface Version {
  readonly counter: number;
  readonly writer: string;
  readonly value: Value;
}

function isNewer(a: Version, b: Version): boolean {
  return a.counter === b.counter ? a.writer > b.writer : a.counter > b.counter;
}

type Message =
  | { readonly type: "query" | "stored"; readonly id: string }
  | { readonly type: "report" | "store"; readonly id: string; readonly version: Version };

interface Operation {
  readonly command: Command;
  readonly reports: Map<string, Version>;
  /** Nodes that are known to have the chosen version, or a newer one. */
  readonly holders: Set<string>;
  chosen: Version | null;
}

const RETRY_MS = 250;

export class QuorumRegister {
  private copy: Version = { counter: 0, writer: "", value: null };
  private readonly operations = new Map<string, Operation>();

  constructor(private readonly context: Context) {}

  onCommand(command: Command): void {
    const reports = new Map([[this.context.id, this.copy]]);
    this.operations.set(command.id, { command, reports, holders: new Set(), chosen: null });
    this.advance(command.id);
  }

  onMessage(from: string, message: Message): void {
    const { id } = message;
    const operation = this.operations.get(id);
    if (message.type === "query") {
      this.context.send(from, { type: "report", id, version: this.copy });
    } else if (message.type === "store") {
      this.adopt(message.version);
      this.context.send(from, { type: "stored", id });
    } else if (message.type === "report" && operation?.chosen === null) {
      operation.reports.set(from, message.version);
      if (!this.isMajority(operation.reports.size)) return;
      this.choose(operation);
      this.advance(id);
    } else if (message.type === "stored" && operation !== undefined) {
      operation.holders.add(from);
      if (this.isMajority(operation.holders.size)) this.advance(id);
    }
  }

  onTimer(id: string): void {
    this.advance(id);
  }

  private choose(operation: Operation): void {
    const { command: { body }, reports, holders } = operation;
    let chosen = [...reports.values()].reduce((a, b) => (isNewer(b, a) ? b : a));
    if (body.op === "write") {
      const counter = Math.max(chosen.counter, this.copy.counter) + 1;
      chosen = { counter, writer: this.context.id, value: body.value };
    } else {
      for (const [node, version] of reports) {
        if (!isNewer(chosen, version)) holders.add(node);
      }
    }
    this.adopt(chosen);
    holders.add(this.context.id);
    operation.chosen = chosen;
  }

  /** Answers the command if it is complete, and otherwise asks the nodes that are missing. */
  private advance(id: string): void {
    const operation = this.operations.get(id);
    if (operation === undefined) return;
    const { chosen, reports, holders } = operation;
    if (chosen !== null && this.isMajority(holders.size)) {
      this.operations.delete(id);
      this.context.clearTimer(id);
      this.context.reply(id, chosen.value);
      return;
    }
    for (const peer of this.context.peers) {
      if (chosen === null) {
        if (!reports.has(peer)) this.context.send(peer, { type: "query", id });
      } else if (!holders.has(peer)) {
        this.context.send(peer, { type: "store", id, version: chosen });
      }
    }
    this.context.setTimer(id, RETRY_MS);
  }

  private adopt(version: Version): void {
    if (isNewer(version, this.copy)) this.copy = version;
  }

  private isMajority(count: number): boolean {
    return 2 * count > this.context.peers.length + 1;
  }
}
