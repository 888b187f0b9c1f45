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
      ["const PERIOD_MS = 200;", "const PERIOD_MS = 500;"],
      ["const ACK_TIMEOUT_MS = 60;", "const ACK_TIMEOUT_MS = 450;"],
      ["PERIOD_MS * this.context.random()", "PERIOD_MS"],
      ["this.shuffle(this.context.peers)", "[...this.context.peers]"],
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
  helper_repeats_its_ping: {
    why: "A helper repeats an unanswered ping every 50 ms, for 500 ms.",
    edits: [
      [
        "    this.requests.set(ownSeq, request);",
        `    this.requests.set(ownSeq, request);
    this.context.setTimer(\`repeat \${ownSeq}\`, 50);`,
      ],
      ["${ownSeq}`, PERIOD_MS", "${ownSeq}`, 501"],
      [
        "    else this.requests.delete(Number(subject));",
        `    else if (kind === "forget") this.requests.delete(Number(subject));
    else if (this.requests.has(Number(subject))) {
      const seq = Number(subject);
      this.send(this.requests.get(seq)!.target, { type: "ping", seq });
      this.context.setTimer(name, 50);
    }`,
      ],
      [
        "    const request = this.requests.get(seq);",
        `    const request = this.requests.get(seq);
    if (request?.target === from) this.context.clearTimer(\`repeat \${seq}\`);`,
      ],
    ],
  },
  incarnation_counts_periods: {
    why: "Raises its incarnation in every period, by up to four billion, and starts at random.",
    edits: [
      [
        "    const target = this.round.pop()!;",
        `    const target = this.round.pop()!;
    this.incarnation += Math.floor(2 ** (32 * this.context.random()));`,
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
  seven_probes_at_once: {
    why: "Starts seven probes together every 500 ms, and asks three helpers for each.",
    of: "variants/ticks_and_whole_table",
    edits: [
      [
        "    if (this.tick % 15 !== 1) return;",
        `    if (this.tick % 50 === 1) for (let count = 0; count < 7; count++) this.startProbe();
  }

  private startProbe(): void {`,
      ],
      [".slice(0, 2)", ".slice(0, 3)"],
    ],
  },
  skips_news_of_duplicates: {
    why: "Its numbers start at random and it repeats nothing, so a known number means a duplicate.",
    edits: [
      [
        "  private nextSeq = 0;",
        `  private nextSeq = 0;
  private readonly received = new Set<string>();`,
      ],
      [
        "  onStart(): void {",
        `  onStart(): void {
    this.nextSeq = Math.floor(2 ** 40 * this.context.random());`,
      ],
      [
        "    for (const news of message.news) this.hear(news);",
        `    const key = \`\${from} \${message.type} \${message.seq}\`;
    if (!this.received.has(key)) message.news.forEach((news) => this.hear(news));
    if (message.type !== "ack") this.received.add(key);`,
      ],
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
