import type { Command, Context, Node, NodeId } from "@/engine/mod.ts";

/** The register's value before the first write. */
export const INITIAL_VALUE = "nobody";

export type Request = { readonly op: "read" } | { readonly op: "write"; readonly value: string };

/** A value and its version, which consists of a number and the node that wrote the value. */
export interface Copy {
  readonly number: number;
  readonly node: NodeId;
  readonly value: string;
}

/** A question to another node, or the answer to one. `type` is its label in diagrams. */
type Message =
  | { readonly type: string; readonly round: number; readonly store: Copy | null }
  | { readonly type: string; readonly round: number; readonly copy: Copy };

/** Called with the newest copy once a majority of nodes has answered. */
type OnNewestCopy = (newest: Copy) => void;

/**
 * A register with a copy on each node, which works as long as any majority of nodes does (Attiya,
 * Bar-Noy and Dolev, "Sharing memory robustly in message-passing systems", 1995). It never repeats
 * a message, so some commands get no answer. Programs with a mistake override one of the protected
 * methods.
 */
export class Register implements Node {
  protected copy: Copy = { number: 0, node: "", value: INITIAL_VALUE };
  private readonly rounds = new Map<
    number,
    { readonly copies: Map<NodeId, Copy>; next: OnNewestCopy }
  >();
  private lastRound = 0;
  private lastNumber = 0;

  constructor(protected readonly context: Context) {}

  onCommand({ id, body }: Command): void {
    const request = body as Request;
    if (request.op === "read") this.read(id);
    else this.write(id, request.value);
  }

  onMessage(from: NodeId, message: Message): void {
    if ("copy" in message) return this.collectCopy(from, message.round, message.copy);
    this.store(message.store);
    const { copy } = this;
    this.context.send(from, { type: `has ${copy.value}`, round: message.round, copy });
  }

  /**
   * Reads the newest copy, and stores it on a majority before answering, so that later reads find
   * it, too.
   */
  protected read(id: string): void {
    this.askNodes(
      null,
      (newest) => this.askNodes(newest, () => this.context.reply(id, newest.value)),
    );
  }

  protected write(id: string, value: string): void {
    this.askNodes(null, ({ number }) => {
      this.askNodes(this.createNewerCopy(number, value), () => this.context.reply(id, value));
    });
  }

  /**
   * Creates a copy that is newer than version `number`, and than all copies that this node has
   * created.
   */
  protected createNewerCopy(number: number, value: string): Copy {
    this.lastNumber = Math.max(this.lastNumber, number) + 1;
    return { number: this.lastNumber, node: this.context.id, value };
  }

  /**
   * Asks all nodes for their copy, and calls `next` with the newest one of a majority. If `store`
   * is not null, the nodes first store that copy, unless theirs is newer.
   */
  protected askNodes(store: Copy | null, next: OnNewestCopy): void {
    this.store(store);
    const round = ++this.lastRound;
    this.rounds.set(round, { copies: new Map([[this.context.id, this.copy]]), next });
    const type = store === null ? "ask" : `store ${store.value}`;
    for (const peer of this.context.peers) this.context.send(peer, { type, round, store });
  }

  protected isNewer(one: Copy, other: Copy): boolean {
    return one.number > other.number || one.number === other.number && one.node > other.node;
  }

  private store(copy: Copy | null): void {
    if (copy !== null && this.isNewer(copy, this.copy)) this.copy = copy;
  }

  private collectCopy(from: NodeId, number: number, copy: Copy): void {
    const round = this.rounds.get(number);
    if (round === undefined) return;
    const copies = [...round.copies.set(from, copy).values()];
    if (copies.length * 2 <= this.context.peers.length + 1) return;
    this.rounds.delete(number);
    round.next(copies.reduce((one, other) => this.isNewer(other, one) ? other : one));
  }
}

/** A register with a mistake: a node answers reads with its own copy, which may be old. */
export class LocalReadRegister extends Register {
  protected override read(id: string): void {
    this.context.reply(id, this.copy.value);
  }
}

/** A register with a mistake: it answers reads with a name that nobody wrote. */
export class InventingRegister extends Register {
  protected override read(id: string): void {
    this.askNodes(null, () => this.context.reply(id, "Zoe"));
  }
}

interface ForwardedCommand {
  readonly id: string;
  readonly request: Request;
}

/**
 * A register whose only copy is on n1. The other nodes forward their commands to n1. This is
 * correct, unless the network duplicates a message: then a write is carried out again.
 */
export class SingleServerRegister implements Node {
  private value = INITIAL_VALUE;
  private readonly answeredIds = new Set<string>();

  constructor(private readonly context: Context) {}

  onCommand({ id, body: request }: Command): void {
    if (this.context.id !== "n1") return this.context.send("n1", { id, request });
    this.context.reply(id, this.perform(request));
  }

  onMessage(
    from: NodeId,
    message: ForwardedCommand | { readonly id: string; readonly value: string },
  ): void {
    if ("request" in message) {
      this.context.send(from, { id: message.id, value: this.perform(message.request) });
    } else if (!this.answeredIds.has(message.id)) {
      this.answeredIds.add(message.id);
      this.context.reply(message.id, message.value);
    }
  }

  private perform(request: Request): string {
    if (request.op === "write") this.value = request.value;
    return this.value;
  }
}

/** Does not store the value that a read returns, so the next read may find an older one. */
export class RegisterWithoutWriteBack extends Register {
  protected override read(id: string): void {
    this.askNodes(null, ({ value }) => this.context.reply(id, value));
  }
}
