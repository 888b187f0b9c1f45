// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  forwards_and_queues: {
    why: "Forwards a command once to the owner, and retries commands that wait for their shard.",
    edits: [
      [
        "  private outbox: Handover[] = [];\n",
        "  private outbox: Handover[] = [];\n  private waiting: Command[] = [];\n",
      ],
      [
        "    if (this.shards.has(command.shard)) this.context.append(command);\n",
        `    const owner = this.config.owners[command.shard];
    if (this.shards.has(command.shard)) this.context.append(command);
    else if (owner === this.context.id) this.waiting.push(command);
    else this.context.send(owner, command);
`,
      ],
      [
        "  onTimer(): void {\n",
        "  onTimer(): void {\n    for (const command of this.waiting.splice(0)) this.onCommand(command);\n",
      ],
    ],
  },
  never_forgets: {
    why: "Sends no receipts. The old owner repeats every handover forever, but slowly.",
    edits: [
      ["const RETRY_MS = 100;", "const RETRY_MS = 300;"],
      ['    this.context.send(from, { op: "forget", number, shard });\n', ""],
      [
        "    this.context.append(message);\n",
        `    const isAwaited = message.number === this.config.number && !this.shards.has(message.shard);
    if (isAwaited) this.context.append(message);
`,
      ],
    ],
  },
  only_the_timer_acts: {
    why: "Ignores announcements, and sends handovers only from its timer.",
    edits: [
      ["  onConfig(): void {\n    this.proposeNextConfig();\n  }\n\n", ""],
      ["      this.context.send(to, handover);\n", ""],
    ],
  },
  takes_all_its_time: {
    why:
      "Keeps serving for 7 seconds before it follows a configuration, and holds commands 950 ms.",
    edits: [
      [
        "  private config: Config;",
        "  private config: Config;\n  private lateMs = 0;\n  private held: Command[] = [];",
      ],
      [
        "    if (config !== undefined &&",
        "    if (config === undefined) this.lateMs = 0;\n    else if (this.lateMs >= 7000 &&",
      ],
      [
        "  onTimer(): void {",
        `  onTimer(name: string): void {
    if (name === "held") return this.held.splice(0).forEach((each) => this.context.append(each));
    this.lateMs += RETRY_MS;`,
      ],
      [
        "if (this.shards.has(command.shard)) this.context.append(command);",
        'if (this.held.push(command) === 1) this.context.setTimer("held", 950);',
      ],
    ],
  },
  resends_the_oldest: {
    why:
      "Resends only the oldest handover. It repeats its first answers, even for a shard that has left.",
    edits: [
      ["of this.outbox) this", "of this.outbox.slice(0, 1)) this"],
      ["  private outbox:", "  private answers = new Map<string, number>();\n  private outbox:"],
      [
        "    if (this.shards.has(command.shard))",
        `    const answer = this.answers.get(command.id);
    if (answer !== undefined) this.context.reply(command.id, answer);
    else if (this.shards.has(command.shard))`,
      ],
      [
        '    if (command.op === "get")',
        '    if (!this.answers.has(id)) this.answers.set(id, value);\n    if (command.op === "get")',
      ],
    ],
  },
} satisfies Variants;
