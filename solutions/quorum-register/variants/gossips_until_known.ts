// hidden: truthlab-hidden-7f3a
// Sends no requests. Instead, each node sends its copy to all others every 20 ms, and the number of
// the newest message that it has received from each of them. A command is done when a majority has
// sent a copy after receiving a new enough message.
import type { Command, Context, NodeId, Value } from "@/exercises/quorum-register/api.ts";

interface Copy {
  readonly number: number;
  readonly node: NodeId;
  readonly value: Value;
}

interface News {
  /** Number of this message among those of its sender. */
  readonly beat: number;
  readonly copy: Copy;
  /** By node: the largest `beat` that the sender had received. */
  readonly heard: Readonly<Record<NodeId, number>>;
}

interface Open {
  readonly command: Command;
  /** Only messages of nodes that have received this `beat` count. */
  sinceBeat: number;
  store: Copy | undefined;
  readonly told: Map<NodeId, Copy>;
}

export class QuorumRegister {
  private copy: Copy = { number: 0, node: "", value: null };
  private beat = 0;
  private readonly heard: Record<NodeId, number> = {};
  private open: Open[] = [];
  private used = 0;

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.context.setTimer("beat", 20);
  }

  onCommand(command: Command): void {
    this.open.push({ command, sinceBeat: this.beat + 1, store: undefined, told: new Map() });
  }

  onTimer(): void {
    this.beat += 1;
    this.heard[this.context.id] = this.beat;
    const news: News = { beat: this.beat, copy: this.copy, heard: this.heard };
    this.receive(this.context.id, news);
    for (const peer of this.context.peers) this.context.send(peer, news);
    this.context.setTimer("beat", 20);
  }

  onMessage(from: NodeId, news: News): void {
    this.heard[from] = Math.max(this.heard[from] ?? 0, news.beat);
    if (isNewer(news.copy, this.copy)) this.copy = news.copy;
    this.receive(from, news);
  }

  private receive(from: NodeId, { copy, heard }: News): void {
    for (const open of [...this.open]) {
      if ((heard[this.context.id] ?? 0) < open.sinceBeat) continue;
      open.told.set(from, copy);
      if (open.told.size * 2 > this.context.peers.length + 1) this.advance(open);
    }
  }

  private advance(open: Open): void {
    const { command, store, told } = open;
    if (store !== undefined) {
      this.open = this.open.filter((other) => other !== open);
      return this.context.reply(command.id, store.value);
    }
    let newest = this.copy;
    for (const copy of told.values()) if (isNewer(copy, newest)) newest = copy;
    if (command.body.op === "write") {
      this.used = Math.max(this.used, newest.number) + 1;
      newest = { number: this.used, node: this.context.id, value: command.body.value };
    }
    // The next message contains this copy or a newer one, so every node that has received it has
    // stored the copy.
    if (isNewer(newest, this.copy)) this.copy = newest;
    open.store = newest;
    open.sinceBeat = this.beat + 1;
    told.clear();
  }
}

function isNewer(one: Copy, other: Copy): boolean {
  return one.number === other.number ? one.node > other.node : one.number > other.number;
}
