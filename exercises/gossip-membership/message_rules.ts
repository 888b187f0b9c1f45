/** Rules for which messages a node sends, and when. */
import type { Violation } from "@/engine/mod.ts";
import type { NodeId, PingRequest } from "./api.ts";
import {
  ACK_WAIT_MS,
  listOwnPings,
  listPingsToTarget,
  PROBE_MS_MAX,
  ProbeLog,
  wasInterrupted,
} from "./probe_log.ts";
import {
  awaitSend,
  countOnTimeMs,
  type Instant,
  type MemberView,
  type Now,
  reportDeadline,
  reportTurn,
  type Rule,
  type Turn,
} from "./watch_members.ts";
import { WORLD } from "./world.ts";

/**
 * Longest gap between two probes of a peer, for each peer that the node has. A node that shuffles
 * its m peers after each round needs up to 2m - 1 periods (SWIM, section 4.3), so this allows
 * periods of up to 250 ms.
 */
export const GAP_MS_PER_PEER = WORLD.deadlines.gap.ms;

const RELAY_MS = WORLD.deadlines.relay.ms;

/** Fewer than the peers in the largest cluster, so a node cannot ping them all at once. */
const PINGS_PER_WINDOW_MAX = 7;
const WINDOW_MS = WORLD.deadlines.pings.ms;
const HELPERS_PER_PROBE_MAX = 3;

/** Each peer gets its turn. */
export class ProbesEveryone implements Rule {
  readonly lastPings = new Map<NodeId, Instant>();
  /** No peer was last pinged earlier, so most turns need not look at them. */
  oldestPingMs = -Infinity;

  constructor(readonly view: MemberView) {}

  judge(turn: Turn): undefined {
    for (const { to } of listOwnPings(turn)) this.lastPings.set(to, turn);
  }

  appliesTo(): boolean {
    return this.lastPings.size > 0;
  }

  checkDeadlines(now: Now): Violation | undefined {
    const { view } = this;
    const limitMs = GAP_MS_PER_PEER * view.opinions.size;
    if (now.timeMs - this.oldestPingMs <= limitMs) return;
    this.oldestPingMs = now.timeMs;
    for (const peer of view.opinions.keys()) {
      const since = this.lastPings.get(peer) ?? view.start;
      this.oldestPingMs = Math.min(this.oldestPingMs, since.timeMs);
      if (countOnTimeMs(since, now) <= limitMs) continue;
      const [did, missing] = since === view.start
        ? ["started", `probed ${peer}`]
        : [`probed ${peer}`, "probed it again"];
      const call = awaitSend(peer, "ping", `probe ${peer} in time`);
      return reportDeadline(view, now, { peer, since, limitMs, did, missing, call });
    }
  }
}

/** Only the repeat of an unanswered ping has the `seq` of an earlier one. */
export class FreshSeq implements Rule {
  readonly pings = new Map<number, Instant & { readonly to: NodeId; isAnswered: boolean }>();

  constructor(readonly view: MemberView) {}

  judge(turn: Turn): Violation | undefined {
    const { step, timeMs, received } = turn;
    if (received?.message.type === "ack") {
      const ping = this.pings.get(received.message.seq);
      if (ping?.to === received.from) ping.isAnswered = true;
    }
    for (const { to, message: { type, seq } } of turn.sends) {
      if (type !== "ping") continue;
      const cause = this.pings.get(seq);
      if (cause === undefined) this.pings.set(seq, { to, step, timeMs, isAnswered: false });
      else if (cause.to !== to || cause.isAnswered) {
        const what = `pinged ${to} with seq ${seq}. It had used that number at step ` +
          `${cause.step}, for a ping ${cause.to === to ? "that was answered" : `to ${cause.to}`}`;
        return reportTurn(this.view, turn, { what, peers: [to, cause.to], cause });
      }
    }
  }

  appliesTo(): boolean {
    return this.pings.size > 1;
  }
}

/** An ack that a node may send. */
interface ExpectedAck {
  readonly to: NodeId;
  readonly seq: number;
}

/** A request for which a node has pinged the target. */
interface Relay extends ExpectedAck, Instant {
  readonly target: NodeId;
  /** False once the node has passed on an ack, or if it is unclear which ping is the request's. */
  isDue: boolean;
}

/** A node answers pings, helps with those of others, and sends no other acks. */
export class Answers implements Rule {
  /** By the `seq` of the node's ping. */
  readonly relays = new Map<number, Relay[]>();

  constructor(readonly view: MemberView) {}

  judge(turn: Turn): Violation | undefined {
    const { received } = turn;
    if (received === undefined) return this.checkOtherAcks(turn, []);
    const { from, message } = received;
    if (message.type === "ping-req") {
      return this.checkRequest(turn, from, message) ?? this.checkOtherAcks(turn, []);
    }
    if (message.type === "ack") {
      const relays = this.relays.get(message.seq)?.filter(({ target }) => target === from) ?? [];
      return this.checkRelays(turn, from, relays) ?? this.checkOtherAcks(turn, relays);
    }
    const ack = { to: from, seq: message.seq };
    if (hasSentAck(turn, ack)) return this.checkOtherAcks(turn, [ack]);
    const what = `got a ping from ${from}, but did not answer with an ack with seq ${ack.seq}`;
    const call = awaitSend(from, "ack", `answer ${from} with a matching ack`);
    return reportTurn(this.view, turn, { what, peers: [from], call });
  }

