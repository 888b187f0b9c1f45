// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  as_fast_as_allowed: {
    why: "Uses the shortest waits, and asks only two helpers.",
    edits: [
      ["const PERIOD_MS = 200;", "const PERIOD_MS = 100;"],
      ["const ACK_TIMEOUT_MS = 60;", "const ACK_TIMEOUT_MS = 50;"],
      ["const SUSPICION_MS = 1_500;", "const SUSPICION_MS = 1_000;"],
      ["const HELPER_COUNT = 3;", "const HELPER_COUNT = 2;"],
    ],
  },
  as_slow_as_allowed: {
    why: "Probes slowly, suspects for as long as it may, and tells the accused only in pings.",
    edits: [
      ["const PERIOD_MS = 200;", "const PERIOD_MS = 250;"],
      ["const ACK_TIMEOUT_MS = 60;", "const ACK_TIMEOUT_MS = 200;"],
      ["const SUSPICION_MS = 1_500;", "const SUSPICION_MS = 3_000;"],
      ["node === to &&", `node === to && header.type === "ping" &&`],
    ],
  },
  confirmations_shorten_suspicion: {
    why:
      "As in Lifeguard, a suspicion ends sooner once it has been heard again. A suspect also gets an extra ping.",
    edits: [
      [
        "  private nextSeq = 0;",
        `  private nextSeq = 0;
  private readonly confirmed = new Set<NodeId>();`,
      ],
      [
        `    else if (kind === "bury") this.accuse(subject, "dead");`,
        `    else if (kind === "bury" && !this.confirmed.has(subject)) {
      this.confirmed.add(subject);
      this.context.setTimer(name, 1_800);
    } else if (kind === "bury") this.accuse(subject, "dead");`,
      ],
      [
        "    if (!isNewer(news, this.opinions.get(node)!)) return;",
        `    if (!isNewer(this.opinions.get(node)!, news)) this.confirmed.add(node);
    if (!isNewer(news, this.opinions.get(node)!)) return;
    this.confirmed.delete(node);`,
      ],
      ["const SUSPICION_MS = 1_500;", "const SUSPICION_MS = 1_000;"],
      [
        "    this.sendsLeft.set(node, SEND_COUNT);",
        `    this.sendsLeft.set(node, SEND_COUNT);
    if (news.status === "suspect" && this.mayWarn) {
      this.mayWarn = false;
      this.ping(node);
    }`,
      ],
      ["  private incarnation = 0;", "  private incarnation = 0;\n  private mayWarn = true;"],
      [
        "  private askForHelp(): void {",
        "  private askForHelp(): void {\n    this.mayWarn = true;",
      ],
    ],
  },
  incarnation_counts_periods: {
    why: "Raises its incarnation in every period, like a heartbeat counter, and starts at random.",
    edits: [
      [
        "    const target = this.round.pop()!;",
        `    const target = this.round.pop()!;
    this.incarnation++;`,
      ],
      [
        "    // The nodes should not all probe at the same moment.",
        "    this.incarnation = Math.floor(50 * this.context.random());",
      ],
    ],
  },
  repeats_pings_and_reports_last: {
    why:
      "Repeats an unanswered ping, takes any message as an answer, and reports after it has sent.",
    edits: [
      [
        "    const { target, seq } = this.probe;",
        `    const { target, seq } = this.probe;
    this.send(target, { type: "ping", seq });`,
      ],
      [
        "    else this.handleAck(from, seq);",
        `    else this.handleAck(from, seq);
    if (from === this.probe?.target) this.probe = undefined;
    for (const opinion of this.opinions.values()) this.context.report(opinion);`,
      ],
      [
        "    this.update({ ...this.opinions.get(peer)!, status });",
        `    this.update({ ...this.opinions.get(peer)!, status });
    this.context.report(this.opinions.get(peer)!);`,
      ],
      ["    this.context.report(news);\n", ""],
    ],
  },
  suspects_the_probed_incarnation: {
    why:
      "As in memberlist, a failed probe accuses the incarnation that it began with. It also probes at once, and asks no help for the dead.",
    edits: [
      [
        "  private nextSeq = 0;",
        `  private nextSeq = 0;
  private probed: News | undefined;`,
      ],
      [
        `    this.context.setTimer("probe", PERIOD_MS * this.context.random());`,
        "    this.startProbe();",
      ],
      [
        `    if (this.probe !== undefined) this.accuse(this.probe.target, "suspect");`,
        `    if (this.probe !== undefined) this.update({ ...this.probed!, status: "suspect" });`,
      ],
      [
        "    const target = this.round.pop()!;",
        `    const target = this.round.pop()!;
    this.probed = this.opinions.get(target);`,
      ],
      [
        "    if (this.probe === undefined) return;",
        `    if (this.probe === undefined || this.probed!.status === "dead") return;`,
      ],
    ],
  },
} satisfies Variants;
