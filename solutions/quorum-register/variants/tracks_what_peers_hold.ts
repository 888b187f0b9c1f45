// hidden: truthlab-hidden-7f3a
// Nodes track what each peer holds, and answer once a majority is known to be up to date.
import type { Command, Context, Value } from "@/exercises/quorum-register/api.ts";

interface Version {
  readonly counter: number;
  readonly writer: string;
  readonly value: Value;
}

const INITIAL: Version = { counter: 0, writer: "", value: null };
const RETRY_MS = 200;

function isNewer(a: Version, b: Version): boolean {
  return a.counter === b.counter ? a.writer > b.writer : a.counter > b.counter;
}

interface Message {
  readonly type: "ping" | "pong";
  /** Number of the latest command at the node that sent the ping. */
  readonly ticket: number;
  readonly version: Version;
}

interface Operation {
  readonly command: Command;
  readonly ticket: number;
  /** The version that a majority must reach before the command is answered. */
  target?: Version;
}

export class QuorumRegister {
  private version = INITIAL;
  private ticket = 0;
  private readonly operations = new Set<Operation>();
  private readonly echoed = new Map<string, number>();
  private readonly held = new Map<string, Version>();

  constructor(private readonly context: Context) {}

  onCommand(command: Command): void {
    this.ticket += 1;
    this.operations.add({ command, ticket: this.ticket });
    this.ping();
    this.advance();
  }

  onMessage(from: string, { type, ticket, version }: Message): void {
    if (isNewer(version, this.version)) this.version = version;
    if (isNewer(version, this.heldBy(from))) this.held.set(from, version);
    if (type === "ping") this.context.send(from, { type: "pong", ticket, version: this.version });
    else this.echoed.set(from, Math.max(ticket, this.echoed.get(from) ?? 0));
    this.advance();
  }

  onTimer(): void {
    if (this.operations.size > 0) this.ping();
  }

  private advance(): void {
    let mustSpread = false;
    for (const operation of this.operations) {
      const { command, ticket } = operation;
      if (!this.isMajority((peer) => (this.echoed.get(peer) ?? 0) >= ticket)) continue;
      const isFresh = operation.target === undefined;
      const target = operation.target ?? this.chooseTarget(command);
      operation.target = target;
      if (this.isMajority((peer) => !isNewer(target, this.heldBy(peer)))) {
        this.operations.delete(operation);
        this.context.reply(command.id, target.value);
      } else if (isFresh) {
        mustSpread = true;
      }
    }
    if (mustSpread) this.ping();
  }

  private chooseTarget({ body }: Command): Version {
    if (body.op === "write") {
      const counter = this.version.counter + 1;
      this.version = { counter, writer: this.context.id, value: body.value };
    }
    return this.version;
  }

  private ping(): void {
    for (const peer of this.context.peers) {
      this.context.send(peer, { type: "ping", ticket: this.ticket, version: this.version });
    }
    this.context.setTimer("retry", RETRY_MS);
  }

  private heldBy(peer: string): Version {
    return this.held.get(peer) ?? INITIAL;
  }

  /** Returns whether this node and the matching peers are more than half of all nodes. */
  private isMajority(matches: (peer: string) => boolean): boolean {
    const peers = this.context.peers;
    return 2 * (peers.filter(matches).length + 1) > peers.length + 1;
  }
}
