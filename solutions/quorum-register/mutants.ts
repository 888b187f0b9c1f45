// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  never_asks_a_suspect_again: {
    fails: "any-majority",
    why: "It stops asking a peer after ten unanswered requests, until it hears from that peer.",
    edits: [
      [
        "  private lastRound = 0;",
        `  private lastRound = 0;
  private readonly unanswered = new Map<NodeId, number>();
  private suspect: NodeId | undefined;`,
      ],
      [
        "  onMessage(from: NodeId, message: Message): void {",
        `  onMessage(from: NodeId, message: Message): void {
    this.unanswered.delete(from);
    if (from === this.suspect) this.suspect = undefined;`,
      ],
      [
        `      if (!answers.has(node)) this.send(node, { kind: "ask", round, store });`,
        `      if (answers.has(node) || node === this.suspect) continue;
      this.unanswered.set(node, (this.unanswered.get(node) ?? 0) + 1);
      if (this.unanswered.get(node)! >= 10 && this.context.peers.length > 1) this.suspect ??= node;
      this.send(node, { kind: "ask", round, store });`,
      ],
    ],
  },
  agreeing_majority_returns_own_copy: {
    fails: "reads-agree",
    why:
      "The fast path checks only that the answers agree with each other, and then returns a newer local value that they do not have.",
    of: "variants/shared_rounds_with_fast_reads",
    edits: [[
      "    const isSettled = [...this.answers.values()].every((seen) => !isNewer(this.version, seen));",
      `    const [first, ...others] = this.answers.values();
    const isSettled = this.batch.every(({ body }) => body.op === "read") &&
      others.every((seen) => seen.counter === first.counter && seen.writer === first.writer);`,
    ]],
  },
  answers_every_time: {
    fails: "once",
    why: "The round stays open until all have answered, so further answers reply again.",
    edits: [
      [
        "    this.rounds.delete(number);\n",
        "    if (round.store === undefined || round.answers.size > this.context.peers.length) {\n" +
        "      this.rounds.delete(number);\n" +
        "    }\n",
      ],
    ],
  },
  any_answer_counts_twice: {
    fails: "latest-write",
    why: "An answer that arrives twice counts as the answers of two nodes.",
    edits: [
      ["  readonly answers: Map<NodeId, Copy>;", "  readonly answers: Map<string, Copy>;"],
      [
        "    round.answers.set(from, copy);",
        "    round.answers.set(`${from} ${round.answers.size}`, copy);",
      ],
    ],
  },
  asks_only_once: {
    fails: "answers",
    why: "It sends each request only once, so a lost one is never repeated.",
    edits: [["    for (const round of this.rounds.keys()) this.ask(round);\n", ""]],
  },
  clock_as_version: {
    fails: "latest-write",
    why: "The version comes from the clock, so values from a node whose clock is behind lose.",
    edits: [
      [
        "    this.lastNumber = Math.max(this.lastNumber, newest.number) + 1;",
        "    this.lastNumber = Math.max(this.lastNumber + 1, Math.floor(this.context.now()));",
      ],
      [
        "  setTimer(name: string, delayMs: number): void;",
        "  setTimer(name: string, delayMs: number): void;\n  now(): number;",
      ],
    ],
  },
  command_joins_ping_in_flight: {
    fails: "latest-write",
    why:
      "A new command at a busy node shares the ping in flight, whose echoes may be older than the command.",
    of: "variants/numbered_pings_as_barriers",
    edits: [[
      `    this.operations.add({ command, barrier: this.lastPing + 1 });
    this.ping();`,
      `    if (this.operations.size === 0 || this.hasMajority(this.lastPing)) this.ping();
    this.operations.add({ command, barrier: this.lastPing });`,
    ]],
  },
  confirms_after_the_question: {
    fails: "latest-write",
    why: "A write is confirmed as soon as it has a version, before any node has stored it.",
    edits: [[
      "    if (store === undefined) this.begin(command, this.choose(command, [...answers.values()]));\n" +
      "    else this.context.reply(command.id, store.value);",
      `    if (store !== undefined) {
      if (command.body.op === "read") this.context.reply(command.id, store.value);
      return;
    }
    this.begin(command, this.choose(command, [...answers.values()]));
    if (command.body.op === "write") this.context.reply(command.id, command.body.value);`,
    ]],
  },
  does_not_count_itself: {
    fails: "any-majority",
    why:
      "A node does not ask itself, but still waits for answers from more than half of all nodes.",
    edits: [[
      "    for (const node of [this.context.id, ...this.context.peers]) {",
      "    for (const node of this.context.peers) {",
    ]],
  },
  empty_string_is_no_write: {
    fails: "latest-write",
    why: "A truthiness test treats a write of the empty string as no write, but still confirms it.",
    of: "variants/one_batch_at_a_time",
    edits: [["if (value !== undefined) {", "if (value) {"]],
  },
  empty_text_is_nothing: {
    fails: "latest-write",
    why: "A read returns null if the value is an empty text.",
    edits: [[
      "    else this.context.reply(command.id, store.value);",
      "    else this.context.reply(command.id, store.value || null);",
    ]],
  },
  equal_values_skip_write_back: {
    fails: "reads-agree",
    why: "A read skips the write-back if the values agree, even if their timestamps differ.",
    of: "variants/one_round_for_a_whole_batch",
    edits: [[
      "const isUnanimous = copies.every((copy) => !isNewer(newest, copy));",
      "const isUnanimous = copies.every((copy) => copy.value === newest.value);",
    ]],
  },
  fast_read_compares_values: {
    fails: "reads-agree",
    why:
      "A read skips the write-back when the values agree, although equal values may come from different writes.",
    of: "variants/shared_rounds_with_fast_reads",
    edits: [[
      "    const isSettled = [...this.answers.values()].every((seen) => !isNewer(this.version, seen));",
      `    const isSettled = this.batch.every(({ body }) => body.op === "read") &&
      [...this.answers.values()].every((seen) => seen.value === this.version.value);`,
    ]],
  },
  first_answer_is_the_newest: {
    fails: "latest-write",
    why: "It takes the first answer instead of the newest one.",
    edits: [[
      "copies.reduce((one, other) => isNewer(other, one) ? other : one)",
      "copies[0]",
    ]],
  },
  forgets_the_command_before: {
    fails: "answers",
    why: "A new command ends the round of the previous one, which never gets an answer.",
    edits: [[
      "    this.begin(command, undefined);",
      "    this.rounds.clear();\n    this.begin(command, undefined);",
    ]],
  },
  gives_up_after_five_tries: {
    fails: "answers",
    why: "It stops asking after five tries, although the network may be down for longer.",
    edits: [
      ["  private lastNumber = 0;", "  private lastNumber = 0;\n  private tries = 0;"],
      [
        "    for (const round of this.rounds.keys()) this.ask(round);",
        "    if (++this.tries > 5) return;\n" +
        "    for (const round of this.rounds.keys()) this.ask(round);",
      ],
      [
        "    this.lastRound += 1;",
        "    this.tries = 0;\n    this.lastRound += 1;",
      ],
    ],
  },
  half_is_enough: {
    fails: "latest-write",
    why:
      "With four nodes, it waits for only two, and two groups of two may have no node in common.",
    edits: [[
      "round.answers.size <= (this.context.peers.length + 1) / 2",
      "round.answers.size < (this.context.peers.length + 1) / 2",
    ]],
  },
  half_is_enough_for_queries: {
    fails: "reads-agree",
    why:
      "Queries wait for only half of an even cluster, which overlaps every write but is too few to skip the write-back.",
    of: "variants/shared_rounds_with_fast_reads",
    edits: [[
      "    return Math.floor(nodes / 2) + 1;",
      `    const writeQuorum = Math.floor(nodes / 2) + 1;
    return this.storing === undefined ? nodes - writeQuorum + 1 : writeQuorum;`,
    ]],
  },
  holders_compared_by_counter: {
    fails: "reads-agree",
    why:
      "A read compares only counters when it looks for up-to-date nodes, so it skips the write-back after concurrent writes.",
    of: "variants/write_back_only_to_laggards",
    edits: [[
      "if (!isNewer(chosen, version)) holders.add(node);",
      "if (version.counter === chosen.counter) holders.add(node);",
    ]],
  },
  holders_compared_by_value: {
    fails: "one-copy",
    why:
      "A read counts a node as up to date if it has the same value, so an old write of the same text skips the write-back.",
    of: "variants/write_back_only_to_laggards",
    edits: [[
      "if (!isNewer(chosen, version)) holders.add(node);",
      "if (version.value === chosen.value) holders.add(node);",
    ]],
  },
  large_ties_are_not_broken: {
    fails: "one-copy",
    why: "Versions above 256 never count as equal, as with `is` in Python, so their ties remain.",
    edits: [[
      "one.number === other.number ?",
      "one.number === other.number && one.number <= 256 ?",
    ]],
  },
  last_answer_is_the_newest: {
    fails: "latest-write",
    why: "It takes the last answer instead of the newest one.",
    edits: [[
      "copies.reduce((one, other) => isNewer(other, one) ? other : one)",
      "copies[copies.length - 1]",
    ]],
  },
  last_message_wins: {
    fails: "latest-write",
    why: "A node stores every value that arrives, even if it already has a newer one.",
    edits: [["store !== undefined && isNewer(store, this.copy)", "store !== undefined"]],
  },
  new_rounds_postpone_retries: {
    fails: "answers",
    why: "Each new round sets the retry timer again, so a busy node never repeats a lost question.",
    edits: [[
      'if (this.rounds.size === 0) this.context.setTimer("retry", RETRY_MS);',
      'this.context.setTimer("retry", 5 * RETRY_MS);',
    ]],
  },
  null_becomes_a_string: {
    fails: "only-written",
    why: 'A read before the first write returns the string "null".',
    edits: [["command.id, store.value", "command.id, String(store.value)"]],
  },
  one_round_for_both_steps: {
    fails: "latest-write",
    why: "Both steps have the same number, so late answers to the first step confirm the write.",
    edits: [
      [
        "    this.lastRound += 1;\n" +
        "    this.rounds.set(this.lastRound, { command, store, answers: new Map() });\n" +
        "    this.ask(this.lastRound);",
        "    const round = Number(command.id.slice(1));\n" +
        "    this.rounds.set(round, { command, store, answers: new Map() });\n" +
        "    this.ask(round);",
      ],
      ["  private lastRound = 0;\n", ""],
    ],
  },
  overwritten_copy_is_not_an_answer: {
    fails: "answers",
    why:
      "In the second phase a node counts only answers that hold its own proposal, so it can wait forever.",
    of: "variants/one_round_for_a_whole_batch",
    edits: [[
      "    if (round === undefined || message.step !== this.step) return;",
      `    if (round === undefined || message.step !== this.step) return;
    if (round.proposal !== undefined && message.copy.writer !== round.proposal.writer) return;`,
    ]],
  },
  own_copy_only: {
    fails: "latest-write",
    why: "A node answers reads from its own copy.",
    edits: [[
      "    this.begin(command, undefined);",
      `    if (command.body.op === "read") this.context.reply(command.id, this.copy.value);
    else this.begin(command, undefined);`,
    ]],
  },
  own_version_plus_one: {
    fails: "latest-write",
    why: "A write takes the version of the node's own copy plus one, without asking anybody.",
    edits: [[
      "    this.begin(command, undefined);",
      `    const store = command.body.op === "write" ? this.choose(command, [this.copy]) : undefined;
    this.begin(command, store);`,
    ]],
  },
  read_joins_running_query: {
    fails: "latest-write",
    why:
      "A read joins a round that is still in its first phase, and so uses answers from before it began.",
    of: "variants/one_round_for_a_whole_batch",
    edits: [[
      "  onCommand(command: Command): void {",
      `  onCommand(command: Command): void {
    const { round } = this;
    if (round !== undefined && round.proposal === undefined && command.body.op === "read") {
      round.commands.push(command);
      return;
    }`,
    ]],
  },
  read_returns_latest_local_copy: {
    fails: "reads-agree",
    why: "A read returns the node's latest copy instead of the one that it has seen on a majority.",
    of: "variants/numbered_pings_and_peer_table",
    edits: [[
      "this.context.reply(command.id, target.value);",
      "this.context.reply(command.id, this.copy.value);",
    ]],
  },
  read_writes_a_new_version: {
    fails: "latest-write",
    why: "A read stores the old value under a new version, which wins against concurrent writes.",
    edits: [[
      `    if (body.op === "read") return newest;\n`,
      "",
    ], [
      "    return { number: this.lastNumber, node: this.context.id, value: body.value };",
      `    const value = body.op === "read" ? newest.value : body.value;
    return { number: this.lastNumber, node: this.context.id, value };`,
    ]],
  },
  reads_share_running_ticket: {
    fails: "latest-write",
    why: "A read joins the ticket of a read in progress, and so uses answers from before it began.",
    of: "variants/tracks_what_peers_hold",
    edits: [[
      "    this.ticket += 1;",
      `    const isReading = [...this.operations].some(
      (other) => other.command.body.op === "read" && other.target === undefined,
    );
    if (command.body.op === "write" || !isReading) this.ticket += 1;`,
    ]],
  },
  remembers_what_it_read: {
    fails: "latest-write",
    why: "For half a second after a read, further reads return the same result.",
    edits: [
      [
        "  private lastNumber = 0;",
        "  private lastNumber = 0;\n  private cached: { value: Value; untilMs: number } | undefined;",
      ],
      [
        "  setTimer(name: string, delayMs: number): void;",
        "  setTimer(name: string, delayMs: number): void;\n  now(): number;",
      ],
      [
        "    this.begin(command, undefined);",
        `    if (command.body.op === "read" && this.context.now() < (this.cached?.untilMs ?? -1)) {
      this.context.reply(command.id, this.cached!.value);
    } else this.begin(command, undefined);`,
      ],
      [
        "    else this.context.reply(command.id, store.value);",
        `    else {
      this.cached = { value: store.value, untilMs: this.context.now() + 500 };
      this.context.reply(command.id, store.value);
    }`,
      ],
    ],
  },
  result_taken_when_batch_ends: {
    fails: "reads-agree",
    why:
      "A batch answers with the node's copy at the end of the second phase, which may be newer than the version that it has spread.",
    of: "variants/batches_share_two_exchanges",
    edits: [
      [
        `  private result: Value = null;
`,
        "",
      ],
      [
        `    this.result = this.copy.value;
`,
        "",
      ],
      [
        "for (const { id } of this.batch) this.context.reply(id, this.result);",
        "for (const { id } of this.batch) this.context.reply(id, this.copy.value);",
      ],
    ],
  },
  returns_its_own_copy: {
    fails: "reads-agree",
    why:
      "After storing the value that it read, a node returns its own copy, which may be newer and not confirmed.",
    edits: [[
      "this.context.reply(command.id, store.value);",
      "this.context.reply(command.id, this.copy.value);",
    ]],
  },
  returns_without_storing: {
    fails: "reads-agree",
    why: "A read returns the newest value without making sure that a majority has it.",
    edits: [[
      "    if (store === undefined) this.begin(",
      `    if (store === undefined && command.body.op === "read") {
      this.context.reply(command.id, this.choose(command, [...answers.values()]).value);
    } else if (store === undefined) this.begin(`,
    ]],
  },
  same_number_two_values: {
    fails: "one-copy",
    why: "Two writes that begin at one node at the same time can get the same version.",
    edits: [[
      "Math.max(this.lastNumber, newest.number) + 1",
      "newest.number + 1",
    ]],
  },
  stops_when_somebody_is_ahead: {
    fails: "latest-write",
    why:
      "A write is confirmed as soon as one node has a newer value, although that may not be confirmed.",
    edits: [[
      "    if (round.answers.size <=",
      `    const isOvertaken = round.store !== undefined && isNewer(copy, round.store);
    if (!isOvertaken && round.answers.size <=`,
    ]],
  },
  stores_at_one_other_node: {
    fails: "latest-write",
    why: "A write is confirmed as soon as a single node has stored it.",
    edits: [[
      "    if (round.answers.size <= (this.context.peers.length + 1) / 2) return;",
      "    const enough = round.store === undefined ? (this.context.peers.length + 1) / 2 : 0;\n" +
      "    if (round.answers.size <= enough) return;",
    ]],
  },
  throws_on_a_late_answer: {
    fails: "no-exception",
    why: "It assumes that no answer arrives after its round has ended.",
    edits: [[
      "this.rounds.get(number);\n    if (round === undefined) return;",
      "this.rounds.get(number)!;",
    ]],
  },
  ties_keep_what_is_there: {
    fails: "one-copy",
    why:
      "Versions do not contain the node, so two nodes can keep different values with the same version.",
    edits: [[
      "  return one.number === other.number ? one.node > other.node : one.number > other.number;",
      "  return one.number > other.number;",
    ]],
  },
  timeout_restarts_batch: {
    fails: "latest-write",
    why:
      "A timeout starts the batch over, so a write gets a second timestamp and takes effect twice.",
    of: "variants/one_batch_at_a_time",
    edits: [[
      `    if (this.batch === undefined) return;
    this.offer();`,
      `    if (this.batch === undefined) return;
    this.batch = { commands: this.batch.commands };
    this.startExchange();`,
    ]],
  },
  waits_for_all: {
    fails: "any-majority",
    why: "It waits for every node, so a single broken node stops everything.",
    edits: [[
      "round.answers.size <= (this.context.peers.length + 1) / 2",
      "round.answers.size <= this.context.peers.length",
    ]],
  },
  two_are_enough: {
    fails: "latest-write",
    why: "It waits for two answers, however many nodes there are.",
    edits: [[
      "round.answers.size <= (this.context.peers.length + 1) / 2",
      "round.answers.size < 2",
    ]],
  },
  writer_rank_from_one_digit: {
    fails: "reads-agree",
    why:
      "Ties are broken by the first digit of the writer's id, so concurrent writes at n1 and n11 are never put in order.",
    of: "variants/batches_share_two_exchanges",
    edits: [[
      `function isNewer(a: Version, b: Version): boolean {
  return a.counter === b.counter ? a.writer > b.writer : a.counter > b.counter;`,
      `function rank({ writer }: Version): number {
  return Number(writer.charAt(1));
}

function isNewer(a: Version, b: Version): boolean {
  return a.counter === b.counter ? rank(a) > rank(b) : a.counter > b.counter;`,
    ]],
  },
  writes_ask_one_node: {
    fails: "latest-write",
    why: "A write asks only one node for the newest version, instead of more than half.",
    edits: [[
      "    if (round.answers.size <= (this.context.peers.length + 1) / 2) return;",
      `    const isQuestion = round.store === undefined && round.command.body.op === "write";
    if (!isQuestion && round.answers.size <= (this.context.peers.length + 1) / 2) return;`,
    ]],
  },
  repairs_in_the_background: {
    fails: "reads-agree",
    why: "A read answers at once, and stores its value on the others afterward.",
    edits: [[
      "    else this.context.reply(command.id, store.value);",
      '    else if (command.body.op === "write") this.context.reply(command.id, store.value);',
    ], [
      "    this.lastRound += 1;",
      '    if (store && command.body.op === "read") this.context.reply(command.id, store.value);\n    this.lastRound += 1;',
    ]],
  },
  equal_numbers_are_enough: {
    fails: "one-copy",
    why:
      "A read stores nothing if all answers have the same number, although their nodes may differ.",
    edits: [[
      "    if (store === undefined) this.begin(",
      '    const isAgreed = [...answers.values()].every((other) => other.number === copy.number);\n    if (store === undefined && command.body.op === "read" && isAgreed) {\n      this.context.reply(command.id, this.choose(command, [...answers.values()]).value);\n    } else if (store === undefined) this.begin(',
    ]],
  },
  compares_one_digit: {
    fails: "one-copy",
    why: "It compares nodes by their first digit, so n1 and n10 can write the same version.",
    edits: [["one.node > other.node", "one.node[1] > other.node[1]"]],
  },
  waits_longer_and_longer: {
    fails: "answers",
    why:
      "It doubles the time between its retries without a limit, so it misses the end of a long outage.",
    edits: [
      ["  private lastRound = 0;", "  private lastRound = 0;\n  private retryMs = RETRY_MS;"],
      [
        'if (this.rounds.size > 0) this.context.setTimer("retry", RETRY_MS);',
        'if (this.rounds.size > 0) this.context.setTimer("retry", this.retryMs *= 2);\n    else this.retryMs = RETRY_MS;',
      ],
    ],
  },
  keeps_its_first_majority: {
    fails: "any-majority",
    why: "The second round asks only the nodes that answered the first, even if one falls silent.",
    edits: [
      [
        "if (!answers.has(node))",
        "if (!answers.has(node) && (store?.group.includes(node) ?? true))",
      ],
      [
        "this.choose(command, [...answers.values()])",
        "{ ...this.choose(command, [...answers.values()]), group: [...answers.keys()] }",
      ],
    ],
  },
  ignores_a_flood_of_repeats: {
    fails: "answers",
    why: "Ignores a node that has asked 1,500 times, although all answers may have been lost.",
    edits: [
      ["private lastNumber = 0;", "private lastNumber = 0;\n  private asked = {};"],
      [
        "const { round, store } = message;",
        `const { round, store } = message;
    if ((this.asked[from + round] = (this.asked[from + round] ?? 0) + 1) > 1_500) return;`,
      ],
    ],
  },
} satisfies Mutants;
