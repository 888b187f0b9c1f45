// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

const INSTALL =
  "    if (number === this.config.number && !this.shards.has(shard)) this.shards.set(shard, data);\n";
const RECEIPT = '    this.context.send(from, { op: "forget", number, shard });\n';
const OUTBOX = "  private outbox: Handover[] = [];\n";
const APPEND_MESSAGE = "    this.context.append(message);\n";
const RESEND =
  "    for (const handover of this.outbox) this.context.send(handover.to, handover);\n";

export default {
  done_stays_behind: {
    fails: "once",
    why: "Only the values move, so the new owner takes a retry for a new command.",
    edits: [["from, to, data };", "from, to, data: { ...data, done: new Set() } };"]],
  },
  done_is_overwritten: {
    fails: "once",
    why: "All shards share one set of ids, and an arriving shard replaces it with the sender's.",
    edits: [
      [OUTBOX, `${OUTBOX}  private done = new Set<string>();\n`],
      ["!data.done.has(id)", "!this.done.has(id)"],
      ["data.done.add(id);", "this.done.add(id);"],
      ["from, to, data };", "from, to, data: { ...data, done: new Set(this.done) } };"],
      [
        INSTALL,
        `    if (number === this.config.number && !this.shards.has(shard)) {
      this.shards.set(shard, data);
      this.done = data.done;
    }
`,
      ],
    ],
  },
  only_recent_ids_move: {
    fails: "once",
    why: "A handover includes only the last 16 ids, but a retry may be older.",
    edits: [[
      "from, to, data };",
      "from, to, data: { ...data, done: new Set([...data.done].slice(-16)) } };",
    ]],
  },
  puts_are_repeated: {
    fails: "once",
    why: "It takes a put for idempotent, so a retry restores an old value.",
    edits: [["!data.done.has(id)", 'command.op === "put" || !data.done.has(id)']],
  },
  owner_checked_on_arrival: {
    fails: "fresh-reads",
    why: "It checks ownership before the log only, so a write can go into a shard that has left.",
    edits: [[
      "this.shards.get(command.shard);",
      "this.shards.get(command.shard) ??\n      this.outbox.find(({ shard }) => shard === command.shard)?.data;",
    ]],
  },
  repeated_handover_overwrites: {
    fails: "fresh-reads",
    why: "A second copy of a handover replaces the writes since the first.",
    edits: [[" && !this.shards.has(shard)) this.shards.set", ") this.shards.set"]],
  },
  old_handover_is_installed: {
    fails: "fresh-reads",
    why: "A group that waits for a shard takes a late copy from the last time that the shard came.",
    edits: [[
      "number === this.config.number && !this",
      "this.config.owners[shard] === this.context.id && !this",
    ]],
  },
  installs_outside_the_log: {
    fails: "answers",
    why: "It installs a shard when the message arrives, so the next leader does not have it.",
    edits: [[
      APPEND_MESSAGE,
      '    if (message.op === "install") this.install(message);\n    else this.context.append(message);\n',
    ]],
  },
  switches_outside_the_log: {
    fails: "only-owner",
    why:
      "It switches configurations without the log, so a new leader serves shards that have left.",
    edits: [['this.context.append({ op: "config", config });', "this.switchTo(config);"]],
  },
  old_config_is_applied: {
    fails: "answers",
    why: "A late entry takes the group back to an older configuration, whose shards it waits for.",
    edits: [["number !== this.config.number + 1", "number === this.config.number"]],
  },
  skips_configs: {
    fails: "answers",
    why: "It jumps to the announced configuration, and misses the shards that pass through it.",
    edits: [
      [
        "  onConfig(): void {\n    this.proposeNextConfig();\n",
        '  onConfig(config: Config): void {\n    if (this.hasAllShards()) this.context.append({ op: "config", config });\n',
      ],
      ["number !== this.config.number + 1", "number <= this.config.number"],
    ],
  },
  leaves_before_shards_arrive: {
    fails: "answers",
    why: "It moves on to the next configuration while a shard is missing, and then discards it.",
    edits: [["config !== undefined && this.hasAllShards()", "config !== undefined"]],
  },
  receipt_before_the_log: {
    fails: "answers",
    why: "It confirms a handover before the entry is committed. If that is lost, so is the shard.",
    edits: [
      [RECEIPT, ""],
      [
        APPEND_MESSAGE,
        `${APPEND_MESSAGE}    if (message.op === "install" && message.number <= this.config.number) {
      this.context.send(message.from, { op: "forget", number: message.number, shard: message.shard });
    }
`,
      ],
    ],
  },
  receipt_ignores_the_number: {
    fails: "answers",
    why: "A late receipt deletes a later handover of the same shard.",
    edits: [["each.number !== number || each.shard !== shard", "each.shard !== shard"]],
  },
  receipt_ignores_the_shard: {
    fails: "answers",
    why: "The receipt for one shard deletes all handovers of its configuration.",
    edits: [["each.number !== number || each.shard !== shard", "each.number !== number"]],
  },
  sends_only_when_complete: {
    fails: "answers",
    why:
      "A group hands over its shards only once it has its own, so two groups wait for each other.",
    edits: [
      ["      this.context.send(to, handover);\n", ""],
      [RESEND, `    if (this.hasAllShards()) {\n  ${RESEND}    }\n`],
    ],
  },
  gives_up_after_50: {
    fails: "answers",
    why: "It stops repeating its handovers after 50 rounds, but an outage may last longer.",
    edits: [
      [OUTBOX, `${OUTBOX}  private rounds = 0;\n`],
      [
        RESEND,
        `    this.rounds = this.outbox.length > 0 ? this.rounds + 1 : 0;
    if (this.rounds <= 50) {\n  ${RESEND}    }\n`,
      ],
    ],
  },
  stops_during_moves: {
    fails: "keeps-serving",
    why: "It serves no shard while it waits for another one.",
    edits: [[
      "if (this.shards.has(command.shard))",
      "if (this.hasAllShards() && this.shards.has(command.shard))",
    ]],
  },
  reads_the_outbox: {
    fails: "only-owner",
    why:
      "The old owner answers reads until it gets the receipt, when the new owner already serves.",
    edits: [[
      "  onCommand(command: Command): void {\n",
      `  onCommand(command: Command): void {
    const leaving = this.outbox.find(({ shard }) => shard === command.shard);
    if (leaving !== undefined && command.op === "get") {
      return this.context.reply(command.id, leaving.data.values.get(command.key) ?? 0);
    }
`,
    ]],
  },
  repeated_get_has_no_value: {
    fails: "one-copy",
    why: "It treats an answered read like a finished write, so a retry gets no value.",
    edits: [[
      '    if (command.op === "get") return this.context.reply(id, value);\n',
      `    if (command.op === "get") {
      this.context.reply(id, data.done.has(id) ? undefined : value);
      return void data.done.add(id);
    }
`,
    ]],
  },
  tickets_repeat_with_a_new_leader: {
    fails: "answers",
    why: "A receipt names its handover by a ticket, and each new leader counts those from 0 again.",
    edits: [
      [
        "  readonly data: Shard;",
        `  readonly data: Shard;
  readonly ticket?: number;`,
      ],
      [
        "  private outbox: Handover[] = [];",
        `  private outbox: Handover[] = [];
  private readonly sent: Handover[] = [];`,
      ],
      [
        "    for (const handover of this.outbox) this.context.send(handover.to, handover);",
        `    for (const handover of this.outbox) {
      if (!this.sent.includes(handover)) this.sent.push(handover);
      this.context.send(handover.to, { ...handover, ticket: this.sent.indexOf(handover) });
    }`,
      ],
      [
        `  onMessage(_from: GroupId, message: Handover | Receipt): void {
    this.context.append(message);`,
        `  onMessage(from: GroupId, message: Handover | { op: "receipt"; ticket: number }): void {
    if (message.op === "install") return this.context.append(message);
    const { number, shard, to } = this.sent[message.ticket] ?? {};
    if (to === from) this.context.append({ op: "forget", number, shard });`,
      ],
      [
        `      this.context.send(to, handover);
`,
        "",
      ],
      [
        "private install({ number, shard, from, data }: Handover): void {",
        "private install({ number, shard, from, data, ticket }: Handover): void {",
      ],
      [
        `this.context.send(from, { op: "forget", number, shard });`,
        `this.context.send(from, { op: "receipt", ticket });`,
      ],
    ],
  },
  values_in_an_object: {
    fails: "no-exception",
    why: 'It looks up values in a plain object, which already has a key "constructor".',
    edits: [["data.values.get(key) ?? 0", "Object.fromEntries(data.values)[key] ?? 0"]],
  },
  pull_takes_any_copy: {
    fails: "fresh-reads",
    why: "An old owner that is behind answers a pull with the shard as it left the last time.",
    of: "variants/pulls_each_shard",
    edits: [
      ["this.frozen.get(`${shard}/${number}`)", "this.frozen.get(`${shard}`)"],
      ["`${shard}/${slot.number}`", "`${shard}`"],
    ],
  },
  pull_takes_the_live_shard: {
    fails: "fresh-reads",
    why: "The old owner answers a pull before it has stopped serving the shard.",
    of: "variants/pulls_each_shard",
    edits: [[
      "    const data = this.frozen.get(`${shard}/${number}`);\n",
      `    const { values, done } = this.slots[shard];
    const live = values && { values: [...values], done: [...done] };
    const data = this.frozen.get(\`\${shard}/\${number}\`) ?? live;
`,
    ]],
  },
  no_timer_after_a_crash: {
    fails: "answers",
    why: "A new leader does not look for a configuration that its predecessor had heard of.",
    of: "variants/pulls_each_shard",
    edits: [["  onStart(): void {\n    this.catchUp();\n  }\n\n", ""]],
  },
  late_delete_gets_no_answer: {
    fails: "answers",
    why: "A group that has moved on ignores a repeated delete, so the new owner waits forever.",
    of: "variants/lockstep_with_one_table",
    edits: [["entry.number <= this.config.number", "entry.number === this.config.number"]],
  },
  backoff_outgrows_the_deadline: {
    fails: "answers",
    why:
      "The wait between two pulls grows up to 30 seconds, so a move is late after a long outage.",
    of: "variants/pulls_each_shard",
    edits: [
      [
        "  private readonly slots: Slot[];\n",
        "  private readonly slots: Slot[];\n  private waitMs = 80;\n",
      ],
      [
        "  onTimer(): void {\n",
        "  onTimer(): void {\n    this.waitMs = Math.min(30_000, this.waitMs * 1.1);\n",
      ],
      ['"catch up", 80);', '"catch up", this.waitMs);'],
      ['else this.context.clearTimer("catch up");', "else this.waitMs = 80;"],
    ],
  },
  commands_postpone_the_batch: {
    fails: "answers",
    why: "Each command restarts the timer of the batch, so a steady stream gets no answers.",
    of: "variants/lockstep_with_one_table",
    edits: [[
      "if (this.batch.push(command) === 1) this",
      "this.batch.push(command);\n    this",
    ]],
  },
  frozen_copy_expires: {
    fails: "answers",
    why: "The old owner deletes its copy after two minutes, although it may not have arrived.",
    of: "variants/pulls_each_shard",
    edits: [
      ["  onTimer(): void {\n", "  onTimer(name: string): void {\n    this.frozen.delete(name);\n"],
      [
        "      slot.values = undefined;\n",
        "      slot.values = undefined;\n      this.context.setTimer(`${shard}/${slot.number}`, 120_000);\n",
      ],
    ],
  },
  names_of_copies_collide: {
    fails: "fresh-reads",
    why: 'Shard 11 in configuration 1 and shard 1 in configuration 11 are both stored as "111".',
    of: "variants/pulls_each_shard",
    edits: [
      ["`${shard}/${number}`", "`${shard}${number}`"],
      ["`${shard}/${slot.number}`", "`${shard}${slot.number}`"],
    ],
  },
  stuck_handover_is_redirected: {
    fails: "fresh-reads",
    why: "Without a receipt, it sends its copy to the next owner. But the shard may have arrived.",
    edits: [
      [OUTBOX, `${OUTBOX}  private rounds = 0;\n`],
      [
        RESEND,
        `    this.rounds = this.outbox.length > 0 ? this.rounds + 1 : 0;
    for (const handover of this.outbox) {
      const { number, owners } = this.config;
      const to = owners[handover.shard];
      if (this.rounds > 50 && to !== handover.from) this.context.send(to, { ...handover, number, to });
      this.context.send(handover.to, handover);
    }
`,
      ],
    ],
  },
  stuck_shard_fills_the_queue: {
    fails: "keeps-serving",
    why: "Commands for a missing shard fill a queue that all shards share.",
    edits: [
      [OUTBOX, `${OUTBOX}  private waiting: Command[] = [];\n`],
      [
        "    if (this.shards.has(command.shard)) this.context.append(command);\n",
        `    if (this.waiting.length >= 100) return;
    if (this.shards.has(command.shard)) this.context.append(command);
    else if (this.config.owners[command.shard] === this.context.id) this.waiting.push(command);
`,
      ],
      [
        "  onTimer(): void {\n",
        "  onTimer(): void {\n    for (const command of this.waiting.splice(0)) this.onCommand(command);\n",
      ],
    ],
  },
  receipt_names_only_its_sender: {
    fails: "answers",
    why:
      "A receipt from a shard's earlier move to the same group stops the resending of a later one.",
    edits: [
      [
        "  onMessage(_from: GroupId, message: Handover | Receipt): void {\n    this.context.append(message);",
        `  onMessage(from: GroupId, message: Handover | Receipt): void {
    if (message.op === "install") return this.context.append(message);
    this.outbox = this.outbox.filter(({ shard, to }) => shard !== message.shard || to !== from);`,
      ],
    ],
  },
  commands_postpone_the_handover: {
    fails: "answers",
    why:
      "While a handover is open, each command sets the retry timer again, so a steady stream keeps it from being resent.",
    edits: [[
      "    if (this.shards.has(command.shard)) this.context.append(command);",
      `    if (!this.shards.has(command.shard)) return;
    this.context.append(command);
    if (this.outbox.length > 0) this.context.setTimer("retry", RETRY_MS);`,
    ]],
  },
  backoff_is_never_reset: {
    fails: "answers",
    why:
      "The timer slows down while a handover is open, and stays slow, so the moves after a long outage are late.",
    edits: [[
      "  private outbox: Handover[] = [];\n",
      `  private outbox: Handover[] = [];
  private waitMs = RETRY_MS;
`,
    ], [
      `this.context.send(handover.to, handover);
    this.context.setTimer("retry", RETRY_MS);`,
      `this.context.send(handover.to, handover);
    if (this.outbox.length > 0) this.waitMs = Math.min(3_000, this.waitMs + 20);
    this.context.setTimer("retry", this.waitMs);`,
    ]],
  },
  early_handover_is_confirmed: {
    fails: "nothing-lost",
    why:
      "It confirms a handover that comes too early to be taken, so the old owner deletes the shard.",
    edits: [["    if (number > this.config.number) return;\n", ""]],
  },
  unconfirmed_copy_is_preferred: {
    fails: "fresh-reads",
    why:
      "If a shard returns through a third group, it takes the old copy that is still in its outbox.",
    edits: [[
      INSTALL,
      `    const old = this.outbox.find((each) => each.shard === shard && each.to !== from);
${INSTALL.replace("shard, data)", "shard, old?.data ?? data)")}`,
    ]],
  },
  pauses_until_the_copy_is_deleted: {
    fails: "keeps-serving",
    why:
      "A new owner serves nothing until the old one has deleted its copy, which may never happen.",
    of: "variants/lockstep_with_one_table",
    edits: [[
      '    if (name === "flush") {',
      `    if (name === "flush") {
      if (this.status.includes("cleaning")) return this.context.setTimer("flush", 20);`,
    ]],
  },
} satisfies Mutants;
