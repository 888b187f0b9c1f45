// hidden: truthlab-hidden-7f3a
// Commands wait in a queue. Versions are single numbers: a count times 1,000, plus a place.
import type { Command, Context, NodeId, Value } from "@/exercises/quorum-register/api.ts";

interface Message {
  readonly type: "get" | "got" | "set" | "done";
  readonly turn: number;
  readonly version: number;
  readonly value: Value;
}

export class QuorumRegister {
  private version = 0;
  private value: Value = null;
  private readonly queue: Command[] = [];
  private readonly place: number;
  /** Increases with each step, so that late answers to an earlier one are recognized. */
  private turn = 0;
  private type: "idle" | "get" | "set" = "idle";
  private found: Message[] = [];
  private heard: NodeId[] = [];
  private chosen = { version: 0, value: null as Value };

  constructor(private readonly context: Context) {
    this.place = [context.id, ...context.peers].sort().indexOf(context.id);
  }

  onCommand(command: Command): void {
    this.queue.push(command);
    if (this.type === "idle") this.enter("get");
  }

  onTimer(): void {
    if (this.type === "idle") return;
    this.sendToAll();
  }

  onMessage(from: NodeId, message: Message): void {
    const { type, turn, version, value } = message;
    if (type === "set" && version > this.version) {
      this.version = version;
      this.value = value;
    }
    if (type === "get" || type === "set") {
      const answer = type === "get" ? "got" : "done";
      this.context.send(from, { type: answer, turn, version: this.version, value: this.value });
      return;
    }
    if (turn !== this.turn || this.heard.includes(from)) return;
    this.heard.push(from);
    this.found.push(message);
    if (this.heard.length < Math.floor((this.context.peers.length + 1) / 2) + 1) return;
    if (this.type === "get") this.choose();
    else this.answer();
  }

  private choose(): void {
    let newest = this.found[0];
    for (const one of this.found) if (one.version > newest.version) newest = one;
    const { body } = this.queue[0];
    this.chosen = body.op === "read" ? { version: newest.version, value: newest.value } : {
      version: (Math.floor(newest.version / 1_000) + 1) * 1_000 + this.place,
      value: body.value,
    };
    this.enter("set");
  }

  private answer(): void {
    this.context.reply(this.queue.shift()!.id, this.chosen.value);
    this.enter(this.queue.length === 0 ? "idle" : "get");
  }

  private enter(type: "idle" | "get" | "set"): void {
    this.type = type;
    this.turn += 1;
    this.found = [];
    this.heard = [];
    if (type !== "idle") this.sendToAll();
  }

  private sendToAll(): void {
    for (const node of [this.context.id, ...this.context.peers]) {
      this.context.send(node, { type: this.type, turn: this.turn, ...this.chosen });
    }
    this.context.setTimer("again", 120);
  }
}
