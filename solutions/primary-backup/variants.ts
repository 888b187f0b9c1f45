// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  any_server_repeats_answers: {
    why:
      "Records the answers to reads, too. Any server that has given an answer repeats it at once for a retry.",
    edits: [[
      "  private next = 0;\n",
      "  private next = 0;\n  private given = new Map<string, string>();\n",
    ], [
      "  onCommand(command: Command): void {\n",
      "  onCommand(command: Command): void {\n    const given = this.given.get(command.id);\n    if (given !== undefined) return this.context.reply(command.id, given);\n    if (this.queue.some(({ id }) => id === command.id)) return;\n",
    ], [
      "    this.context.reply(command.id, this.execute(command));\n",
      "    this.given.set(command.id, this.execute(command));\n    this.context.reply(command.id, this.given.get(command.id)!);\n",
    ]],
  },
  backs_off: {
    why:
      "Doubles its time between retries up to one second, and drops commands until the backup has the state.",
    edits: [
      ["  private next = 0;\n", "  private next = 0;\n  private delayMs = 20;\n"],
      [
        '    this.context.setTimer("resend", RESEND_MS);\n',
        '    this.context.setTimer("resend", this.delayMs);\n',
      ],
      [
        "  onTimer(): void {\n",
        "  onTimer(): void {\n    this.delayMs = Math.min(1000, 2 * this.delayMs);\n",
      ],
      [
        "    if (index !== this.next) return;\n",
        "    if (index !== this.next) return;\n    this.delayMs = 20;\n",
      ],
      [
        "    this.queue.push(command);\n",
        "    if (this.next === 0 && this.view.backup !== null) return;\n    this.queue.push(command);\n",
      ],
      ["    this.next = 0;\n", "    this.next = 0;\n    this.queue = [];\n"],
    ],
  },
  relays_to_the_primary: {
    why:
      "A server that is not the primary passes a client's command on to the primary that it knows.",
    edits: [[
      '    | { type: "ack" }\n',
      '    | { type: "ack" }\n    | { type: "relay"; command: Command }\n',
    ], [
      "  onCommand(command: Command): void {\n    if (this.view?.primary !== this.context.id) return;\n",
      '  onCommand(command: Command): void {\n    if (this.view === undefined) return;\n    const { number: view, primary } = this.view;\n    if (primary !== this.context.id) {\n      return this.context.send(primary, { type: "relay", view, index: 0, command });\n    }\n    if (this.queue.some(({ id }) => id === command.id)) return;\n',
    ], [
      "    if (view !== this.view?.number) return;\n",
      '    if (view !== this.view?.number) return;\n    if (message.type === "relay") return this.onCommand(message.command);\n',
    ]],
  },
  takes_all_its_time: {
    why: "Acknowledges a view after 1.5 seconds, and answers 1.85 seconds after a command arrives.",
    edits: [
      [
        "  private next = 0;",
        "  private next = 0;\n  private held = new Map<string, string | null>();",
      ],
      ["this.context.acknowledge(view);", "this.context.setTimer(`view ${view}`, 1500);"],
      [
        "    this.queue.push(command);",
        `    if (!this.held.has(command.id)) this.context.setTimer("id " + command.id, 1850);
    this.held.set(command.id, null);
    this.queue.push(command);`,
      ],
      [
        "    this.context.reply(command.id, this.execute(command));",
        `    const answer = this.execute(command);
    if (this.held.has(command.id)) this.held.set(command.id, answer);
    else this.context.reply(command.id, answer);`,
      ],
      [
        "  onTimer(): void {\n    this.advance();",
        `  onTimer(name: string): void {
    const [kind, id] = name.split(" ");
    if (kind === "resend") return this.advance();
    if (kind === "view") return this.context.acknowledge(Number(id));
    const answer = this.held.get(id);
    this.held.delete(id);
    if (typeof answer === "string") this.context.reply(id, answer);`,
      ],
    ],
  },
  leaves_it_to_the_timer: {
    why: "The first command waits for the timer, and the backup executes a repeated one again.",
    edits: [
      [
        "this.context.acknowledge(view);\n    else this",
        "return this.context.acknowledge(view);\n    this",
      ],
      [
        "    if (index === this.next) {",
        '    if (index < this.next && message.type === "forward") this.execute(message.command);\n    if (index === this.next) {',
      ],
    ],
  },
} satisfies Variants;