  appliesTo({ received }: Turn): boolean {
    return received?.message.type === "ping" || received?.message.type === "ping-req";
  }

  private checkRequest(turn: Turn, from: NodeId, request: PingRequest): Violation | undefined {
    const { seq, target } = request;
    const pings = listPingsToTarget(turn);
    if (pings.length === 0) {
      const what = `got a ping-req from ${from}, but did not ping ${target}`;
      const call = awaitSend(target, "ping", `ping ${target}`);
      return reportTurn(this.view, turn, { what, peers: [from, target], call });
    }
    const { step, timeMs } = turn;
    const seqs = new Set(pings.map(({ message }) => message.seq));
    const relay = { to: from, seq, target, step, timeMs, isDue: seqs.size === 1 };
    for (const each of seqs) this.relays.set(each, [...this.relays.get(each) ?? [], relay]);
  }

  private checkRelays(turn: Turn, from: NodeId, relays: readonly Relay[]): Violation | undefined {
    for (const relay of relays) {
      if (hasSentAck(turn, relay)) relay.isDue = false;
      if (!relay.isDue || turn.timeMs - relay.timeMs >= RELAY_MS) continue;
      const what = `got the ack of ${from}, which it had pinged for ${relay.to} at step ` +
        `${relay.step}. It did not send ${relay.to} an ack with seq ${relay.seq}`;
      const call = awaitSend(relay.to, "ack", `send ${relay.to} a matching ack`);
      return reportTurn(this.view, turn, { what, peers: [from, relay.to], cause: relay, call });
    }
  }

  private checkOtherAcks(turn: Turn, expected: readonly ExpectedAck[]): Violation | undefined {
    const left = [...expected];
    for (const { to, message: { type, seq } } of turn.sends) {
      if (type !== "ack") continue;
      const index = left.findIndex((ack) => ack.to === to && ack.seq === seq);
      if (index < 0) {
        const what = `sent ${to} an ack with seq ${seq}, but had not just got that ping, or ` +
          "an ack from the target of that request";
        return reportTurn(this.view, turn, { what, peers: [to] });
      }
      left.splice(index, 1);
    }
  }
}

function hasSentAck({ sends }: Turn, ack: ExpectedAck): boolean {
  return sends.some(({ to, message }) =>
    to === ack.to && message.type === "ack" && message.seq === ack.seq
  );
}

/** The number of pings that a node sends for itself has a fixed bound. */
export class FewPings implements Rule {
  readonly lastPings: Instant[] = [];
  /** By `seq`: the pings that the node has sent for others. */
  readonly relayedPings = new Map<number, Instant & { readonly to: NodeId }>();

  constructor(readonly view: MemberView) {}

  judge(turn: Turn): Violation | undefined {
    const [relayed] = listPingsToTarget(turn);
    if (relayed !== undefined) {
      const { step, timeMs } = turn;
      this.relayedPings.set(relayed.message.seq, { to: relayed.to, step, timeMs });
    }
    for (const sent of turn.sends) {
      if (sent.message.type !== "ping" || this.isForAnotherNode(sent, turn)) continue;
      if (this.lastPings.push(turn) <= PINGS_PER_WINDOW_MAX) continue;
      const cause = this.lastPings.shift()!;
      if (turn.timeMs - cause.timeMs >= WINDOW_MS) continue;
      const what = `sent its ${PINGS_PER_WINDOW_MAX + 1}th ping in ` +
        `${turn.timeMs - cause.timeMs} ms, counting from step ${cause.step}`;
      return reportTurn(this.view, turn, { what, peers: [], cause });
    }
  }

  appliesTo(): boolean {
    return this.lastPings.length > 0;
  }

  /** A helper may repeat its ping for as long as the requester's probe can last. */
  private isForAnotherNode({ to, message }: Turn["sends"][number], now: Now): boolean {
    const first = this.relayedPings.get(message.seq);
    return first?.to === to && countOnTimeMs(first, now) <= PROBE_MS_MAX;
  }
}

/** A node asks only a few helpers, and only if an ack is overdue. */
export class FewRequests implements Rule {
  readonly log = new ProbeLog();

  constructor(readonly view: MemberView) {}

  judge(turn: Turn): Violation | undefined {
    this.log.record(turn);
    for (const { to, message } of turn.sends) {
      if (message.type !== "ping-req") continue;
      const fault = this.findFault(message, turn);
      if (fault === undefined) continue;
      const what = `asked ${to} to ping ${message.target}, ${fault}`;
      return reportTurn(this.view, turn, { what, peers: [to, message.target] });
    }
  }

  appliesTo({ sends }: Turn): boolean {
    return sends.some(({ message }) => message.type === "ping-req");
  }

  private findFault({ target, seq }: PingRequest, now: Now): string | undefined {
    const probe = this.log.find(target, seq);
    if (probe === undefined) {
      return `but had not probed it with seq ${seq} in the last ${PROBE_MS_MAX} ms`;
    }
    if (probe.acks.some(({ from }) => from === target)) return "although its ack had arrived";
    if (new Set(probe.requests.map(({ helper }) => helper)).size > HELPERS_PER_PROBE_MAX) {
      return `which is one of ${probe.requests.length} requests for the same probe`;
    }
    const waitedMs = now.timeMs - probe.timeMs;
    if (waitedMs >= ACK_WAIT_MS || wasInterrupted(probe, now)) return;
    return `only ${waitedMs} ms after its own ping`;
  }
}
