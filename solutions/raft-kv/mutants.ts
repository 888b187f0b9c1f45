// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  acks_outlive_round_counter: {
    fails: "fresh-reads",
    why:
      "The round counter starts again in each term but the old acks stay, so a reelected leader answers reads without asking anyone.",
    of: "variants/shared_read_rounds",
    edits: [["this.ackedRounds.clear();", "this.round = 0;"]],
  },
  agreement_of_earlier_term_counts: {
    fails: "fresh-reads",
    why:
      "Rounds begin at 1 in each term, but an answer is not checked for its term, so a late one confirms a deposed leader.",
    of: "variants/batched_writes_and_read_rounds",
    edits: [[
      "} else if (this.stillLeads() && message.term === this.term) {",
      "} else if (this.stillLeads()) {",
    ]],
  },
  answers_reads_at_once: {
    fails: "fresh-reads",
    why: "The leader answers a read from its own values, although another node may lead already.",
    edits: [[
      '    if (command.op === "get") this.startRead(command);\n',
      '    if (command.op === "get") {\n' +
      "      this.context.reply(command.id, this.values.get(command.key) ?? 0);\n    }\n",
    ]],
  },
  any_null_makes_leader_ready: {
    fails: "fresh-reads",
    why:
      "A new leader takes any null entry for its own, so it answers a waiting read in the middle of catching up.",
    of: "variants/batched_writes_and_read_rounds",
    edits: [[
      `  onApply(batch: Write[] | null, term: number): void {
    this.appliedTerm = term;`,
      `  onApply(batch: Write[] | null): void {
    if (batch === null) this.appliedTerm = this.context.term();`,
    ]],
  },
  appended_ids_outlive_term: {
    fails: "answers",
    why: "The leader remembers appended ids across terms, so it never appends a lost write again.",
    of: "variants/shared_read_rounds",
    edits: [[
      `      this.appended.clear();
`,
      "",
    ]],
  },
  appended_ids_outlive_the_term: {
    fails: "answers",
    why:
      "The ids of appended writes carry over to the next term as leader, so a lost write is never appended again.",
    of: "variants/reads_board_the_next_round",
    edits: [["appended: new Set(),", "appended: this.tenure?.appended ?? new Set(),"]],
  },
  appended_once_for_all_terms: {
    fails: "answers",
    why: "A node never appends a write twice, so a lost write hangs when the node leads again.",
    of: "variants/batches_and_roll_calls",
    edits: [[
      "const batch = [...this.writes.values()].filter(({ id }) => this.appendedIn.get(id) !== term);",
      "const batch = [...this.writes.values()].filter(({ id }) => !this.appendedIn.has(id));",
    ]],
  },
  confirmation_from_earlier_tenure: {
    fails: "fresh-reads",
    why:
      "A confirmation is matched by its round alone, although rounds start again at 1 in every term.",
    of: "variants/reads_board_the_next_round",
    edits: [[
      "if (tenure === null || tenure.term !== term || tenure.round !== round) return;",
      "if (tenure === null || tenure.round !== round) return;",
    ]],
  },
  confirms_by_applied_term: {
    fails: "fresh-reads",
    why:
      "A node confirms a leader by the term of its last applied entry instead of its current term, and so backs a deposed leader.",
    of: "variants/any_node_reads_a_version",
    edits: [[
      "if (this.context.term() > message.term) return;",
      "if (this.appliedTerm > message.term) return;",
    ]],
  },
  done_on_arrival: {
    fails: "one-copy",
    why:
      "The leader marks a command as done when it appends it, so it skips the command when it is committed.",
    edits: [[
      "else this.context.append(command);",
      `else {
      this.done.add(command.id);
      this.context.append(command);
    }`,
    ]],
  },
  every_node_answers_reads: {
    fails: "fresh-reads",
    why: "Followers answer reads, too, although they may be behind.",
    edits: [
      [
        "    if (!this.context.isLeader()) return;\n",
        `    if (command.op === "get") {
      return this.context.reply(command.id, this.values.get(command.key) ?? 0);
    }
    if (!this.context.isLeader()) return;
`,
      ],
      ['    if (command.op === "get") this.startRead(command);\n    else if', "    if"],
    ],
  },
  any_confirmation_is_enough: {
    fails: "fresh-reads",
    why: "A single confirmation is enough, even in a cluster of five nodes.",
    edits: [["2 * confirmedBy.size <= nodes", "confirmedBy.size < Math.min(2, nodes)"]],
  },
  one_check_serves_all_reads_of_a_key: {
    fails: "fresh-reads",
    why:
      "A confirmed inquiry answers all waiting reads of its key, including those that began after the confirmations were sent.",
    of: "variants/any_node_reads_a_version",
    edits: [[
      "    const version = this.historyOf(inquiry.key).length - 1;",
      `    const version = this.historyOf(inquiry.key).length - 1;
    for (const waiting of this.reads.values()) {
      if (waiting.read.key === inquiry.key) waiting.version ??= version;
    }`,
    ]],
  },
  proposed_ids_outlive_the_term: {
    fails: "answers",
    why:
      "The ids of proposed writes are kept across terms, so a leader that is elected again never proposes a lost write again.",
    of: "variants/batched_writes_and_read_rounds",
    edits: [[
      `      this.proposed.clear();
`,
      "",
    ]],
  },
  puts_taken_for_idempotent: {
    fails: "one-copy",
    why:
      "A second copy of a put in the log is applied again, so it undoes a write between the two copies.",
    of: "variants/any_node_reads",
    edits: [[
      "if (write !== null && !this.done.has(write.id)) {",
      `if (write !== null && (write.op === "put" || !this.done.has(write.id))) {`,
    ]],
  },
  read_joins_a_running_round: {
    fails: "fresh-reads",
    why: "A read joins a round that began before it, so old answers vouch for a deposed leader.",
    of: "variants/batches_and_roll_calls",
    edits: [[
      `if (command.op === "get") this.reads.set(command.id, command);`,
      `if (command.op === "get") (this.rollCall?.reads ?? this.reads).set(command.id, command);`,
    ]],
  },
  read_joins_read_of_same_key: {
    fails: "fresh-reads",
    why:
      "A read shares the reports of a waiting read of the same key, although they are older than it is.",
    of: "variants/any_node_reads_too",
    edits: [[
      "    if (!this.reads.has(id)) this.reads.set(id, { key, terms: new Map(), leader: null });",
      `    const waiting = [...this.reads.values()].find((read) => read.key === key);
    this.reads.set(id, waiting ?? { key, terms: new Map(), leader: null });`,
    ]],
  },
  read_joins_running_round: {
    fails: "fresh-reads",
    why:
      "A read joins the round that is already under way, so acks from before the read began confirm it.",
    of: "variants/shared_read_rounds",
    edits: [[
      "this.reads.push({ get: command, round: this.round + 1 });",
      "this.reads.push({ get: command, round: this.reads[0]?.round ?? this.round + 1 });",
    ]],
  },
  remembers_512_writes: {
    fails: "once",
    why: "Only the last 512 writes are remembered, so a very late copy takes effect again.",
    of: "variants/surveys_all_nodes",
    edits: [
      [
        "const TRIES = 20;",
        `const TRIES = 20;
const REMEMBERED_WRITES = 512;`,
      ],
      [
        `      this.done.add(write.id);
    }`,
        `      this.done.add(write.id);
      const [oldest] = this.done;
      if (this.done.size > REMEMBERED_WRITES) this.done.delete(oldest);
    }`,
      ],
    ],
  },
  remembers_last_512_writes: {
    fails: "once",
    why: "Only the last 512 ids are remembered, so a very late copy takes effect again.",
    of: "variants/reads_board_the_next_round",
    edits: [
      [
        "const RETRY_MS = 90;",
        `const RETRY_MS = 90;
const MAX_REMEMBERED_IDS = 512;`,
      ],
      [
        "      const before = this.values.get(write.key) ?? 0;",
        `      const [oldest] = this.done;
      if (this.done.size > MAX_REMEMBERED_IDS) this.done.delete(oldest);
      const before = this.values.get(write.key) ?? 0;`,
      ],
    ],
  },
  remembers_no_ids: {
    fails: "once",
    why: "It never records that a command has taken effect, so every copy counts.",
    edits: [[
      `    this.done.add(id);
`,
      "",
    ]],
  },
  report_names_only_the_key: {
    fails: "fresh-reads",
    why:
      "Reports are matched by key, so those for an earlier read answer a later read of that key.",
    of: "variants/surveys_all_nodes",
    edits: [
      ["  id: string;", "  key: string;"],
      ["private reportOn({ id, key }: Get): Report {", "private reportOn({ key }: Get): Report {"],
      [
        `return { kind: "report", id, term, value: isReady ? this.values.get(key) ?? 0 : null };`,
        `return { kind: "report", key, term, value: isReady ? this.values.get(key) ?? 0 : null };`,
      ],
      [
        "const survey = this.surveys.get(report.id);",
        "const survey = [...this.surveys.values()].find(({ read }) => read.key === report.key);",
      ],
      [
        `      this.surveys.delete(report.id);
      return this.context.reply(report.id, value);`,
        `      this.surveys.delete(survey.read.id);
      return this.context.reply(survey.read.id, value);`,
      ],
    ],
  },
  round_numbers_repeat: {
    fails: "fresh-reads",
    why: "Round numbers begin again after a restart, so an answer from before the crash counts.",
    of: "variants/batches_and_roll_calls",
    edits: [["const round = `${term}.${++this.rounds}`;", "const round = String(++this.rounds);"]],
  },
  tickets_repeat_after_restart: {
    fails: "fresh-reads",
    why:
      "Tickets are a counter that starts again after a crash, so a status from before the crash confirms a new read.",
    of: "variants/any_node_reads",
    edits: [[
      "const ticket = `${++this.tickets}/${get.id}/${this.context.random()}`;",
      "const ticket = `${this.context.id}/${++this.tickets}`;",
    ]],
  },
  waits_for_everybody: {
    fails: "answers",
    why: "It waits for the confirmation of all nodes, so one dead node stops all reads.",
    edits: [["2 * confirmedBy.size <= nodes", "confirmedBy.size < nodes"]],
  },
  does_not_count_itself: {
    fails: "answers",
    why: "The leader does not count itself, so it needs one node more than a majority.",
    edits: [["new Set([this.context.id])", "new Set()"]],
  },
  counts_messages: {
    fails: "fresh-reads",
    why: "It counts confirmations instead of nodes, and the network may duplicate them.",
    edits: [
      ["  readonly confirmedBy: Set<NodeId>;", "  confirmations: number;"],
      ["confirmedBy: new Set([this.context.id])", "confirmations: 1"],
      ["read.confirmedBy.add(from)", "read.confirmations++"],
      ["{ key, term, confirmedBy }]", "{ key, term, confirmations }]"],
      ["2 * confirmedBy.size", "2 * confirmations"],
      ["onMessage(from: NodeId, message", "onMessage(from: NodeId, message"],
    ],
  },
  peers_confirm_everything: {
    fails: "fresh-reads",
    why: "A node confirms an old leader, although it has already voted for another one.",
    edits: [[
      "      if (this.context.term() <= term) this.context.send",
      "      this.context.send",
    ]],
  },
  peers_confirm_their_own_term_only: {
    fails: "fresh-reads",
    why: "A node answers with its own term, and an old leader treats that as a confirmation.",
    edits: [
      [
        '      if (this.context.term() <= term) this.context.send(from, { kind: "confirm", id, term });',
        '      this.context.send(from, { kind: "confirm", id, term: this.context.term() });',
      ],
      [
        "    if (read?.term === term) read.confirmedBy",
        "    if (read !== undefined) read.confirmedBy",
      ],
    ],
  },
  any_round_counts: {
    fails: "fresh-reads",
    why: "A late confirmation of one read also counts for reads that began later.",
    edits: [[
      "    const read = this.reads.get(id);\n    if (read?.term === term) read.confirmedBy.add(from);\n",
      "    for (const read of this.reads.values()) {\n" +
      "      if (read.term === term) read.confirmedBy.add(from);\n    }\n",
    ]],
  },
  new_leader_answers_too_early: {
    fails: "fresh-reads",
    why: "A new leader answers reads before it knows which of its entries are committed.",
    edits: [
      [" || this.appliedTerm < term) continue", ") continue"],
      ["const [id, { key, term, confirmedBy }]", "const [id, { key, confirmedBy }]"],
    ],
  },
  trusts_a_lease: {
    fails: "fresh-reads",
    why:
      "After a confirmation, the leader answers reads for 250 ms without asking again, but clocks may jump.",
    edits: [
      [
        "  private appliedTerm = 0;\n",
        "  private appliedTerm = 0;\n  private leaseUntil = -Infinity;\n",
      ],
      [
        "      this.reads.delete(id);\n",
        "      this.reads.delete(id);\n      this.leaseUntil = this.context.now() + 250;\n",
      ],
      [
        "2 * confirmedBy.size <= nodes ||",
        "(2 * confirmedBy.size <= nodes && this.context.now() > this.leaseUntil) ||",
      ],
      [
        '"ask", id, term });\n  }',
        '"ask", id, term });\n    this.answerReads();\n  }',
      ],
    ],
  },
  trusts_silence: {
    fails: "fresh-reads",
    why: "It answers a read if nobody objects within 50 ms.",
    edits: [
      [
        "  private execute(",
        `  onTimer(): void {
    for (const [id, { key }] of this.reads) this.context.reply(id, this.values.get(key) ?? 0);
    this.reads.clear();
  }

  private execute(`,
      ],
      [
        "    const term = this.context.term();\n",
        '    const term = this.context.term();\n    this.context.setTimer("silence", 50);\n',
      ],
    ],
  },
  reads_through_the_log: {
    fails: "reads-skip-the-log",
    why: "It appends reads to the log, like all other commands.",
    edits: [
      [
        '    if (command.op === "get") this.startRead(command);\n    else if',
        "    if",
      ],
      [
        "  onApply(command: Put | Add | null, term: number): void {\n",
        `  onApply(command: Command | null, term: number): void {
    if (command?.op === "get") {
      return this.context.reply(command.id, this.values.get(command.key) ?? 0);
    }
`,
      ],
    ],
  },
  empty_entry_for_each_read: {
    fails: "reads-skip-the-log",
    why: "It appends an addition of 0 to the log for each read, to check whether it still leads.",
    edits: [[
      "    const term = this.context.term();\n",
      '    const term = this.context.term();\n    this.context.append({ id, op: "add", key, amount: 0 });\n',
    ]],
  },
  executes_every_copy: {
    fails: "once",
    why: "If a command is in the log twice, it takes effect twice.",
    edits: [[
      "      if (!this.done.has(command.id)) this.execute(command);",
      "      this.execute(command);",
    ]],
  },
  knows_only_its_own_commands: {
    fails: "once",
    why:
      "The leader remembers the ids of the commands that it has appended. The next leader does not.",
    edits: [
      [
        "    else this.context.append(command);\n",
        "    else {\n      this.done.add(command.id);\n      this.context.append(command);\n    }\n",
      ],
      [
        "      if (!this.done.has(command.id)) this.execute(command);",
        "      this.execute(command);",
      ],
      ["    this.done.add(id);\n", ""],
    ],
  },
  confirms_before_the_log: {
    fails: "fresh-reads",
    why: "It answers as soon as it has appended a command, which may still get lost.",
    edits: [[
      "    else this.context.append(command);\n",
      "    else {\n      this.context.append(command);\n      this.context.reply(command.id);\n    }\n",
    ]],
  },
  executes_before_the_log: {
    fails: "one-copy",
    why: "The leader changes its values at once. If the entry gets lost, the change stays.",
    edits: [[
      "    else this.context.append(command);\n",
      "    else {\n      this.execute(command);\n      this.context.append(command);\n    }\n",
    ]],
  },
  ignores_what_is_done: {
    fails: "answers",
    why: "It ignores a retry of a finished command, so its client waits forever.",
    edits: [
      [
        "    else if (this.done.has(command.id)) this.context.reply(command.id);\n    else this",
        "    else if (!this.done.has(command.id)) this",
      ],
    ],
  },
  appends_only_once: {
    fails: "answers",
    why: "It never appends a command twice, although the first copy may have been lost.",
    edits: [
      [
        "  private appliedTerm = 0;\n",
        "  private appliedTerm = 0;\n  private readonly appended = new Set<string>();\n",
      ],
      [
        "    else this.context.append(command);\n",
        `    else if (!this.appended.has(command.id)) {
      this.appended.add(command.id);
      this.context.append(command);
    }
`,
      ],
    ],
  },
  asks_only_once: {
    fails: "answers",
    why:
      "It ignores the retry of an open read, although its request for confirmation may have been lost.",
    edits: [[
      "    const term = this.context.term();\n",
      "    if (this.reads.has(id)) return;\n    const term = this.context.term();\n",
    ]],
  },
  never_confirms: {
    fails: "answers",
    why:
      "A node confirms only leaders with a higher term than its own, so the current leader gets no confirmation.",
    edits: [["this.context.term() <= term", "this.context.term() < term"]],
  },
  only_additions_count_once: {
    fails: "once",
    why:
      "If a command that sets a value arrives again, it takes effect again and restores an old value.",
    edits: [[
      "if (!this.done.has(command.id)) this.execute",
      'if (command.op === "put" || !this.done.has(command.id)) this.execute',
    ], [
      "    else if (this.done.has(command.id)) this",
      '    else if (command.op === "add" && this.done.has(command.id)) this',
    ]],
  },
  remembers_the_last_id: {
    fails: "once",
    why: "It remembers only the last command, but a retry may arrive after other commands.",
    edits: [["    this.done.add(id);", "    this.done.clear();\n    this.done.add(id);"]],
  },
  remembers_ten_ids: {
    fails: "once",
    why: "It forgets a command after ten others, but a retry may arrive even later.",
    edits: [[
      "    this.done.add(id);",
      "    this.done.add(id);\n    if (this.done.size > 10) this.done.delete([...this.done][0]);",
    ]],
  },
  equal_commands_count_once: {
    fails: "one-copy",
    why: "It recognizes a command by its content, so two clients cannot add the same amount.",
    edits: [
      [
        "    else if (this.done.has(command.id)) this",
        "    else if (this.done.has(JSON.stringify({ ...command, id: 0 }))) this",
      ],
      [
        "if (!this.done.has(command.id)) this.execute",
        "if (!this.done.has(JSON.stringify({ ...command, id: 0 }))) this.execute",
      ],
      ["    this.done.add(id);", "    this.done.add(JSON.stringify({ ...command, id: 0 }));"],
      ["    const { id, key } = command;\n", "    const { key } = command;\n"],
    ],
  },
  one_value_for_all_keys: {
    fails: "one-copy",
    why: "All keys share one value.",
    edits: [
      ["this.values.set(key,", 'this.values.set("value",'],
      [
        "const before = this.values.get(key) ?? 0;",
        'const before = this.values.get("value") ?? 0;',
      ],
      [
        "this.context.reply(id, this.values.get(key) ?? 0);",
        'this.context.reply(id, this.values.get("value") ?? 0);',
      ],
      ["const [id, { key, term, confirmedBy }]", "const [id, { term, confirmedBy }]"],
    ],
  },
  zero_is_no_value: {
    fails: "one-copy",
    why: "It does not set a value to zero.",
    edits: [[
      'command.op === "put" ? command.value : before',
      'command.op === "put" ? command.value || before : before',
    ]],
  },
  missing_values_are_undefined: {
    fails: "one-copy",
    why: "A read returns undefined instead of 0 if the key was never written.",
    edits: [[
      "this.context.reply(id, this.values.get(key) ?? 0);",
      "this.context.reply(id, this.values.get(key));",
    ]],
  },
  first_term_only: {
    fails: "answers",
    why:
      "It waits for an entry from a later term than the leader's own, so it never answers reads.",
    edits: [["this.appliedTerm < term", "this.appliedTerm <= term"]],
  },
  cannot_read_the_empty_entry: {
    fails: "no-exception",
    why: "It does not handle the empty entry of a new leader.",
    edits: [
      ["    if (command !== null) {\n", '    if (command!.id !== "") {\n'],
      [
        "      if (!this.done.has(command.id)) this.execute(command);\n" +
        "      if (this.context.isLeader()) this.context.reply(command.id);",
        "      if (!this.done.has(command!.id)) this.execute(command!);\n" +
        "      if (this.context.isLeader()) this.context.reply(command!.id);",
      ],
    ],
  },
  leader_keeps_the_values: {
    fails: "fresh-reads",
    why: "Only the leader executes commands, so the next leader begins with an empty store.",
    edits: [[
      "if (!this.done.has(command.id)) this.execute(command);",
      "if (this.context.isLeader() && !this.done.has(command.id)) this.execute(command);",
    ]],
  },
  applies_in_groups: {
    fails: "fresh-reads",
    why: "It executes commands only in groups of three, but confirms each one immediately.",
    edits: [
      [
        "  private appliedTerm = 0;\n",
        "  private appliedTerm = 0;\n  private waiting: (Put | Add)[] = [];\n",
      ],
      [
        "      if (!this.done.has(command.id)) this.execute(command);\n",
        `      this.waiting.push(command);
      if (this.waiting.length > 2) {
        for (const each of this.waiting) if (!this.done.has(each.id)) this.execute(each);
        this.waiting = [];
      }
`,
      ],
    ],
  },
  never_answers: {
    fails: "answers",
    why: "It ignores all commands.",
    edits: [[
      "    if (!this.context.isLeader()) return;\n",
      "    if (this.values !== null) return;\n",
    ]],
  },
  null_for_early_reads: {
    fails: "reads-skip-the-log",
    why: "A new leader appends null for a read, which looks like Raft's own entry.",
    edits: [[
      "    this.reads.set(id,",
      "    if (this.appliedTerm < term) this.context.append(null);\n    this.reads.set(id,",
    ]],
  },
  repeated_get_has_no_value: {
    fails: "one-copy",
    why: "It treats an answered read like a finished write, so a copy of it gets no value.",
    edits: [
      [
        'if (command.op === "get") this.startRead',
        'if (command.op === "get" && !this.done.has(command.id)) this.startRead',
      ],
      [
        "    else this.context.append(command);",
        "    else this.context.append(command as Put | Add);",
      ],
      ["      this.reads.delete(id);", "      this.reads.delete(id);\n      this.done.add(id);"],
    ],
  },
  takes_the_value_at_arrival: {
    fails: "fresh-reads",
    why: "A new leader waits for its first entry, but answers with the value from before it.",
    edits: [
      ["readonly key: string;", "readonly value: number;"],
      [
        "this.reads.set(id, { key, term,",
        "const value = this.values.get(key) ?? 0;\n    this.reads.set(id, { value, term,",
      ],
      ["{ key, term, confirmedBy }] of", "{ value, term, confirmedBy }] of"],
      ["this.context.reply(id, this.values.get(key) ?? 0);", "this.context.reply(id, value);"],
    ],
  },
  ready_once_and_for_all: {
    fails: "fresh-reads",
    why: "A node that leads for the second time does not wait for the first entry of its new term.",
    edits: [[
      "    this.appliedTerm = term;",
      "    if (command === null && this.context.isLeader()) this.appliedTerm = Infinity;",
    ]],
  },
  confirms_by_the_applied_term: {
    fails: "fresh-reads",
    why: "A node confirms an old leader until it has applied an entry of the new one.",
    edits: [["this.context.term() <= term", "this.appliedTerm <= term"]],
  },
  stops_at_zero: {
    fails: "one-copy",
    why: "An addition never takes a value below zero.",
    edits: [["before + command.amount", "Math.max(0, before + command.amount)"]],
  },
  reads_wait_for_all_writes: {
    fails: "answers",
    why: "A read waits until no write is open, so a stream of writes starves it.",
    edits: [
      [
        "  private appliedTerm = 0;",
        "  private appliedTerm = 0;\n  private readonly writing = new Set<string>();",
      ],
      [
        "    else this.context.append(command);",
        `    else {
      this.writing.add(command.id);
      this.context.append(command);
    }`,
      ],
      [
        "    this.appliedTerm = term;",
        `    this.appliedTerm = term;
    if (command === null) this.writing.clear();
    else this.writing.delete(command.id);`,
      ],
      [
        "    const nodes = this.context.peers.length + 1;",
        "    if (this.writing.size > 0) return;\n    const nodes = this.context.peers.length + 1;",
      ],
    ],
  },
  confirms_small_terms_only: {
    fails: "answers",
    why: "The term in a confirmation is cut to one byte, so no read is answered after term 255.",
    edits: [[`{ kind: "confirm", id, term }`, `{ kind: "confirm", id, term: term & 0xff }`]],
  },
  flush_stays_planned_in_a_new_term: {
    fails: "answers",
    why: "A new term clears the timer of the batch, but not the flag that says the timer is set.",
    of: "variants/batched_writes_and_read_rounds",
    edits: [[
      "      this.batch = [];",
      `      this.batch = [];
      this.context.clearTimer("flush");`,
    ]],
  },
  rounds_compared_as_text: {
    fails: "fresh-reads",
    why: "Rounds are compared as text, so a confirmation of round 9 counts for round 10.",
    of: "variants/shared_read_rounds",
    edits: [["acked >= round", "String(acked) >= String(round)"]],
  },
  applied_count_as_text: {
    fails: "fresh-reads",
    why: "A follower compares counts of entries as text, so with 3 it thinks that it has all 13.",
    of: "variants/followers_answer_reads",
    edits: [["this.applied < count", "String(this.applied) < String(count)"]],
  },
  late_confirmation_stops_retries: {
    fails: "answers",
    why: "A confirmation of an earlier round stops the timer that repeats the current one.",
    of: "variants/reads_board_the_next_round",
    edits: [[
      "    if (tenure === null || tenure.term !== term",
      '    if (tenure?.term === term && round < tenure.round) this.context.clearTimer("retry");\n    if (tenure === null || tenure.term !== term',
    ]],
  },
  confirmation_counts_for_earlier_reads: {
    fails: "fresh-reads",
    why:
      "A confirmation also counts for all earlier reads, but a retry's may be older than they are.",
    edits: [[
      "    if (read?.term === term) read.confirmedBy.add(from);",
      `    for (const earlier of read?.term === term ? this.reads.values() : []) {
      if (earlier.term === term) earlier.confirmedBy.add(from);
      if (earlier === read) break;
    }`,
    ]],
  },
  asks_only_its_last_quorum: {
    fails: "answers",
    why:
      "Asks only the nodes that confirmed the term's last read, although one may be gone for good.",
    edits: [
      [
        "  private appliedTerm = 0;",
        "  private appliedTerm = 0;\n  private last: Read | undefined;",
      ],
      [
        "      this.reads.delete(id);",
        "      this.last = this.reads.get(id);\n      this.reads.delete(id);",
      ],
      [
        "of this.context.peers) this",
        "of this.context.peers) if (this.last?.term !== term || this.last.confirmedBy.has(peer)) this",
      ],
    ],
  },
} satisfies Mutants;
