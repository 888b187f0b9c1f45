import type { Context, Moment, Monitor, Node, NodeId, Observation } from "@/engine/types.ts";

type Message = { readonly kind: "request"; readonly ticket: number } | { readonly kind: "reply" };

/** Ricart and Agrawala's mutual exclusion. Each node enters the critical section once. */
export class ContenderNode implements Node {
  state = "idle";
  ticket = 0;
  highest = 0;
  readonly awaited = new Set<NodeId>();
  readonly deferred = new Set<NodeId>();
  constructor(readonly context: Context) {}

  onStart(): void {
    this.context.setTimer("ask", 1);
  }

  onTimer(name: string): void {
    if (name === "leave") return this.leave();
    this.state = "waiting";
    this.ticket = this.highest + 1;
    for (const peer of this.context.peers) {
      this.awaited.add(peer);
      this.context.send(peer, { kind: "request", ticket: this.ticket });
    }
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.kind === "reply") return this.onReply(from);
    this.highest = Math.max(this.highest, message.ticket);
    const isContending = this.state === "waiting" || this.state === "inside";
    const isFirst = this.ticket === message.ticket
      ? this.context.id < from
      : this.ticket < message.ticket;
    if (isContending && isFirst) this.deferred.add(from);
    else this.context.send(from, { kind: "reply" });
  }

  private onReply(from: NodeId): void {
    this.awaited.delete(from);
    if (this.awaited.size > 0) return;
    this.state = "inside";
    this.context.note("enters");
    this.context.setTimer("leave", 1);
  }

  private leave(): void {
    this.state = "done";
    this.context.note("leaves");
    for (const peer of this.context.peers) {
      if (this.deferred.delete(peer)) this.context.send(peer, { kind: "reply" });
    }
  }
}

/** Checks that at most one node is in the critical section. */
export class OneInsideMonitor implements Monitor {
  isOccupied = false;

  observe({ step }: Moment, observation: Observation) {
    if (observation.kind !== "note") return;
    const enters = observation.label === "enters";
    if (enters && this.isOccupied) return { message: "Two nodes are inside.", steps: [step] };
    this.isOccupied = enters;
  }
}
