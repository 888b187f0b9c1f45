// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  a_probe_timer_for_each_peer: {
    fails: "few-messages",
    why:
      "Each peer has its own probe timer. A pause lines them up, and all pings then leave at once.",
    of: "variants/ticks_and_whole_table",
    edits: [[
      `    context.setTimer("tick", TICK_MS);
  }

  onTimer(): void {`,
      `    context.setTimer("tick", TICK_MS);
    context.peers.forEach((peer, index) => context.setTimer(peer, 150 * (index + 1)));
  }

  onTimer(name: string): void {
    if (name !== "tick") return this.probe(name);`,
    ], [
      `    if (this.tick % 15 !== 1) return;
    const { peers } = this.context;
    const target = peers[this.probeCount++ % peers.length];`,
      `  }

  private probe(target: NodeId): void {
    this.context.setTimer(target, 150 * this.context.peers.length);`,
    ]],
  },
  accused_is_not_told: {
    fails: "spreads-news",
    why:
      "An accusation is dropped after three messages, so a node that restarts later never hears it.",
    edits: [
      ["if (left > 0 || isAccused)", "if (left > 0)"],
      [
        `      const isAccused = node === to && opinion.status !== "alive";
`,
        "",
      ],
    ],
  },
  ack_clears_suspicion: {
    fails: "newer-wins",
    why:
      "An ack makes the target alive again at the same incarnation, which the suspicion still beats elsewhere.",
    edits: [[
      "    if (seq === this.probe?.seq) this.probe = undefined;",
      `    if (seq === this.probe?.seq) {
      const opinion: News = { ...this.opinions.get(this.probe.target)!, status: "alive" };
      this.opinions.set(opinion.node, opinion);
      this.context.report(opinion);
      this.context.clearTimer(\`bury \${opinion.node}\`);
      this.probe = undefined;
    }`,
    ]],
  },
  any_ack_ends_probe: {
    fails: "detects",
    why: "Any ack ends the probe, even a late one from another node.",
    edits: [["if (seq === this.probe?.seq) this.probe = undefined;", "this.probe = undefined;"]],
  },
  asks_everyone: {
    fails: "few-messages",
    why: "Every peer is asked for help, so the load grows with the cluster.",
    edits: [[".slice(0, HELPER_COUNT)", ""]],
  },
  asks_the_dead: {
    fails: "suspects-with-reason",
    why: "Helpers are drawn from all peers, so the requests can all go to dead nodes.",
    edits: [[`peer !== target && this.opinions.get(peer)!.status === "alive"`, "peer !== target"]],
  },
  broadcasts_refutation: {
    fails: "few-messages",
    why: "A node that refutes pings all its peers at once.",
    edits: [[
      "      this.incarnation = Math.max(this.incarnation, news.incarnation + 1);",
      `      if (news.incarnation < this.incarnation) return;
      this.incarnation = news.incarnation + 1;
      for (const peer of this.context.peers) this.ping(peer);`,
    ]],
  },
  dead_are_not_probed: {
    fails: "recovers",
    why: "Dead peers are left out of each round, so two sides of a partition never talk again.",
    edits: [[
      "    const target = this.round.pop()!;",
      `    const target = this.round.pop()!;
    if (this.opinions.get(target)!.status === "dead") {
      this.probe = undefined;
      return this.context.setTimer("probe", PERIOD_MS);
    }`,
    ]],
  },
  dead_is_final: {
    fails: "newer-wins",
    why: "Nothing overrides dead, as in the SWIM paper, so a restarted node never comes back.",
    edits: [[
      "function isNewer(news: News, old: News): boolean {",
      `function isNewer(news: News, old: News): boolean {
  if (old.status === "dead") return false;`,
    ]],
  },
  gives_up_on_the_dead: {
    fails: "probes-everyone",
    why: "A peer that has missed 150 probes in a row is never pinged again.",
    edits: [[
      "  private nextSeq = 0;",
      `  private nextSeq = 0;
  private readonly misses = new Map<NodeId, number>();`,
    ], [
      "    const target = this.round.pop()!;",
      `    const target = this.round.pop()!;
    const misses = this.opinions.get(target)!.status === "dead" ? this.misses.get(target) ?? 0 : 0;
    this.misses.set(target, misses + 1);
    this.probe = undefined;
    if (misses >= 150) return this.context.setTimer("probe", PERIOD_MS);`,
    ]],
  },
  good_news_is_not_spread: {
    fails: "spreads-news",
    why: "Only accusations are passed on, so they travel faster than their refutations.",
    edits: [[
      "this.sendsLeft.set(node, SEND_COUNT);",
      `this.sendsLeft.set(node, news.status === "alive" ? 0 : SEND_COUNT);`,
    ]],
  },
  helper_borrows_seq: {
    fails: "fresh-seq",
    why: "A helper pings with the requester's seq, which may be that of one of its own pings.",
    edits: [[
      "    const ownSeq = this.ping(request.target);",
      `    const ownSeq = request.seq;
    this.send(request.target, { type: "ping", seq: ownSeq });`,
    ]],
  },
  helper_vouches_for_target: {
    fails: "answers",
    why: "A helper that considers the target alive acks at once, without waiting for its answer.",
    edits: [[
      "    const ownSeq = this.ping(request.target);",
      `    const ownSeq = this.ping(request.target);
    const { from, seq, target } = request;
    if (this.opinions.get(target)!.status === "alive") this.send(from, { type: "ack", seq });`,
    ]],
  },
  helpers_acks_ignored: {
    fails: "suspects-with-reason",
    why: "Only an ack from the target itself ends a probe, so one bad link leads to a suspicion.",
    edits: [[
      "else this.handleAck(from, seq);",
      "else if (from === this.probe?.target || seq !== this.probe?.seq) this.handleAck(from, seq);",
    ]],
  },
  incarnations_as_text: {
    fails: "newer-wins",
    why: "Incarnations are compared as text, so 9 beats 10.",
    edits: [[
      "return news.incarnation > old.incarnation;",
      `{
    return \`\${news.incarnation}\` > \`\${old.incarnation}\`;
  }`,
    ]],
  },
  new_suspicion_keeps_timer: {
    fails: "time-to-refute",
    why: "A suspicion at a higher incarnation gets only the rest of the earlier one's time.",
    edits: [[
      "    this.opinions.set(node, news);",
      `    const wasSuspect = this.opinions.get(node)!.status === "suspect";
    this.opinions.set(node, news);`,
    ], [
      `    if (news.status === "suspect") this`,
      `    if (news.status === "suspect" && wasSuspect) return;
    if (news.status === "suspect") this`,
    ]],
  },
  old_accusation_lowers_incarnation: {
    fails: "refutes",
    why: "A delayed accusation sets the incarnation back.",
    edits: [["Math.max(this.incarnation, news.incarnation + 1)", "news.incarnation + 1"]],
  },
  random_targets: {
    fails: "probes-everyone",
    why: "Each target is drawn at random, so a peer can go without a probe for any length of time.",
    edits: [["this.round.pop()!", "this.shuffle(this.context.peers)[0]"]],
  },
  refutes_by_one: {
    fails: "refutes",
    why: "A node raises its incarnation by one, which is not enough after a restart.",
    edits: [[
      "this.incarnation = Math.max(this.incarnation, news.incarnation + 1);",
      "if (news.incarnation >= this.incarnation) this.incarnation++;",
    ]],
  },
  relays_anyones_ack: {
    fails: "answers",
    why:
      "A helper matches an ack by its seq alone, so after a restart an old ack from another node vouches for the target.",
    edits: [["request?.target === from", "request !== undefined"]],
  },
  relays_its_own_seq: {
    fails: "answers",
    why:
      "A helper passes on the ack with the seq of its own ping, which the requester does not know.",
    edits: [[`{ type: "ack", seq: request.seq }`, `{ type: "ack", seq }`]],
  },
  remembers_one_request: {
    fails: "answers",
    why: "A helper remembers only the last request, so two at once lose one ack.",
    edits: [[
      "    this.requests.set(ownSeq, request);",
      `    this.requests.clear();
    this.requests.set(ownSeq, request);`,
    ]],
  },
  repeated_suspicion_restarts_timer: {
    fails: "detects",
    why:
      "Hearing the same suspicion again restarts its timer, so gossip keeps a dead node a suspect.",
    edits: [[
      "RANKS[news.status] > RANKS[old.status]",
      `RANKS[news.status] > RANKS[old.status] ||
    news.status === "suspect" && old.status === "suspect"`,
    ]],
  },
  suspects_before_asking: {
    fails: "suspects-with-reason",
    why:
      "The target is suspected as soon as the direct ping times out, while the helpers are still being asked.",
    edits: [[
      "    const { target, seq } = this.probe;",
      `    const { target, seq } = this.probe;
    this.accuse(target, "suspect");`,
    ]],
  },
  suspicion_by_the_clock: {
    fails: "time-to-refute",
    why: "The age of a suspicion is read from the clock, which may jump.",
    edits: [
      [
        "  private nextSeq = 0;",
        `  private nextSeq = 0;
  private readonly since = new Map<NodeId, number>();`,
      ],
      [
        `if (news.status === "suspect") this.context.setTimer(\`bury \${node}\`, SUSPICION_MS);`,
        `if (news.status === "suspect") this.since.set(node, this.context.now());`,
      ],
      ["this.context.clearTimer(`bury ${node}`)", "this.since.delete(node)"],
      [
        "  private startProbe(): void {",
        `  private startProbe(): void {
    for (const [node, sinceMs] of this.since) {
      if (this.context.now() - sinceMs >= SUSPICION_MS) this.accuse(node, "dead");
    }`,
      ],
    ],
  },
  throws_on_its_own_ack: {
    fails: "no-exception",
    why: "It assumes that every ack answers a ping that it sent for another node.",
    edits: [["request?.target === from", "request!.target === from"]],
  },
  timer_outlives_refutation: {
    fails: "time-to-refute",
    why: "A refutation does not stop the timer, which then buries the new incarnation.",
    edits: [["    else this.context.clearTimer(`bury ${node}`);\n", ""]],
  },
  large_incarnations_never_tie: {
    fails: "newer-wins",
    why:
      "Equal incarnations above 256 count as different, as with `is` in Python, so worse news is ignored there.",
    edits: [[
      "if (news.incarnation !== old.incarnation) return",
      "if (news.incarnation !== old.incarnation || old.incarnation > 256) return",
    ]],
  },
  old_news_closes_probe: {
    fails: "detects",
    why:
      "Any news that the target is alive ends the probe if it comes early, however old that news is.",
    edits: [[
      "  private nextSeq = 0;",
      `  private nextSeq = 0;
  private hasAsked = false;`,
    ], [
      "    const target = this.round.pop()!;",
      `    const target = this.round.pop()!;
    this.hasAsked = false;`,
    ], [
      "    const { target, seq } = this.probe;",
      `    const { target, seq } = this.probe;
    this.hasAsked = true;`,
    ], [
      "  private hear(news: News): void {",
      `  private hear(news: News): void {
    const isTargetAlive = news.node === this.probe?.target && news.status === "alive";
    if (isTargetAlive && !this.hasAsked) this.probe = undefined;`,
    ]],
  },
  unanswered_requests_pile_up: {
    fails: "answers",
    why:
      "A request is forgotten only when its ack arrives, so a long outage fills the table for good.",
    edits: [[
      `    this.requests.set(ownSeq, request);
    this.context.setTimer(\`forget \${ownSeq}\`, PERIOD_MS);`,
      "    if (this.requests.size < 200) this.requests.set(ownSeq, request);",
    ], [
      "    const request = this.requests.get(seq);",
      `    const request = this.requests.get(seq);
    if (request?.target === from) this.requests.delete(seq);`,
    ]],
  },
  hesitates_without_helpers: {
    fails: "detects",
    why: "With nobody to ask, the node lets five probes in a row fail before it suspects anyone.",
    edits: [[
      "  private nextSeq = 0;",
      `  private nextSeq = 0;
  private chancesLeft = 0;`,
    ], [
      "    for (const helper of this.shuffle(helpers)",
      `    if (helpers.length === 0) this.chancesLeft = (this.chancesLeft + 5) % 6;
    else this.chancesLeft = 0;
    for (const helper of this.shuffle(helpers)`,
    ], [
      `    if (this.probe !== undefined) this.accuse(this.probe.target, "suspect");`,
      `    if (this.probe === undefined) this.chancesLeft = 0;
    else if (this.chancesLeft === 0) this.accuse(this.probe.target, "suspect");`,
    ]],
  },
  request_outlives_restart: {
    fails: "answers",
    why:
      "A helper takes a request with a known number for a copy, although its sender may have restarted.",
    edits: [[
      "    const ownSeq = this.ping(request.target);",
      `    for (const open of this.requests.values()) {
      if (open.from === request.from && open.seq === request.seq) request = open;
    }
    const ownSeq = this.ping(request.target);`,
    ]],
  },
  probes_too_often: {
    fails: "few-pings",
    why: "The protocol period is so short that a node floods its peers with pings.",
    edits: [['setTimer("probe", PERIOD_MS);', 'setTimer("probe", ACK_TIMEOUT_MS + 5);']],
  },
} satisfies Mutants;
