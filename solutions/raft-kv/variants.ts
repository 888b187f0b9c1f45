// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  appends_once: {
    why:
      `Does not append a command again while it waits for the first copy. If the leader has changed,
that copy may be lost.`,
    edits: [
      [
        `  private appliedTerm = 0;
`,
        `  private appliedTerm = 0;
  /** By id: the term in which this node has appended the command. */
  private readonly appended = new Map<string, number>();
`,
      ],
      [
        "    else this.context.append(command);",
        `    else if (this.appended.get(command.id) !== this.context.term()) {
      this.appended.set(command.id, this.context.term());
      this.context.append(command);
    }`,
      ],
    ],
  },
  asks_again: {
    why: "Repeats its question for each open read every 50 ms.",
    edits: [
      [
        `
  private execute(command: Put | Add): void {`,
        `
  onTimer(): void {
    for (const [id, { term }] of this.reads) this.ask(id, term);
  }

  private ask(id: string, term: number): void {
    for (const peer of this.context.peers) this.context.send(peer, { kind: "ask", id, term });
    this.context.setTimer("ask", 50);
  }

  private execute(command: Put | Add): void {`,
      ],
      [
        `for (const peer of this.context.peers) this.context.send(peer, { kind: "ask", id, term });`,
        "this.ask(id, term);",
      ],
    ],
  },
  confirms_before_it_writes: {
    why: "Appends only after a majority has confirmed it. That is slower, and not needed.",
    edits: [
      [
        `import type { Add, Command, Context, Get, NodeId, Put } from "./api.ts";`,
        `import type { Add, Command, Context, NodeId, Put } from "./api.ts";`,
      ],
      ["readonly key: string;", "readonly command: Command;"],
      [
        `    if (command.op === "get") this.startRead(command);
    else if (this.done.has(command.id)) this.context.reply(command.id);
    else this.context.append(command);`,
        `    if (this.done.has(command.id)) this.context.reply(command.id);
    else this.startRead(command);`,
      ],
      [
        "private startRead({ id, key }: Get): void {",
        "private startRead(command: Command): void {",
      ],
      [
        "    this.reads.set(id, { key, term, confirmedBy: new Set([this.context.id]) });",
        `    const { id } = command;
    this.reads.set(id, { command, term, confirmedBy: new Set([this.context.id]) });`,
      ],
      [
        "for (const [id, { key, term, confirmedBy }] of this.reads) {",
        "for (const [id, { command, term, confirmedBy }] of this.reads) {",
      ],
      [
        "      this.context.reply(id, this.values.get(key) ?? 0);",
        `      if (command.op === "get") this.context.reply(id, this.values.get(command.key) ?? 0);
      else this.context.append(command);`,
      ],
    ],
  },
  repeats_its_first_answer: {
    why: "Answers a copy of a read with the value of its first answer, even as a follower.",
    edits: [
      [
        "  private appliedTerm = 0;",
        "  private appliedTerm = 0;\n  private readonly answers = new Map<string, number>();",
      ],
      [
        "    if (!this.context.isLeader()) return;",
        `    const answer = this.answers.get(command.id);
    if (answer !== undefined) return this.context.reply(command.id, answer);
    if (!this.context.isLeader()) return;`,
      ],
      [
        "      this.reads.delete(id);",
        "      this.reads.delete(id);\n      this.answers.set(id, this.values.get(key) ?? 0);",
      ],
    ],
  },
  everybody_answers: {
    why: "Every node answers a command as soon as it has applied it.",
    edits: [[
      "if (this.context.isLeader()) this.context.reply(command.id);",
      "this.context.reply(command.id);",
    ]],
  },
  half_is_enough: {
    why:
      `In a cluster of four nodes, it waits for two, including itself. A later leader needs three votes,
so one of these two would know its term.`,
    edits: [[
      "if (2 * confirmedBy.size <= nodes || this.appliedTerm < term) continue;",
      "if (2 * confirmedBy.size < nodes || this.appliedTerm < term) continue;",
    ]],
  },
  keeps_commands_for_later: {
    why: "Keeps the commands that arrive at a follower, and handles them if it becomes the leader.",
    edits: [
      [
        "  private appliedTerm = 0;",
        `  private appliedTerm = 0;
  private waiting: Command[] = [];`,
      ],
      [
        "    if (!this.context.isLeader()) return;",
        `    if (!this.context.isLeader()) {
      this.waiting.push(command);
      return;
    }`,
      ],
      [
        `    }
    this.answerReads();
  }
`,
        `    }
    this.answerReads();
    if (command !== null || !this.context.isLeader()) return;
    const { waiting } = this;
    this.waiting = [];
    for (const each of waiting) this.onCommand(each);
  }
`,
      ],
    ],
  },
  passes_commands_on: {
    why: "A follower passes each command on to all others. One of them is the leader.",
    edits: [
      [
        `  | { readonly kind: "confirm"; readonly id: string; readonly term: number };`,
        `  | { readonly kind: "confirm"; readonly id: string; readonly term: number }
  | { readonly kind: "forward"; readonly command: Command };`,
      ],
      [
        "    if (!this.context.isLeader()) return;",
        `    if (!this.context.isLeader()) {
      for (const peer of this.context.peers) this.context.send(peer, { kind: "forward", command });
      return;
    }`,
      ],
      [
        "    const { kind, id, term } = message;",
        `    if (message.kind === "forward") {
      if (this.context.isLeader()) this.onCommand(message.command);
      return;
    }
    const { kind, id, term } = message;`,
      ],
    ],
  },
  peers_send_their_term: {
    why: "Peers answer with their own term, and the leader decides what that means.",
    edits: [
      [
        `| { readonly kind: "confirm"; readonly id: string; readonly term: number };`,
        `| { readonly kind: "confirm"; readonly id: string; readonly term: number; readonly own: number };`,
      ],
      [
        `    const { kind, id, term } = message;
    if (kind === "ask") {
      // A node in a later term may have helped to elect another leader.
      if (this.context.term() <= term) this.context.send(from, { kind: "confirm", id, term });`,
        `    const { id, term } = message;
    if (message.kind === "ask") {
      this.context.send(from, { kind: "confirm", id, term, own: this.context.term() });`,
      ],
      [
        "    if (read?.term === term) read.confirmedBy.add(from);",
        `    // A node in a later term may have helped to elect another leader.
    if (read?.term === term && message.own <= term) read.confirmedBy.add(from);`,
      ],
    ],
  },
  reads_the_value_first: {
    why: "Remembers the value when the client asks, and only then has its leadership confirmed.",
    edits: [
      ["readonly key: string;", "readonly value: number;"],
      [
        "    this.reads.set(id, { key, term, confirmedBy: new Set([this.context.id]) });",
        `    if (this.appliedTerm < term) return;
    const value = this.values.get(key) ?? 0;
    this.reads.set(id, { value, term, confirmedBy: new Set([this.context.id]) });`,
      ],
      [
        `    for (const [id, { key, term, confirmedBy }] of this.reads) {
      // Until an entry of its own term arrives, a leader may lack committed ones.
      if (2 * confirmedBy.size <= nodes || this.appliedTerm < term) continue;
      this.context.reply(id, this.values.get(key) ?? 0);`,
        `    for (const [id, { value, confirmedBy }] of this.reads) {
      if (2 * confirmedBy.size <= nodes) continue;
      this.context.reply(id, value);`,
      ],
    ],
  },
  remembers_the_answers: {
    why: "Keeps the history of all values, and computes the current one from it.",
    edits: [
      [
        "private readonly values = new Map<string, number>();",
        "private readonly history: (Put | Add)[] = [];",
      ],
      [
        `    const { id, key } = command;
    const before = this.values.get(key) ?? 0;
    this.values.set(key, command.op === "put" ? command.value : before + command.amount);
    this.done.add(id);`,
        `    this.history.push(command);
    this.done.add(command.id);`,
      ],
      [
        `
  private startRead({ id, key }: Get): void {`,
        `
  private valueOf(key: string): number {
    return this.history.filter((command) => command.key === key)
      .reduce((sum, command) => command.op === "put" ? command.value : sum + command.amount, 0);
  }

  private startRead({ id, key }: Get): void {`,
      ],
      [
        "this.context.reply(id, this.values.get(key) ?? 0);",
        "this.context.reply(id, this.valueOf(key));",
      ],
    ],
  },
  waits_for_the_empty_entry: {
    why: "Uses the empty entry of a new leader to find out that it knows all committed ones.",
    edits: [
      [
        `  /** Term of the last entry from the log. */
  private appliedTerm = 0;`,
        `  /** The last term whose first entry has arrived. */
  private readyTerm = 0;`,
      ],
      [
        `    this.appliedTerm = term;
    if (command !== null) {`,
        `    if (command === null) this.readyTerm = term;
    else {`,
      ],
      [
        "if (2 * confirmedBy.size <= nodes || this.appliedTerm < term) continue;",
        "if (2 * confirmedBy.size <= nodes || this.readyTerm < term) continue;",
      ],
    ],
  },
  one_command_per_tick: {
    why: "Takes one command from a queue every 40 ms, which is enough for the largest backlog.",
    edits: [[
      `  onCommand(command: Command): void {
`,
      `  private readonly queue = new Map<string, Command>();
  private isTicking = false;

  onCommand(command: Command): void {
    if (!this.isTicking) this.context.setTimer("tick", 40);
    this.isTicking = true;
    this.queue.set(command.id, command);
  }

  onTimer(): void {
    this.context.setTimer("tick", 40);
    const [command] = this.queue.values();
    if (command === undefined) return;
    this.queue.delete(command.id);
`,
    ]],
  },
  newest_read_confirms_all: {
    why:
      "Each new read replaces the open round of confirmations. The limited backlog keeps reads from starving.",
    edits: [
      ["  private appliedTerm = 0;", '  private appliedTerm = 0;\n  private round = "";'],
      [
        `    const read = this.reads.get(id);
    if (read?.term === term) read.confirmedBy.add(from);`,
        `    if (id !== this.round) return;
    for (const read of this.reads.values()) if (read.term === term) read.confirmedBy.add(from);`,
      ],
      [
        "    this.reads.set(id, { key, term, confirmedBy: new Set([this.context.id]) });",
        `    if (this.reads.get(id)?.term !== term) {
      this.round = String(this.context.random());
      this.reads.set(id, { key, term, confirmedBy: new Set([this.context.id]) });
    }`,
      ],
      [`{ kind: "ask", id, term }`, `{ kind: "ask", id: this.round, term }`],
    ],
  },
  takes_all_its_time: {
    why: "Holds commands for 1.85 seconds. A retried read keeps its earlier confirmations.",
    edits: [
      [
        "  onCommand(command: Command): void {",
        `  private held: Command[] = [];

  onCommand(command: Command): void {
    if (this.held.push(command) === 1) this.context.setTimer("held", 1850);
  }

  onTimer(): void {
    for (const command of this.held.splice(0)) this.handle(command);
  }

  private handle(command: Command): void {`,
      ],
      ["    this.reads.set(id,", "    if (this.reads.get(id)?.term !== term) this.reads.set(id,"],
    ],
  },
} satisfies Variants;
