// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  ack_from_an_earlier_view: {
    fails: "nothing-lost",
    why: "The primary takes a reply from an earlier view for the one that it is waiting for.",
    edits: [[
      '    if (view !== this.view?.number) return;\n    if (message.type === "ack") return this.onAck(view, index);\n',
      '    if (message.type === "ack" && this.view?.primary === this.context.id) {\n      if (from !== this.view.backup || (index > 0 && this.queue.length === 0)) return;\n      return this.onAck(this.view.number, index);\n    }\n    if (message.type === "ack" || view !== this.view?.number) return;\n',
    ]],
  },
  acknowledges_an_older_copy: {
    fails: "nothing-lost",
    why:
      "The primary answers alone during the state transfer, and then acknowledges a copy that lacks those writes.",
    of: "variants/whole_state_on_a_tick",
    edits: [[" && version >= this.answeredVersion", ""]],
  },
  acknowledges_at_once: {
    fails: "nothing-lost",
    why:
      "The primary acknowledges a view before the backup has the state, so an empty server can take over.",
    edits: [[
      "    this.next = 0;\n",
      "    this.next = 0;\n    this.context.acknowledge(view.number);\n",
    ]],
  },
  acknowledges_before_the_last_page: {
    fails: "nothing-lost",
    why:
      "The primary acknowledges the view when it sends the last page of its log, which may be lost.",
    of: "variants/pages_and_probes",
    edits: [["this.copied >= this.inherited", "this.copied + PAGE_SIZE >= this.inherited"]],
  },
  answers_are_merged: {
    fails: "one-copy",
    why:
      "A former primary keeps its own record of writes that never reached the other server, and later skips their retries.",
    of: "variants/pipelined_log",
    edits: [[
      "      this.done = message.done;\n",
      "      this.done = new Map([...this.done, ...message.done]);\n",
    ]],
  },
  answers_not_transferred: {
    fails: "once",
    why:
      "The state lacks the record of finished writes, so a retry after two failovers takes effect again.",
    edits: [["        this.answers = message.answers;\n", ""]],
  },
  applies_in_order_of_arrival: {
    fails: "one-copy",
    why:
      "The backup applies commands as they arrive, so it can end up with another order than the primary.",
    of: "variants/pipelined_log",
    edits: [[
      '    if (message.type === "entry") this.early.set',
      '    if (message.type === "entry" && this.count >= 0) this.apply(message.command);\n    if (message.type === "entry") this.early.set',
    ]],
  },
  backs_off_for_too_long: {
    fails: "acknowledges",
    why:
      "The time between retries doubles up to 10 seconds, so the primary is late after a long outage.",
    edits: [
      ["  private next = 0;\n", "  private next = 0;\n  private delayMs = 20;\n"],
      [
        '    this.context.setTimer("resend", RESEND_MS);\n',
        '    this.context.setTimer("resend", this.delayMs);\n',
      ],
      [
        "  onTimer(): void {\n",
        "  onTimer(): void {\n    this.delayMs = Math.min(10_000, 2 * this.delayMs);\n",
      ],
      [
        "    if (index !== this.next) return;\n",
        "    if (index !== this.next) return;\n    this.delayMs = 20;\n",
      ],
    ],
  },
  backup_reads: {
    fails: "fresh-reads",
    why: "The backup answers a get, although it may lack the state or have been replaced.",
    edits: [[
      "  onCommand(command: Command): void {\n",
      '  onCommand(command: Command): void {\n    if (command.op === "get" && this.view?.backup === this.context.id && this.next > 0) {\n      return this.context.reply(command.id, this.execute(command));\n    }\n',
    ]],
  },
  duplicate_ack_counts: {
    fails: "nothing-lost",
    why:
      "Any reply in this view confirms the command in flight, even a duplicate of an earlier one.",
    edits: [[
      "    if (index !== this.next) return;\n",
      "    if (index !== this.next && (index === 0 || this.queue.length === 0)) return;\n",
    ]],
  },
  duplicates_get_no_reply: {
    fails: "acknowledges",
    why:
      "The backup ignores a duplicate, so the primary waits forever if the first reply was lost.",
    edits: [[
      "    if (index === this.next) {\n",
      "    if (index < this.next) return;\n    if (index === this.next) {\n",
    ]],
  },
  early_entries_outlive_their_view: {
    fails: "one-copy",
    why:
      "The backup keeps buffered commands from an earlier view, and applies them in the place of new ones.",
    of: "variants/pipelined_log",
    edits: [["    this.early.clear();\n", ""]],
  },
  empty_answer_counts_as_none: {
    fails: "once",
    why: "An empty answer is falsy, so the retry of such a write takes effect again.",
    edits: [["if (known !== undefined) return known;", "if (known) return known;"]],
  },
  forward_sent_once: {
    fails: "answers",
    why: "Only the state is sent again, so one lost command blocks all later ones.",
    edits: [[
      '    this.context.setTimer("resend", RESEND_MS);\n',
      '    if (index === 0) this.context.setTimer("resend", RESEND_MS);\n',
    ]],
  },
  goes_on_alone_after_a_while: {
    fails: "nothing-lost",
    why: "After 50 retries, the primary answers without its backup, which can still take over.",
    edits: [
      ["  private next = 0;\n", "  private next = 0;\n  private retries = 0;\n"],
      [
        "  onTimer(): void {\n",
        "  onTimer(): void {\n    if (this.next > 0 && this.queue.length > 0 && ++this.retries > 50) this.answerFirst();\n",
      ],
      [
        "    if (index !== this.next) return;\n",
        "    if (index !== this.next) return;\n    this.retries = 0;\n",
      ],
    ],
  },
  index_wraps_in_replies: {
    fails: "answers",
    why: "The backup's reply has one byte for the index, so the primary is stuck at command 256.",
    edits: [['{ type: "ack", view, index }', '{ type: "ack", view, index: index & 0xff }']],
  },
  keeps_last_100_answers: {
    fails: "once",
    why: "Only the last 100 writes are remembered, so a late retry takes effect again.",
    edits: [[
      "    this.answers.set(command.id, after);\n",
      "    this.answers.set(command.id, after);\n    if (this.answers.size > 100) this.answers.delete(this.answers.keys().next().value!);\n",
    ]],
  },
  late_state_overwrites: {
    fails: "nothing-lost",
    why: "The backup installs every copy of the state, so a late one undoes confirmed writes.",
    edits: [[
      "    if (index === this.next) {\n",
      '    if (message.type === "state") [this.values, this.answers] = [message.values, message.answers];\n    if (index === this.next) {\n',
    ]],
  },
  log_outlives_its_view: {
    fails: "one-copy",
    why:
      "A returning primary sends its backup commands from an earlier view, which its own state no longer has.",
    of: "variants/pipelined_log",
    edits: [["    this.log = [];\n", ""]],
  },
  puts_not_recorded: {
    fails: "once",
    why: "A put counts as idempotent, but its retry undoes the writes in between.",
    edits: [[
      "    this.answers.set(command.id, after);\n",
      '    if (command.op === "append") this.answers.set(command.id, after);\n',
    ]],
  },
  read_joins_an_open_probe: {
    fails: "fresh-reads",
    why:
      "A get shares a probe that was sent before it began, so a delayed echo lets a replaced primary answer.",
    of: "variants/pages_and_probes",
    edits: [[
      '    if (command.op === "get") this.probe++;\n',
      '    if (command.op === "get" && this.waiting.length === 0) this.probe++;\n',
    ]],
  },
  reads_locally: {
    fails: "fresh-reads",
    why: "The primary answers a get from its own values, although it may have been replaced.",
    edits: [[
      "    this.queue.push(command);\n",
      '    if (command.op === "get") return this.context.reply(command.id, this.execute(command));\n    this.queue.push(command);\n',
    ]],
  },
  forgets_after_two_hours: {
    fails: "once",
    why: "A server forgets its answers after two quiet hours, but a retry can come even later.",
    edits: [
      ["  private next = 0;\n", "  private next = 0;\n  private lastMs = Infinity;\n"],
      [
        "    const known = this.answers.get(command.id);\n",
        `    if (this.context.now() > this.lastMs + 7_200_000) this.answers.clear();
    this.lastMs = this.context.now();
    const known = this.answers.get(command.id);\n`,
      ],
    ],
  },
  reads_under_a_lease: {
    fails: "fresh-reads",
    why:
      "The primary answers a get alone for 100 ms after the backup's last reply, but its clock may jump.",
    edits: [
      ["  private next = 0;\n", "  private next = 0;\n  private leaseEnd = -Infinity;\n"],
      [
        "    this.queue.push(command);\n",
        '    if (command.op === "get" && this.context.now() < this.leaseEnd) {\n      return this.context.reply(command.id, this.execute(command));\n    }\n    this.queue.push(command);\n',
      ],
      [
        "    if (index !== this.next) return;\n",
        "    if (index !== this.next) return;\n    this.leaseEnd = this.context.now() + 100;\n",
      ],
    ],
  },
  replies_before_it_has_the_state: {
    fails: "nothing-lost",
    why:
      "The backup replies to a command that has overtaken the state, and the primary acknowledges the view.",
    of: "variants/pipelined_log",
    edits: [["    if (this.count < 0) return;\n", ""]],
  },
  restarted_server_trusts_any_view: {
    fails: "fresh-reads",
    why:
      "A restarted server follows any primary until it learns of a view, so it backs a replaced one.",
    edits: [[
      "    if (view !== this.view?.number) return;\n",
      '    if (this.view === undefined ? message.type === "ack" : view !== this.view.number) return;\n',
    ]],
  },
  restarted_server_trusts_the_newest_sender: {
    fails: "fresh-reads",
    why:
      "A restarted server backs a read from the newest view that it has seen, which may be over.",
    edits: [
      ["  private next = 0;\n", "  private next = 0;\n  private newest = 0;\n"],
      [
        "    if (view !== this.view?.number) return;\n",
        `    this.newest = Math.max(this.newest, view);
    const isRead = message.type === "forward" && message.command.op === "get";
    if (view !== (this.view?.number ?? (isRead ? this.newest : 0))) return;\n`,
      ],
    ],
  },
  retried_read_reuses_its_probe: {
    fails: "fresh-reads",
    why:
      "A retried get uses its first probe again, whose old echo then releases the newer reads before it.",
    of: "variants/pages_and_probes",
    edits: [[
      "  private probe = 0;\n",
      "  private probe = 0;\n  private probeIds: string[] = [];\n",
    ], [
      '    if (command.op === "get") this.probe++;\n',
      '    if (command.op === "get") this.probeIds[++this.probe] = command.id;\n',
    ], [
      "Math.max(this.echoed, message.probe)",
      "Math.max(this.echoed, this.probeIds.lastIndexOf(this.probeIds[message.probe]))",
    ]],
  },
  retry_answered_before_the_backup_has_it: {
    fails: "nothing-lost",
    why:
      "The primary answers a retry from its record, while the first attempt is still on its way to the backup.",
    of: "variants/pipelined_log",
    edits: [[
      "    const answer = this.apply(command);\n",
      "    if (this.done.has(command.id)) return this.context.reply(command.id, this.apply(command));\n    const answer = this.apply(command);\n",
    ]],
  },
  retry_gets_current_value: {
    fails: "once",
    why: "A retried write is answered with the key's current value instead of its first answer.",
    edits: [[
      "if (known !== undefined) return known;",
      "if (known !== undefined) return this.values.get(command.key)!;",
    ]],
  },
  same_backup_gets_no_state: {
    fails: "nothing-lost",
    why:
      "The primary skips the state transfer if the backup has the same name, although it may have restarted.",
    edits: [[
      "    this.view = view;\n    this.next = 0;\n",
      "    const isSame = view.primary === this.view?.primary && view.backup === this.view.backup;\n    this.view = view;\n    this.next = isSame && this.next > 0 ? 1 : 0;\n    if (this.next === 1) this.context.acknowledge(view.number);\n",
    ]],
  },
  stays_busy_after_a_view_change: {
    fails: "answers",
    why:
      "A new view empties the queue but not the set of open ids, so retries of the dropped commands are ignored.",
    edits: [
      ["  private next = 0;\n", "  private next = 0;\n  private open = new Set<string>();\n"],
      ["    this.next = 0;\n", "    this.next = 0;\n    this.queue = [];\n"],
      [
        "    this.queue.push(command);\n",
        "    if (this.open.has(command.id)) return;\n    this.open.add(command.id);\n    this.queue.push(command);\n",
      ],
      [
        "    const command = this.queue.shift()!;\n",
        "    const command = this.queue.shift()!;\n    this.open.delete(command.id);\n",
      ],
    ],
  },
  throws_before_its_first_view: {
    fails: "no-exception",
    why: "It assumes that the first view arrives before any message.",
    edits: [["view !== this.view?.number", "view !== this.view!.number"]],
  },
  values_in_a_plain_object: {
    fails: "one-copy",
    why: "Values are looked up in a plain object, in which the key constructor already has one.",
    edits: [[
      'this.values.get(command.key) ?? ""',
      'Object.fromEntries(this.values)[command.key] ?? ""',
    ]],
  },
  replaced_primary_finishes_its_queue: {
    fails: "nothing-lost",
    why:
      "A replaced primary confirms the retry of a write that it forwarded, as if that had arrived.",
    edits: [[
      "    if (this.view?.primary !== this.context.id) return;\n    // Even",
      `    if (this.view?.primary !== this.context.id) {
      const isForwarded = command.op !== "get" && this.queue[0]?.id === command.id;
      if (isForwarded && this.next === 0) this.answerFirst();
      return;
    }
    // Even`,
    ]],
  },
  commands_postpone_the_resend: {
    fails: "acknowledges",
    why:
      "Each command sets the resend timer again, so a steady stream keeps a lost state from being resent.",
    edits: [[
      "    if (this.queue.length === 1) this.advance();",
      `    if (this.queue.length === 1) this.advance();
    this.context.setTimer("resend", RESEND_MS);`,
    ]],
  },
  view_count_repeats: {
    fails: "nothing-lost",
    why: "An ack names a view by a count that begins again after a restart, so an old ack counts.",
    edits: [
      ["& { view: number; index: number }", "& { view: number; index: number; count: number }"],
      [
        "  private next = 0;",
        `  private next = 0;
  private viewCount = 0;`,
      ],
      [
        "    this.next = 0;",
        `    this.next = 0;
    this.viewCount++;`,
      ],
      [
        "    const { view, index } = message;",
        `    const { view, index, count } = message;
    if (message.type === "ack") {
      if (count !== this.viewCount || this.view?.primary !== this.context.id) return;
      if (index === 0 || this.queue.length > 0) this.onAck(this.view.number, index);
      return;
    }`,
      ],
      [
        `    if (message.type === "ack") return this.onAck(view, index);
`,
        "",
      ],
      [
        `this.context.send(from, { type: "ack", view, index });`,
        `this.context.send(from, { type: "ack", view, index, count });`,
      ],
      [
        `    if (index === 0) this.context.send(backup, { type: "state", view, index, values, answers });`,
        `    const header = { view, index, count: this.viewCount };
    if (index === 0) this.context.send(backup, { type: "state", ...header, values, answers });`,
      ],
      [
        `else this.context.send(backup, { type: "forward", view, index, command });`,
        `else this.context.send(backup, { type: "forward", ...header, command });`,
      ],
    ],
  },
  write_is_applied_after_takeover: {
    fails: "one-copy",
    why:
      "The backup applies a write 5 ms late, even if it has taken over and sent its state since.",
    edits: [
      [
        "  private next = 0;",
        `  private next = 0;
  private pending: [NodeId, Message & { type: "forward" }] | undefined;`,
      ],
      [
        `  onTimer(): void {
    this.advance();`,
        `  onTimer(name: string): void {
    if (name !== "apply") return this.advance();
    const [from, { view, index, command }] = this.pending!;
    this.pending = undefined;
    this.execute(command);
    if (view === this.view?.number) this.next++;
    this.context.send(from, { type: "ack", view, index });`,
      ],
      [
        `    if (message.type === "ack") return this.onAck(view, index);`,
        `    if (message.type === "ack") return this.onAck(view, index);
    if (message.type === "forward" && index === this.next) {
      if (this.pending === undefined) this.context.setTimer("apply", 5);
      this.pending ??= [from, message];
      return;
    }`,
      ],
    ],
  },
  writes_overtake_reads: {
    fails: "answers",
    why: "A write goes before the reads in the queue, so a read starves while writes keep coming.",
    edits: [[
      "    this.queue.push(command);",
      `    const place = this.queue.findIndex(({ op }, index) => index > 0 && op === "get");
    if (command.op === "get" || place < 0) this.queue.push(command);
    else this.queue.splice(place, 0, command);`,
    ]],
  },
  ignores_many_duplicates: {
    fails: "acknowledges",
    why:
      "The backup stops replying after 400 duplicates in a row, so it stays silent once its replies get through again.",
    edits: [[
      "  private next = 0;\n",
      `  private next = 0;
  private duplicates = 0;
`,
    ], [
      "    if (index === this.next) {",
      `    this.duplicates = index === this.next ? 0 : this.duplicates + 1;
    if (this.duplicates > 400) return;
    if (index === this.next) {`,
    ]],
  },
  large_views_never_match: {
    fails: "acknowledges",
    why:
      "Equal view numbers above 256 count as different, as with `is` in Python, so every message is ignored there.",
    edits: [[
      "if (view !== this.view?.number) return;",
      "if (view !== this.view?.number || view > 256) return;",
    ]],
  },
  keeps_state_that_looks_current: {
    fails: "nothing-lost",
    why:
      "A returning backup keeps its own state if that has as many writes as the primary's. One of them may never have been confirmed.",
    edits: [["      else {\n", "      else if (message.answers.size !== this.answers.size) {\n"]],
  },
  empty_primary_stays_silent: {
    fails: "nothing-lost",
    why:
      "It acknowledges a view before the backup has the state. A backup that takes over without it refuses all commands.",
    edits: [
      ["  private next = 0;\n", "  private next = 0;\n  private hasState = false;\n"],
      [
        "    this.next = 0;\n",
        "    this.next = 0;\n    this.hasState ||= view.number === 1;\n    this.context.acknowledge(view.number);\n",
      ],
      ["    // Even a get goes", "    if (!this.hasState) return;\n    // Even a get goes"],
      [
        "        this.values = message.values;\n",
        "        this.hasState = true;\n        this.values = message.values;\n",
      ],
    ],
  },
  waits_for_a_backup_that_is_gone: {
    fails: "answers",
    why:
      "After a command has gone unanswered, the primary waits for a backup, even in a view without one.",
    edits: [
      ["  private next = 0;", "  private next = 0;\n  private isWaiting = false;"],
      [
        "    this.next = 0;",
        "    this.isWaiting = this.next > 0 && this.queue.length > 0;\n    this.next = 0;",
      ],
      [
        "    if (backup === null) {",
        "    if (backup === null) {\n      if (this.isWaiting) return;",
      ],
    ],
  },
} satisfies Mutants;
