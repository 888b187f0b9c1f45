/**
 * SWIM for one figure with four members. Every message carries the sender's whole list, members
 * take their targets in a fixed order, and acks need no numbers since no message is ever late.
 */
import type { Context, Node, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";

export const MEMBERS = ["A", "B", "C", "D"];

/** In the order in which they replace each other, if the incarnation numbers are equal. */
const STATUSES = ["alive", "suspect", "dead"] as const;

export type Entry = { readonly status: typeof STATUSES[number]; readonly incarnation: number };
type MemberList = Readonly<Record<NodeId, Entry>>;

/** `origin` wants to know whether `target` is alive. */
type Probe = {
  readonly type: "ping" | "ping-req" | "ack";
  readonly origin: NodeId;
  readonly target: NodeId;
};
export type MemberMessage = Probe & { readonly list: MemberList };

export const MESSAGE_DELAY_MS = 24;
const ACK_TIMEOUT_MS = 2 * MESSAGE_DELAY_MS + 6;
export const PERIOD_MS = ACK_TIMEOUT_MS + 4 * MESSAGE_DELAY_MS + 10;
/** Long enough for the reader to start a crashed member, and for its refutation to spread. */
const SUSPICION_MS = 5 * PERIOD_MS;

class MemberNode implements Node {
  list: MemberList;
  /** The member whose ack is missing in this period. */
  target: NodeId | undefined;
  isAskingOthers = false;
  /** The last ack that came through another member. */
  detour: { readonly target: NodeId; readonly helper: NodeId } | undefined;
  private periodCount = 0;

  constructor(private readonly context: Context) {
    const own = context.load("incarnation") as number | undefined ?? 0;
    this.list = Object.fromEntries(
      MEMBERS.map((id) => [id, { status: "alive", incarnation: id === context.id ? own : 0 }]),
    );
  }

  onStart(): void {
    const share = MEMBERS.indexOf(this.context.id) / MEMBERS.length;
    this.context.setTimer("period", 1 + share * PERIOD_MS);
  }

  /** A timer that is named after a member ends the suspicion of that member. */
  onTimer(name: string): void {
    if (name === "period") this.startPeriod();
    else if (name === "ack") this.askOthers();
    else this.learn(name, { ...this.list[name], status: "dead" });
  }

  onMessage(from: NodeId, { list, type, origin, target }: MemberMessage): void {
    for (const id of MEMBERS) this.learn(id, list[id]);
    if (type === "ping-req") this.send(target, { type: "ping", origin, target });
    else if (type === "ping") this.send(from, { type: "ack", origin, target });
    else if (origin !== this.context.id) this.send(origin, { type: "ack", origin, target });
    else if (target === this.target) {
      if (from !== target) this.detour = { target, helper: from };
      this.target = undefined;
      this.isAskingOthers = false;
    }
  }

  private startPeriod(): void {
    const { id: origin, peers } = this.context;
    if (this.target !== undefined) {
      this.learn(this.target, { ...this.list[this.target], status: "suspect" });
    }
    // Dead members are pinged too, so that the sides of a partition find each other again.
    this.target = peers[(MEMBERS.indexOf(origin) + this.periodCount++) % peers.length];
    this.isAskingOthers = false;
    this.send(this.target, { type: "ping", origin, target: this.target });
    this.context.setTimer("ack", ACK_TIMEOUT_MS);
    this.context.setTimer("period", PERIOD_MS);
  }

  private askOthers(): void {
    const { target, context: { id: origin, peers } } = this;
    if (target === undefined || this.list[target].status === "dead") return;
    this.isAskingOthers = true;
    for (const helper of peers) {
      if (helper !== target) this.send(helper, { type: "ping-req", origin, target });
    }
  }

  private learn(id: NodeId, entry: Entry): void {
    if (rankEntry(entry) <= rankEntry(this.list[id])) return;
    if (id === this.context.id) {
      const incarnation = entry.incarnation + 1;
      this.context.save("incarnation", incarnation);
      this.list = { ...this.list, [id]: { status: "alive", incarnation } };
      return;
    }
    this.list = { ...this.list, [id]: entry };
    if (entry.status === "suspect") this.context.setTimer(id, SUSPICION_MS);
    else this.context.clearTimer(id);
  }

  private send(to: NodeId, probe: Probe): void {
    this.context.send(to, { ...probe, list: this.list });
  }
}

function rankEntry({ status, incarnation }: Entry): number {
  return incarnation * STATUSES.length + STATUSES.indexOf(status);
}

export function spawnMember(context: Context): Node {
  return new MemberNode(context);
}

/** Returns a member's program, unless it is down. */
export function findMember(world: World, id: NodeId): MemberNode | undefined {
  return findProgram<MemberNode>(world, id);
}

/** Returns the running members whose lists give a member this status. */
export function listBelievers(world: World, id: NodeId, status: Entry["status"]): NodeId[] {
  return MEMBERS.filter((each) => findMember(world, each)?.list[id].status === status);
}
