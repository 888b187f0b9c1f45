/** Rules for the news that a node hears and sends. */
import type { Violation } from "@/engine/mod.ts";
import type { News, NodeId } from "./api.ts";
import { covers, describeNews, isNewer } from "./news.ts";
import { listOwnPings } from "./probe_log.ts";
import {
  type MemberView,
  type Opinion,
  reportTurn,
  type Rule,
  type Turn,
} from "./watch_members.ts";

/** Number of messages that must carry each new opinion. */
const SENDS_MIN = 3;

/** A node adopts newer news, ignores older news, and makes none up. */
export class NewerWins implements Rule {
  constructor(readonly view: MemberView) {}

  judge(turn: Turn): Violation | undefined {
    return this.checkReports(turn) ?? this.checkHeardNews(turn) ?? this.checkSentNews(turn);
  }

  appliesTo({ changes }: Turn): boolean {
    return changes.length > 0;
  }

  private checkReports(turn: Turn): Violation | undefined {
    const heard = turn.received?.message.news ?? [];
    for (const { before, after } of turn.changes) {
      const isMadeUp = after.incarnation > before.incarnation &&
        !heard.some(({ node, incarnation, status }) =>
          node === after.node && incarnation === after.incarnation &&
          (status === "alive" || after.status !== "alive")
        );
      if (!isMadeUp && isNewer(after, before)) continue;
      const objection = isMadeUp
        ? "It had not just heard that, and may not raise the incarnation of another node"
        : `That is older than its opinion that ${describeNews(before)}`;
      const what = `reported that ${describeNews(after)}. ${objection}`;
      return reportTurn(this.view, turn, { what, peers: [after.node] });
    }
  }

  private checkHeardNews(turn: Turn): Violation | undefined {
    if (turn.received === undefined) return;
    const { from, message } = turn.received;
    const news = this.findNewer(message.news);
    if (news === undefined) return;
    const what = `heard from ${from} that ${this.describeGap(news)}`;
    const call = { what: `report this news of ${news.node}`, name: "report", subject: news.node };
    return reportTurn(this.view, turn, { what, peers: [from, news.node], call });
  }

  private checkSentNews(turn: Turn): Violation | undefined {
    for (const { to, message } of turn.sends) {
      const news = this.findNewer(message.news);
      if (news === undefined) continue;
      const what = `told ${to} that ${this.describeGap(news)}`;
      return reportTurn(this.view, turn, { what, peers: [to, news.node] });
    }
  }

  private findNewer(list: readonly News[]): News | undefined {
    return list.find((news) => isNewer(news, this.view.opinions.get(news.node) ?? news));
  }

  private describeGap(news: News): string {
    const opinion = this.view.opinions.get(news.node)!;
    return `${describeNews(news)}, but did not report that. Its opinion was still that ` +
      describeNews(opinion);
  }
}

/** Each message says that its sender is alive, and overrides every accusation that it has heard. */
export class Refutes implements Rule {
  /** The accusation with the highest incarnation. */
  accusation: Opinion | undefined;

  constructor(readonly view: MemberView) {}

  judge(turn: Turn): Violation | undefined {
    const { step, timeMs, received, sends } = turn;
    const { view, accusation: earlier } = this;
    for (const news of received?.message.news ?? []) {
      const isAccusation = news.node === view.id && news.status !== "alive";
      if (isAccusation && news.incarnation > (this.accusation?.incarnation ?? -1)) {
        this.accusation = { ...news, step, timeMs };
      }
    }
    // A ping of the node's own answers nothing, so it may leave before all the news is read.
    const ownPings = listOwnPings(turn);
    for (const sent of sends) {
      const { to, message } = sent;
      const cause = ownPings.includes(sent) ? earlier : this.accusation;
      const own = message.news.filter(({ node }) => node === view.id);
      const admission = own.find(({ status }) => status !== "alive");
      if (admission !== undefined || own.length === 0) {
        const what = admission === undefined
          ? `sent ${to} a message without the news that it is alive`
          : `told ${to} that ${describeNews(admission)}`;
        return reportTurn(view, turn, { what, peers: [to] });
      }
      if (cause === undefined || covers(own, cause)) continue;
      const what = `told ${to} that ${describeNews(own[0])}. That does not refute what it had ` +
        `heard at step ${cause.step}: ${describeNews(cause)}`;
      return reportTurn(view, turn, { what, peers: [to], cause });
    }
  }

  appliesTo({ sends }: Turn): boolean {
    return this.accusation !== undefined && sends.length > 0;
  }
}

/** A node passes on each new opinion, and tells the accused. */
export class SpreadsNews implements Rule {
  /** By peer: the number of messages that still have to carry the opinion of it. */
  readonly sendsLeft = new Map<NodeId, number>();

  constructor(readonly view: MemberView) {}

  judge(turn: Turn): Violation | undefined {
    for (const { after } of turn.changes) this.sendsLeft.set(after.node, SENDS_MIN);
    for (const { to, message } of turn.sends) {
      const violation = this.checkNewOpinions(turn, to, message.news) ??
        (message.type === "ping" ? this.checkAccusation(turn, to, message.news) : undefined);
      if (violation !== undefined) return violation;
    }
  }

  appliesTo({ sends }: Turn): boolean {
    return this.sendsLeft.size > 0 && sends.length > 0;
  }

  private checkNewOpinions(turn: Turn, to: NodeId, sent: readonly News[]): Violation | undefined {
    for (const [peer, left] of this.sendsLeft) {
      const cause = this.view.opinions.get(peer)!;
      if (covers(sent, cause)) {
        if (left > 1) this.sendsLeft.set(peer, left - 1);
        else this.sendsLeft.delete(peer);
      } else if (!isFromTurn(cause, turn)) {
        const what = `sent ${to} a message without the news that ${describeNews(cause)}. It had ` +
          `reported that at step ${cause.step}, and had put it in ${SENDS_MIN - left} of the ` +
          `${SENDS_MIN} required messages`;
        return reportTurn(this.view, turn, { what, peers: [to, peer], cause });
      }
    }
  }

  private checkAccusation(turn: Turn, to: NodeId, sent: readonly News[]): Violation | undefined {
    const cause = this.view.opinions.get(to)!;
    if (cause.status === "alive" || isFromTurn(cause, turn) || covers(sent, cause)) return;
    const what = `pinged ${to} without telling it what it had reported at step ${cause.step}: ` +
      describeNews(cause);
    return reportTurn(this.view, turn, { what, peers: [to], cause });
  }
}

/** Returns whether an opinion is so new that the turn's messages may have been sent before it. */
function isFromTurn(opinion: Opinion, turn: Turn): boolean {
  return opinion.step === turn.step;
}
