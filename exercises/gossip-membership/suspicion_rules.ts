/** Rules for when a node may, and when it must, suspect a peer or declare it dead. */
import { formatMs, type Violation } from "@/engine/mod.ts";
import type { NodeId, Status } from "./api.ts";
import { includesNews } from "./news.ts";
import { ACK_WAIT_MS, type Probe, PROBE_MS_MAX, ProbeLog, wasInterrupted } from "./probe_log.ts";
import {
  awaitReport,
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

const { suspicionMin, suspicionMax, detection, recovery } = WORLD.deadlines;

const HELPERS_MIN = 2;

/** Returns the changes to a status that a node decided itself, instead of hearing them. */
function listOwnDecisions({ changes, received }: Turn, status: Status): Turn["changes"] {
  if (changes.length === 0) return changes;
  return changes.filter(({ after }) =>
    after.status === status && !includesNews(received?.message.news ?? [], after)
  );
}

/** The helpers of a probe, judged by the opinions that the node had while it lasted. */
interface Help {
  /** The lowest number of helpers that the node had to ask at any point. */
  needed: number;
  /** The peers that it did not consider dead at some point. */
  readonly eligible: Set<NodeId>;
  /** True once the probe has led to a suspicion. */
  isUsed: boolean;
}

/** A node's own suspicion needs a probe that has failed. */
export class SuspectsWithReason implements Rule {
  readonly log = new ProbeLog();
  readonly helpByProbe = new Map<Probe, Help>();

  constructor(readonly view: MemberView) {}

  judge(turn: Turn): Violation | undefined {
    this.log.record(turn);
    // Only a ping starts a probe, and only a change needs the helpers of those that are left.
    if (turn.sends.length === 0 && turn.changes.length === 0) return;
    this.updateHelp(turn);
    for (const { after: { node: peer } } of listOwnDecisions(turn, "suspect")) {
      const probes = [...this.helpByProbe]
        .filter(([{ target }, { isUsed }]) => target === peer && !isUsed);
      const failed = probes.find(([probe, help]) => !findObjection(probe, help, turn));
      if (failed !== undefined) {
        failed[1].isUsed = true;
        continue;
      }
      const [cause, help] = probes.findLast(([{ step }]) => step < turn.step) ?? [];
      const objection = cause === undefined
        ? `It had not just heard that, and had started no new probe of ${peer} in the last ` +
          `${PROBE_MS_MAX} ms`
        : `It had pinged ${peer} at step ${cause.step}, ${findObjection(cause, help!, turn)}`;
      const what = `suspected ${peer}. ${objection}`;
      return reportTurn(this.view, turn, { what, peers: [peer], cause });
    }
  }

  appliesTo(turn: Turn): boolean {
    return listOwnDecisions(turn, "suspect").length > 0;
  }

  private updateHelp(turn: Turn): void {
    for (const probe of this.helpByProbe.keys()) {
      if (this.log.probes.get(probe.seq) !== probe) this.helpByProbe.delete(probe);
    }
    for (const probe of this.log.probes.values()) {
      const known = this.helpByProbe.get(probe);
      if (known !== undefined && turn.changes.length === 0) continue;
      const help = known ?? { needed: HELPERS_MIN, eligible: new Set(), isUsed: false };
      let aliveCount = 0;
      for (const { node, status } of this.view.opinions.values()) {
        if (status !== "dead") help.eligible.add(node);
        if (status === "alive" && node !== probe.target) aliveCount++;
      }
      help.needed = Math.min(help.needed, aliveCount);
      this.helpByProbe.set(probe, help);
    }
  }
}

/** Says why a probe has not failed. An ack that comes after both waits may be ignored. */
function findObjection(probe: Probe, help: Help, now: Now): string | undefined {
  const { target, requests, acks } = probe;
  const ack = acks.find(({ from, step }) =>
    from === target || requests.some((request) => request.helper === from && request.step < step)
  );
  if (ack !== undefined && findMissingWait(probe, help, ack) !== undefined) {
    return `and ${ack.from === target ? "its" : "a helper's"} ack had arrived in time`;
  }
  return wasInterrupted(probe, now) ? undefined : findMissingWait(probe, help, now);
}

/** Says what a node still had to do at an instant, before it could give up on a probe. */
function findMissingWait(probe: Probe, help: Help, { step, timeMs }: Instant): string | undefined {
  const requests = probe.requests
    .filter((request) => request.step <= step && help.eligible.has(request.helper));
  const countHelpers = (list: Probe["requests"]) => new Set(list.map(({ helper }) => helper)).size;
  if (countHelpers(requests) < help.needed) {
    return `but had asked ${countHelpers(requests)} of the ${help.needed} required helpers`;
  }
  const expired = requests.filter((request) => timeMs - request.timeMs >= ACK_WAIT_MS);
  if (countHelpers(expired) < help.needed) {
    return `but had given its helpers only ${timeMs - requests.at(-1)!.timeMs} ms`;
  }
  if (timeMs - probe.timeMs < 2 * ACK_WAIT_MS) return `only ${timeMs - probe.timeMs} ms earlier`;
}

/** A node's own verdict of death needs a suspicion that has lasted. */
export class TimeToRefute implements Rule {
  constructor(readonly view: MemberView) {}

  judge(turn: Turn): Violation | undefined {
    for (const { before, after: { node: peer } } of listOwnDecisions(turn, "dead")) {
      const suspectedMs = turn.timeMs - before.timeMs;
      if (before.status === "alive") {
        const what = `declared ${peer} dead, although it had not just heard that, and considered ` +
          `it alive at incarnation ${before.incarnation}`;
        return reportTurn(this.view, turn, { what, peers: [peer] });
      }
      if (before.status === "dead" || suspectedMs >= suspicionMin.ms) continue;
      const what = `declared ${peer} dead. It had suspected incarnation ${before.incarnation} ` +
        `for only ${suspectedMs} ms, since step ${before.step}`;
      return reportTurn(this.view, turn, { what, peers: [peer], cause: before });
    }
  }

  appliesTo(turn: Turn): boolean {
    return listOwnDecisions(turn, "dead").length > 0;
  }
}

/** A failed probe leads to a suspicion, a suspicion to death, and so does a long silence. */
export class Detects implements Rule {
  readonly log = new ProbeLog();
  /** By peer: its last sign of life. */
  readonly lastSigns = new Map<NodeId, Instant>();
  /** No opinion has to change before this time, so most turns need not look at them. */
  private opinionsDueMs = -Infinity;

  constructor(readonly view: MemberView) {}

  judge(turn: Turn): undefined {
    const { received, changes } = turn;
    this.log.record(turn);
    if (received !== undefined) this.lastSigns.set(received.from, turn);
    const probe = received?.message.type === "ack" && this.log.probes.get(received.message.seq);
    if (probe) this.lastSigns.set(probe.target, turn);
    for (const { before, after } of changes) {
      this.opinionsDueMs = -Infinity;
      if (after.incarnation !== before.incarnation) this.lastSigns.set(after.node, turn);
    }
  }

  appliesTo(turn: Turn): boolean {
    return listOwnDecisions(turn, "suspect").length + listOwnDecisions(turn, "dead").length > 0;
  }

  checkDeadlines(now: Now): Violation | undefined {
    return this.checkProbes(now) ?? this.checkOpinions(now);
  }

  /** Considers only probes with a ping request: another ping may have been meant to carry news. */
  private checkProbes(now: Now): Violation | undefined {
    for (const probe of this.log.probes.values()) {
      if (countOnTimeMs(probe, now) <= PROBE_MS_MAX) return;
      const { target: peer, step, requests } = probe;
      const opinion = this.view.opinions.get(peer)!;
      const lastStep = Math.max(opinion.step, this.lastSigns.get(peer)?.step ?? -1);
      if (requests.length === 0 || opinion.status !== "alive" || lastStep >= step) continue;
      const did = `pinged ${peer} with seq ${probe.seq}, and got no ack for that`;
      const missed = { peer, since: probe, limitMs: PROBE_MS_MAX, did, missing: "suspected it" };
      return reportDeadline(this.view, now, { ...missed, call: awaitReport(peer, "suspect") });
    }
  }

  private checkOpinions(now: Now): Violation | undefined {
    if (now.timeMs <= this.opinionsDueMs) return;
    const { view } = this;
    let dueMs = Infinity;
    for (const [peer, opinion] of view.opinions) {
      if (opinion.status === "dead") continue;
      const isSuspect = opinion.status === "suspect";
      if (isSuspect && countOnTimeMs(opinion, now) > suspicionMax.ms) {
        const [did, missing] = [`suspected ${peer}`, "declared it dead"];
        const missed = { peer, since: opinion, limitMs: suspicionMax.ms, did, missing };
        return reportDeadline(view, now, { ...missed, call: awaitReport(peer, "dead") });
      }
      const since = this.lastSigns.get(peer) ?? view.start;
      if (isSuspect) dueMs = Math.min(dueMs, opinion.timeMs + suspicionMax.ms);
      dueMs = Math.min(dueMs, since.timeMs + detection.ms);
      if (countOnTimeMs(since, now) <= detection.ms) continue;
      const did = since === view.start
        ? `started, and never heard from ${peer}`
        : `had the last sign of life from ${peer}`;
      const missed = { peer, since, limitMs: detection.ms, did, missing: "declared it dead" };
      return reportDeadline(view, now, { ...missed, call: awaitReport(peer, "dead") });
    }
    this.opinionsDueMs = dueMs;
  }
}

/**
 * No accusation outlasts the faults by long. A node that follows the other rules pings the accused
 * within 4 seconds, tells it so, and gets its refutation. The deadline allows three such rounds, for
 * accusations that were still spreading.
 */
export class Recovers implements Rule {
  constructor(readonly view: MemberView) {}

  checkDeadlines({ calm, timeMs }: Now): Violation | undefined {
    if (calm === undefined || timeMs - calm.startMs <= recovery.ms) return;
    const { id, opinions } = this.view;
    for (const { node, status, incarnation, step } of opinions.values()) {
      if (status === "alive") continue;
      return {
        message:
          `There were no faults after step ${calm.startStep}. More than ${formatMs(recovery.ms)} ` +
          `later, ${id} considered ${node} ${status} at incarnation ${incarnation}.`,
        steps: [calm.startStep],
        nodes: [id, node],
        idleNodes: [id, node],
        awaited: { ...awaitReport(node, "alive"), nodes: [id], sinceStep: step + 1 },
      };
    }
  }

  appliesTo({ calm, timeMs, sends }: Turn): boolean {
    return calm !== undefined && timeMs - calm.startMs > recovery.ms && sends.length > 0;
  }
}
