// hidden: truthlab-hidden-7f3a
import type { Answer, Command, Context, NodeId } from "../exercises/api.ts";

type Message = { type: "ask"; command: Command } | { type: "tell"; id: string; answer: Answer };
type Disk = { count: number; answers: Record<string, Answer> };

/** This node keeps the count, and all others forward their commands to it. */
const OWNER = "n1";
const RETRY_MS = 100;

export class Counter {
  private readonly waiting = new Map<string, Command>();

  constructor(private readonly context: Context) {}

  onCommand(command: Command): void {
    this.waiting.set(command.id, command);
    this.onTimer(command.id);
  }

  onTimer(id: string): void {
    const command = this.waiting.get(id);
    if (command === undefined) return;
    this.context.send(OWNER, { type: "ask", command });
    this.context.setTimer(id, RETRY_MS);
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.type === "ask") {
      const { command } = message;
      this.context.send(from, { type: "tell", id: command.id, answer: this.run(command) });
    } else if (this.waiting.delete(message.id)) this.context.reply(message.id, message.answer);
  }

  /** Saves an update's answer together with the new state, so that a retry changes nothing. */
  private run({ id, body }: Command): Answer {
    const disk = this.context.load("disk") as Disk | undefined ?? { count: 0, answers: {} };
    if (body.op === "read") return disk.count;
    if (!(id in disk.answers)) {
      disk.count += body.amount;
      disk.answers[id] = "ok";
      this.context.save("disk", disk);
    }
    return disk.answers[id];
  }
}
