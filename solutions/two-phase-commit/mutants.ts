// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  aborts_abandoned_ballot_after_four_minutes: {
    fails: "commits-if-possible",
    why:
      "The coordinator aborts a ballot that has been out for four minutes, although a participant may only be paused.",
    of: "variants/ballot_travels_in_a_ring",
    edits: [
      [
        "const RETRY_MS = 500;",
        `const RETRY_MS = 500;
const MAX_BALLOTS = 480;`,
      ],
      [
        "  private phases = new Map<string, Phase>();",
        `  private phases = new Map<string, Phase>();
  private readonly ballots = new Map<string, number>();`,
      ],
      [
        `  onTimer(id: string): void {
    this.drive(id);`,
        `  onTimer(id: string): void {
    const ballots = (this.ballots.get(id) ?? 0) + 1;
    this.ballots.set(id, ballots);
    if (ballots >= MAX_BALLOTS && this.phases.get(id) === "voting") this.decide(id, "abort");
    else this.drive(id);`,
      ],
    ],
  },
  aborts_after_a_yes: {
    fails: "agree",
    why: "A participant that waits too long for the outcome aborts, although it has said yes.",
    edits: [
      [
        "    this.context.send(coordinator, { id, state: this.states[id] });\n  }",
        `    this.context.send(coordinator, { id, state: this.states[id] });
    if (this.states[id] === "yes") this.context.setTimer(id, 500);
  }

  onTimer(id: string): void {
    if (this.states[id] !== "yes") return;
    this.states[id] = "abort";
    this.context.save("states", this.states);
    this.context.reply(id, "abort");
  }`,
      ],
    ],
  },
  aborts_after_a_crash: {
    fails: "agree",
    why: "After a restart, a participant aborts every transaction whose outcome it does not know.",
    edits: [[
      `      if (state === "commit" || state === "abort") this.context.reply(id, state);
    }
  }`,
      `      this.context.reply(id, state === "commit" ? "commit" : "abort");
    }
  }`,
    ]],
  },
  aborts_if_somebody_is_slow: {
    fails: "agree",
    why:
      "The coordinator aborts after a second without saving that, so it may decide differently later.",
    edits: [
      [
        "  onTimer(): void {\n    this.sendAll();",
        `  onTimer(): void {
    if (++this.ticks > 5) {
      for (const [id, { outcome }] of this.transactions) {
        if (outcome !== undefined) continue;
        this.context.reply(id, "abort");
        for (const peer of this.context.peers) this.context.send(peer, { id, outcome: "abort" });
      }
    }
    this.sendAll();`,
      ],
      [
        "  private transactions = new Map<string, Transaction>();",
        "  private transactions = new Map<string, Transaction>();\n  private ticks = 0;",
      ],
    ],
  },
  always_aborts: {
    fails: "commits-if-possible",
    why: "The coordinator aborts every transaction, even if all participants say yes.",
    edits: [[`isAgreed ? "commit" : undefined`, `isAgreed ? "abort" : undefined`]],
  },
  asks_again_after_a_crash: {
    fails: "finishes",
    why: "The coordinator forgets its transactions when it crashes, so nobody hears the outcome.",
    edits: [[
      `(this.context.load("all") ?? new Map()) as Map<string, Transaction>`,
      "new Map<string, Transaction>()",
    ], [
      "    const transaction = this.transactions.get(id)!;",
      "    const transaction = this.transactions.get(id);\n    if (transaction === undefined) return;",
    ]],
  },
  asks_only_once: {
    fails: "finishes",
    why: "Nothing is sent again, so a single lost message can leave a node waiting forever.",
    edits: [["  onTimer(): void {\n    this.sendAll();", "  onTimer(): void {"]],
  },
  ballot_passed_before_vote_is_saved: {
    fails: "everybody-can",
    why:
      "A participant saves its vote only after it has passed the ballot on, so a crash lets it vote yes and then no.",
    of: "variants/ballot_travels_in_a_ring",
    edits: [
      [
        `      if (this.vote(id)) passBallot(this.context, id, message.route);
      else this.context.send(COORDINATOR, { type: "verdict", id, outcome: "abort" });`,
        `      const vote = this.vote(id);
      if (vote) passBallot(this.context, id, message.route);
      else this.context.send(COORDINATOR, { type: "verdict", id, outcome: "abort" });
      this.context.save(\`vote/\${id}\`, vote);`,
      ],
      [
        `    if (saved !== undefined) return saved;
    const vote = this.canCommit(id);
    this.context.save(\`vote/\${id}\`, vote);
    return vote;`,
        "    return saved ?? this.canCommit(id);",
      ],
    ],
  },
  batch_counter_resets_when_idle: {
    fails: "everybody-can",
    why:
      "An idle coordinator restarts with an empty log, so it reuses batch numbers that the participants have already seen.",
    of: "variants/one_numbered_batch_at_a_time",
    edits: [[
      `    this.log = (this.context.load("log") as Log | undefined) ?? this.log;
    const batch = this.log.current;
    if (batch === undefined) return;`,
      `    const saved = this.context.load("log") as Log | undefined;
    const batch = saved?.current;
    if (saved === undefined || batch === undefined) return;
    this.log = saved;`,
    ]],
  },
  counts_the_same_yes_twice: {
    fails: "everybody-can",
    why: "An answer that arrives twice counts as the answers of two participants.",
    edits: [[
      `state === "yes" ? including(transaction.yes, from)`,
      `state === "yes" ? [...transaction.yes, from]`,
    ]],
  },
  decided_batch_only_rebroadcast: {
    fails: "finishes",
    why:
      "After a restart the coordinator resends a saved decision but does not carry it out itself.",
    of: "variants/one_numbered_batch_at_a_time",
    edits: [[
      `    this.decide(batch, batch.outcomes ?? batch.ids.map(() => "abort"));`,
      `    if (batch.outcomes !== undefined) this.broadcast();
    else this.decide(batch, batch.ids.map(() => "abort"));`,
    ]],
  },
  decides_before_it_saves: {
    fails: "agree",
    why:
      "The coordinator sends the outcome before it saves it, and may decide differently after a crash.",
    edits: [
      [
        "      this.update(id, { ...transaction, yes, outcome });\n      if (outcome === undefined) return;",
        `      if (outcome !== undefined) {
        for (const peer of this.context.peers) this.context.send(peer, { id, outcome });
      }
      this.update(id, { ...transaction, yes, outcome });
      if (outcome === undefined) return;`,
      ],
      [
        "    for (const [id, { outcome }] of this.transactions) {\n      if (outcome !== undefined) this.context.reply(id, outcome);\n    }",
        `    for (const [id, transaction] of this.transactions) {
      const outcome = transaction.outcome ?? "abort";
      if (transaction.outcome === undefined) this.update(id, { ...transaction, outcome });
      this.context.reply(id, outcome);
    }`,
      ],
    ],
  },
  aborts_before_it_saves: {
    fails: "agree",
    why: "The coordinator aborts before it saves that, and after a crash, the no becomes a yes.",
    edits: [
      [
        "// After this is saved, the outcome can no longer change.",
        `if (outcome === "abort") this.context.reply(id, outcome);`,
      ],
      [
        "this.states[id] = outcome ??",
        `if (this.states[id] === "no") delete this.states[id];\n    this.states[id] = outcome ??`,
      ],
    ],
  },
  decides_in_two_steps: {
    fails: "finishes",
    why:
      "The coordinator saves the last yes before it decides. After a crash in between, it never decides.",
    edits: [[
      "      this.update(id, { ...transaction, yes, outcome });\n      if (outcome === undefined) return;",
      `      this.update(id, { ...transaction, yes });
      if (outcome === undefined) return;
      this.update(id, { ...transaction, yes, outcome });`,
    ]],
  },
  done_from_earlier_batch: {
    fails: "finishes",
    why:
      "The coordinator checks the batch number only on votes, so an old done stands in for a lost outcome.",
    of: "variants/one_numbered_batch_at_a_time",
    edits: [
      [
        "if (batch === undefined || answer.number !== batch.number) return;",
        "if (batch === undefined) return;",
      ],
      [
        "} else if (batch.outcomes === undefined) {",
        "} else if (batch.outcomes === undefined && answer.number === batch.number) {",
      ],
    ],
  },
  first_answer_decides: {
    fails: "everybody-can",
    why: "The coordinator commits after the first yes.",
    edits: [["yes.length === this.context.peers.length", "yes.length === 1"]],
  },
  forgets_then_presumes_abort: {
    fails: "agree",
    why:
      `The coordinator deletes finished transactions and answers a late result for one with "abort".`,
    of: "variants/ballot_travels_a_chain",
    edits: [
      [
        "    if (transaction === undefined) return;",
        `    if (transaction === undefined) {
      if (message.type === "result") {
        this.context.send(from, { type: "outcome", id: message.id, outcome: "abort" });
      }
      return;
    }`,
      ],
      [
        "      transaction.waitingFor = transaction.waitingFor.filter((peer) => peer !== from);",
        `      transaction.waitingFor = transaction.waitingFor.filter((peer) => peer !== from);
      if (transaction.waitingFor.length === 0) this.transactions.delete(message.id);`,
      ],
    ],
  },
  late_ack_counts_as_yes: {
    fails: "everybody-can",
    why:
      "After a restart, a late acknowledgment removes a participant from the set of missing votes, so its no is never heard.",
    of: "variants/recount_after_restart",
    edits: [
      ["if (transaction?.outcome === undefined) return;", "if (transaction === undefined) return;"],
      [
        "if (transaction.waitingFor.size > 0) return;",
        "if (transaction.outcome === undefined || transaction.waitingFor.size > 0) return;",
      ],
    ],
  },
  late_vote_counts_as_ack: {
    fails: "finishes",
    why:
      "After the decision, the coordinator takes any report as an acknowledgment, so a participant whose vote came late is never told the outcome.",
    of: "variants/one_agenda_per_participant",
    edits: [[
      `if (isDecided !== (status === "done")) continue;`,
      `if (!isDecided && status === "done") continue;`,
    ]],
  },
  majority_decides: {
    fails: "everybody-can",
    why:
      "The coordinator commits if more than half of the participants say yes, but all of them must.",
    edits: [[
      "yes.length === this.context.peers.length",
      "yes.length > this.context.peers.length / 2",
    ]],
  },
  marks_done_before_carrying_out: {
    fails: "finishes",
    why:
      `A participant saves "done" before it carries out the outcome, and a crash in between skips it.`,
    of: "variants/agenda_and_status_reports",
    edits: [[
      `      this.context.reply(id, stage);
      this.context.save(key, "done");`,
      `      this.context.save(key, "done");
      this.context.reply(id, stage);`,
    ]],
  },
  new_transactions_postpone_retries: {
    fails: "finishes",
    why:
      "Each new transaction sets the retry timer again, so a busy coordinator never repeats a message.",
    edits: [
      [
        "done: [] });\n    this.sendAll();",
        "done: [] });\n    this.sendAll(id);",
      ],
      [
        "this.context.reply(id, outcome);\n      this.sendAll();",
        "this.context.reply(id, outcome);\n      this.sendAll(id);",
      ],
      ["private sendAll(): void {", "private sendAll(onlyId?: string): void {"],
      [
        "if (answered.includes(peer)) continue;",
        "if (answered.includes(peer) || id !== (onlyId ?? id)) continue;",
      ],
    ],
  },
  no_answer_means_yes: {
    fails: "everybody-can",
    why: "A participant that does not answer within half a second counts as a yes.",
    edits: [
      [
        "  private transactions = new Map<string, Transaction>();",
        "  private transactions = new Map<string, Transaction>();\n  private ticks = 0;",
      ],
      [
        "  onTimer(): void {\n    this.sendAll();",
        `  onTimer(): void {
    if (++this.ticks > 5) {
      for (const [id, transaction] of this.transactions) {
        if (transaction.outcome !== undefined) continue;
        this.update(id, { ...transaction, outcome: "commit" });
        this.context.reply(id, "commit");
      }
    }
    this.sendAll();`,
      ],
    ],
  },
  no_is_ignored: {
    fails: "finishes",
    why:
      "The coordinator waits until all say yes. If a participant says no, there is never an outcome.",
    edits: [[`state === "no" ? "abort" : isAgreed`, "isAgreed"]],
  },
  old_done_counts_as_yes: {
    fails: "everybody-can",
    why:
      "While it collects votes, the coordinator counts every answer except no as a yes, even an old done.",
    of: "variants/outcome_recomputed_from_votes",
    edits: [[`if (answer === "yes") poll.awaited.delete(from);`, "poll.awaited.delete(from);"]],
  },
  outcome_is_told_once: {
    fails: "finishes",
    why: "The coordinator forgets a transaction once it has sent the outcome.",
    edits: [[
      "      const answered = outcome === undefined ? yes : done;",
      "      if (outcome !== undefined && this.told.has(id)) continue;\n" +
      "      if (outcome !== undefined) this.told.add(id);\n" +
      "      const answered = outcome === undefined ? yes : done;",
    ], [
      "  private transactions = new Map<string, Transaction>();",
      "  private transactions = new Map<string, Transaction>();\n  private readonly told = new Set<string>();",
    ]],
  },
  participant_decides_itself: {
    fails: "agree",
    why:
      "A participant that can carry out the transaction does so without waiting for the outcome.",
    edits: [[
      `    if (outcome !== undefined) this.context.reply(id, outcome);
    this.context.send(coordinator, { id, state: this.states[id] });`,
      `    if (this.states[id] === "yes") this.context.reply(id, "commit");
    if (outcome !== undefined) this.context.reply(id, outcome);
    this.context.send(coordinator, { id, state: this.states[id] });`,
    ]],
  },
  participant_replies_before_it_saves: {
    fails: "finishes",
    why: "A participant confirms the outcome before it saves it. A crash in between loses it.",
    edits: [[
      `    this.context.save("states", this.states);
    if (outcome !== undefined) this.context.reply(id, outcome);
    this.context.send(coordinator, { id, state: this.states[id] });`,
      `    this.context.send(coordinator, { id, state: this.states[id] });
    this.context.save("states", this.states);
    if (outcome !== undefined) this.context.reply(id, outcome);`,
    ]],
  },
  recount_without_saved_no: {
    fails: "agree",
    why:
      "A participant saves only yes votes, so a recount can commit what the coordinator has already aborted.",
    of: "variants/recount_after_restart",
    edits: [[
      "this.context.save(`vote ${id}`, isYes);",
      "if (isYes) this.context.save(`vote ${id}`, isYes);",
    ]],
  },
  recovery_clears_the_disk_first: {
    fails: "finishes",
    why:
      "At a restart, the coordinator clears its disk and then saves the transactions again, so a crash in between loses them.",
    edits: [[
      `    this.transactions = (this.context.load("all") ?? new Map()) as Map<string, Transaction>;
`,
      `    this.transactions = (this.context.load("all") ?? new Map()) as Map<string, Transaction>;
    this.context.save("all", new Map());
    for (const [id, transaction] of this.transactions) this.update(id, transaction);
`,
    ], [
      "    const transaction = this.transactions.get(id)!;",
      `    const transaction = this.transactions.get(id);
    if (transaction === undefined) return;`,
    ]],
  },
  recovery_repeats_only_commits: {
    fails: "finishes",
    why:
      "On restart the coordinator carries out saved commits but not saved aborts, so it may never answer an aborted transaction.",
    of: "variants/one_agenda_per_participant",
    edits: [[
      "if (outcome !== null) this.context.reply(id, outcome);",
      `if (outcome === "commit") this.context.reply(id, outcome);`,
    ]],
  },
  recovery_stops_at_finished_transaction: {
    fails: "finishes",
    why:
      "Recovery uses return instead of continue, so it skips everything after a finished transaction.",
    of: "variants/ballot_travels_a_chain",
    edits: [[
      "    for (const [id, { outcome }] of this.transactions) {",
      `    for (const [id, { outcome, waitingFor }] of this.transactions) {
      if (waitingFor.length === 0) return;`,
    ]],
  },
  saved_no_looks_like_no_vote: {
    fails: "agree",
    why:
      "A saved no is mistaken for a missing vote, so a restarted coordinator can derive another outcome.",
    of: "variants/outcome_recomputed_from_votes",
    edits: [["if (vote === undefined) {", "if (!vote) {"]],
  },
  saved_outcome_is_not_carried_out: {
    fails: "finishes",
    why: "If a participant crashes between saving the outcome and carrying it out, it never does.",
    edits: [
      [
        `      if (state === "commit" || state === "abort") this.context.reply(id, state);\n`,
        "      if (state === undefined) delete this.states[id];\n",
      ],
      [
        `    if (outcome !== undefined) this.context.reply(id, outcome);
    this.context.send(coordinator, { id, state: this.states[id] });`,
        `    if (outcome !== undefined && before !== outcome) this.context.reply(id, outcome);
    this.context.send(coordinator, { id, state: this.states[id] });`,
      ],
      [
        "    this.states[id] = outcome ??",
        "    const before = this.states[id];\n    this.states[id] = outcome ??",
      ],
    ],
  },
  saves_first_hundred: {
    fails: "no-exception",
    why:
      "The coordinator saves only its first 100 transactions, so a restart forgets the later ones.",
    edits: [[
      `this.context.save("all", this.transactions);`,
      `this.context.save("all", new Map([...this.transactions].slice(0, 100)));`,
    ]],
  },
  starts_over_after_a_crash: {
    fails: "agree",
    why:
      "After a crash, the coordinator aborts all transactions, even those that it has committed.",
    edits: [[
      "      if (outcome !== undefined) this.context.reply(id, outcome);\n    }",
      `      this.update(id, { outcome: "abort", yes: [], done: [] });
      if (outcome !== undefined) this.context.reply(id, outcome);
    }`,
    ]],
  },
  vote_dropped_a_minute_after_outcome: {
    fails: "everybody-can",
    why:
      "A participant deletes its vote a minute after the outcome, so a very late ballot makes it ask canCommit again.",
    of: "variants/ballot_travels_in_a_ring",
    edits: [
      [
        "const RETRY_MS = 500;",
        `const RETRY_MS = 500;
const RETENTION_MS = 60_000;`,
      ],
      [
        `      this.context.save(\`vote/\${id}\`, message.outcome === "commit");`,
        `      this.context.save(\`vote/\${id}\`, message.outcome === "commit");
      this.context.setTimer(id, RETENTION_MS);`,
      ],
      [
        "  private vote(id: string): boolean {",
        `  onTimer(id: string): void {
    this.context.save(\`vote/\${id}\`, undefined);
  }

  private vote(id: string): boolean {`,
      ],
    ],
  },
  vote_is_not_saved: {
    fails: "everybody-can",
    why: "A participant does not save its vote, so it asks again after a crash and may say no.",
    edits: [[
      `    this.context.save("states", this.states);
    if`,
      `    if (outcome !== undefined) this.context.save("states", this.states);
    if`,
    ]],
  },
  late_question_confirms_the_outcome: {
    fails: "finishes",
    why:
      "A participant saves the outcome, and crashes before it carries it out. Its answer to a late question then counts as a confirmation.",
    edits: [[
      `if (state === "commit" || state === "abort") this.context.reply(id, state);`,
      `if (state === "commit") this.context.reply(id, state);`,
    ]],
  },
  commits_after_a_minute: {
    fails: "agree",
    why: "A participant that has said yes and hears nothing for a minute commits by itself.",
    edits: [[
      "state: this.states[id] });\n  }",
      `state: this.states[id] });
    this.context.setTimer(id, 60_000);
  }

  onTimer(id: string): void {
    if (this.states[id] === "yes") this.context.reply(id, "commit");
  }`,
    ]],
  },
  forgets_finished_transactions: {
    fails: "everybody-can",
    why: "A participant forgets a finished transaction, so a late question makes it ask again.",
    edits: [[
      "state: this.states[id] });\n",
      "state: this.states[id] });\n    if (outcome !== undefined) delete this.states[id];\n",
    ]],
  },
  finds_ids_in_a_text: {
    fails: "finishes",
    why: "The coordinator searches a text for a participant's id, and takes n21's answer for n2's.",
    edits: [["answered.includes(peer)", "answered.join().includes(peer)"]],
  },
  busy_participant_says_no: {
    fails: "commits-if-possible",
    why: "A participant refuses a transaction just because it waits for another one.",
    edits: [[
      "(this.canCommit(id) ?",
      `(!Object.values(this.states).includes("yes") && this.canCommit(id) ?`,
    ]],
  },
  watermark_lost_on_restart: {
    fails: "everybody-can",
    why:
      "A restarted participant loads its votes but not its watermark, so a late agenda makes it vote again.",
    of: "variants/agenda_with_low_watermark",
    edits: [[
      `    this.promises = (this.context.load("promises") as Promises | undefined) ?? this.promises;`,
      `    const saved = this.context.load("promises") as Promises | undefined;
    for (const [serial, vote] of saved?.votes ?? []) this.promises.votes.set(serial, vote);`,
    ]],
  },
  watermark_sorted_as_text: {
    fails: "finishes",
    why:
      "Serial numbers are sorted as text, so the watermark can skip a transaction that is still open.",
    of: "variants/agenda_with_low_watermark",
    edits: [[
      "const [watermark] = [...this.log.items.keys()].sort((a, b) => a - b);",
      "const [watermark] = [...this.log.items.keys()].sort();",
    ]],
  },
  first_confirmation_ends_transaction: {
    fails: "keeps-commits",
    why: "The coordinator deletes a transaction as soon as one participant has confirmed it.",
    edits: [
      [
        "this.transactions.get(id)!;",
        "this.transactions.get(id);\n    if (transaction === undefined) return;",
      ],
      [
        "    this.transactions.set(id, transaction);",
        `    if (transaction.done.length > 0) this.transactions.delete(id);
    else this.transactions.set(id, transaction);`,
      ],
    ],
  },
  restart_erases_open_votes: {
    fails: "everybody-can",
    why: "A participant that restarts saves only its outcomes, so a second crash loses its yes.",
    edits: [[
      "    // The last outcome may have been saved, but not carried out.",
      `    const finished = Object.entries(this.states).filter(([, state]) => state !== "yes");
    this.context.save("states", Object.fromEntries(finished));`,
    ]],
  },
  snapshot_lacks_open_votes: {
    fails: "everybody-can",
    why: "A participant replaces its full log with a snapshot that has only the outcomes.",
    edits: [
      [
        `(this.context.load("states") ?? {})`,
        `({ ...this.context.load("states"), ...Object.fromEntries(this.context.load("log") ?? []) })`,
      ],
      [
        `    this.context.save("states", this.states);`,
        `    const log = [...this.context.load("log") ?? [], [id, this.states[id]]];
    const finished = Object.entries(this.states).filter(([, state]) => state !== "yes");
    if (log.length === 11) this.context.save("states", Object.fromEntries(finished));
    this.context.save("log", log.length === 11 ? [] : log);`,
      ],
    ],
  },
  ignores_a_flood_of_questions: {
    fails: "finishes",
    why: "A participant stops answering after 1,000 questions, although its votes may all be lost.",
    edits: [
      ["Record<string, State> = {};", "Record<string, State> = {};\n  private questionCount = 0;"],
      [
        "    this.states[id] = outcome ??",
        `    if (outcome === undefined && id in this.states && ++this.questionCount > 1_000) return;
    this.states[id] = outcome ??`,
      ],
    ],
  },
} satisfies Mutants;
