// hidden: truthlab-hidden-7f3a
// Has one timer that ticks every 10 ms, overlaps its probes, and sends all its opinions.
import type { Context, Message, News, NodeId, Status } from "@/exercises/gossip-membership/api.ts";

type Header =
  | { readonly type: "ping" | "ack"; readonly seq: number }
  | { readonly type: "ping-req"; readonly seq: number; readonly target: NodeId };

const TICK_MS = 10;
const STATUSES: readonly Status[] = ["alive", "suspect", "dead"];

interface Probe {
  readonly target: NodeId;
  readonly seq: number;
  readonly tick: number;
}

export class Member {
  private tick = 0;
  private seq = 1_000;
  private probeCount = 0;
  private incarnation = 0;
  private probes: Probe[] = [];
  private readonly table: Record<NodeId, News & { readonly tick: number }> = {};
  private readonly requests: Record<number, [from: NodeId, seq: number, target: NodeId]> = {};

  constructor(private readonly context: Context) {
    for (const node of context.peers) {
      this.table[node] = { node, status: "alive", incarnation: 0, tick: 0 };
    }
    context.setTimer("tick", TICK_MS);
  }

  onTimer(): void {
    this.context.setTimer("tick", TICK_MS);
    this.tick++;
    for (const { target, seq, tick } of this.probes) {
      if (this.tick === tick + 20) this.ask(target, seq);
      if (this.tick === tick + 50) this.merge({ ...this.table[target], status: "suspect" });
    }
    this.probes = this.probes.filter(({ tick }) => this.tick < tick + 50);
    for (const entry of Object.values(this.table)) {
      const isOver = entry.status === "suspect" && this.tick > entry.tick + 100;
      if (isOver) this.merge({ ...entry, status: "dead" });
    }
    if (this.tick % 15 !== 1) return;
    const { peers } = this.context;
    const target = peers[this.probeCount++ % peers.length];
    this.probes.push({ target, seq: ++this.seq, tick: this.tick });
    this.send(target, { type: "ping", seq: this.seq });
  }

  onMessage(from: NodeId, message: Message): void {
    message.news.forEach((news) => this.merge(news));
    const { seq } = message;
    if (message.type === "ping-req") {
      this.requests[++this.seq] = [from, seq, message.target];
      this.send(message.target, { type: "ping", seq: this.seq });
    } else if (message.type === "ping") this.send(from, { type: "ack", seq });
    else if (this.requests[seq]?.[2] === from) {
      this.send(this.requests[seq][0], { type: "ack", seq: this.requests[seq][1] });
      delete this.requests[seq];
    } else this.probes = this.probes.filter((probe) => probe.seq !== seq);
  }

  private ask(target: NodeId, seq: number): void {
    Object.values(this.table)
      .filter(({ node, status }) => node !== target && status !== "dead")
      .slice(0, 2)
      .forEach(({ node }) => this.send(node, { type: "ping-req", seq, target }));
  }

  private merge(news: News): void {
    const old = this.table[news.node];
    if (old === undefined) {
      const lead = news.status === "alive" ? 0 : 1;
      this.incarnation = Math.max(this.incarnation, news.incarnation + lead);
      return;
    }
    const weigh = ({ incarnation, status }: News) => 3 * incarnation + STATUSES.indexOf(status);
    if (weigh(news) > weigh(old)) this.table[news.node] = { ...news, tick: this.tick };
    this.context.report(this.table[news.node]);
  }

  private send(to: NodeId, header: Header): void {
    const own: News = { node: this.context.id, status: "alive", incarnation: this.incarnation };
    this.context.send(to, { ...header, news: [...Object.values(this.table), own] });
  }
}
