import type { NodeId } from "./api.ts";
import { countOnTimeMs, type Instant, type Now, type Turn } from "./watch_members.ts";
import { WORLD } from "./world.ts";

export const ACK_WAIT_MS = WORLD.deadlines.ack.ms;
export const PROBE_MS_MAX = WORLD.deadlines.probe.ms;

/** A ping of a node's own, and what has come of it. */
export interface Probe extends Instant {
  readonly target: NodeId;
  readonly seq: number;
  /** The node's ping requests. */
  readonly requests: (Instant & { readonly helper: NodeId })[];
  /** The acks with the probe's `seq`, from any node. */
  readonly acks: (Instant & { readonly from: NodeId })[];
}

/** Returns a turn's pings to the target of a ping request. One of them is for the requester. */
export function listPingsToTarget({ received, sends }: Turn): Turn["sends"] {
  const request = received?.message;
  if (request?.type !== "ping-req") return [];
  return sends.filter(({ to, message }) => message.type === "ping" && to === request.target);
}

/** Returns the pings of a turn that a node may have sent for itself. */
export function listOwnPings(turn: Turn): Turn["sends"] {
  if (turn.sends.length === 0) return turn.sends;
  const toTarget = listPingsToTarget(turn);
  const relayed = toTarget.length === 1 ? toTarget[0] : undefined;
  return turn.sends.filter((sent) => sent.message.type === "ping" && sent !== relayed);
}

/** Returns whether a timer of the node has been late since a probe began. */
export function wasInterrupted(probe: Probe, now: Now): boolean {
  return now.overdueMs >= probe.timeMs;
}

/** The probes that a node has started, for as long as each may last. */
export class ProbeLog {
  /** By `seq`, oldest first. */
  readonly probes = new Map<number, Probe>();
  /** No probe is older, so most turns need not look at them. */
  private oldestMs = -Infinity;

  record(turn: Turn): void {
    const { step, timeMs, received, sends } = turn;
    if (turn.timeMs - this.oldestMs > PROBE_MS_MAX) this.forgetEndedProbes(turn);
    if (received?.message.type === "ack") {
      this.probes.get(received.message.seq)?.acks.push({ from: received.from, step, timeMs });
    }
    for (const { to: target, message: { seq } } of listOwnPings(turn)) {
      if (this.find(target, seq) !== undefined) continue;
      this.probes.delete(seq);
      this.probes.set(seq, { target, seq, step, timeMs, requests: [], acks: [] });
    }
    for (const { to: helper, message } of sends) {
      if (message.type !== "ping-req") continue;
      this.find(message.target, message.seq)?.requests.push({ helper, step, timeMs });
    }
  }

  find(target: NodeId, seq: number): Probe | undefined {
    const probe = this.probes.get(seq);
    return probe?.target === target ? probe : undefined;
  }

  private forgetEndedProbes(now: Now): void {
    for (const probe of this.probes.values()) {
      this.oldestMs = probe.timeMs;
      if (countOnTimeMs(probe, now) <= PROBE_MS_MAX) return;
      this.probes.delete(probe.seq);
    }
  }
}
