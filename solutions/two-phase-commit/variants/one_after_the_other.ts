// hidden: truthlab-hidden-7f3a
// The coordinator works on one transaction at a time, and asks one participant after the other.
import type { Context, NodeId, Outcome } from "@/exercises/two-phase-commit/api.ts";

interface Work {
  readonly queue: readonly string[];
  readonly outcome: Outcome | "open";
  /** Number of participants that are done with this part: the questions, or the outcome. */
  readonly count: number;
}

export class Coordinator {
  private work: Work = { queue: [], outcome: "open", count: 0 };

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.work = (this.context.load("work") as Work | undefined) ?? this.work;
    const { queue, outcome } = this.work;
    if (outcome !== "open") this.context.reply(queue[0], outcome);
    this.onTimer();
  }

  onCommand({ id }: { readonly id: string }): void {
    this.keep({ ...this.work, queue: [...this.work.queue, id] });
    if (this.work.queue.length === 1) this.onTimer();
  }

  onTimer(): void {
    const { queue, outcome, count } = this.work;
    if (queue.length === 0) return;
    this.context.send(this.context.peers[count], { id: queue[0], outcome });
    this.context.setTimer("next", 40);
  }

  onMessage(from: NodeId, { id, to, can }: { id: string; to: string; can: boolean }): void {
    const { queue, outcome, count } = this.work;
    if (id !== queue[0] || to !== outcome || from !== this.context.peers[count]) return;
    const isLast = count + 1 === this.context.peers.length;
    if (outcome === "open" && (isLast || !can)) {
      const decided = can ? "commit" : "abort";
      this.keep({ queue, outcome: decided, count: 0 });
      this.context.reply(id, decided);
    } else if (isLast) this.keep({ queue: queue.slice(1), outcome: "open", count: 0 });
    else this.keep({ queue, outcome, count: count + 1 });
    this.onTimer();
  }

  private keep(work: Work): void {
    this.work = work;
    this.context.save("work", work);
  }
}

export class Participant {
  constructor(
    private readonly context: Context,
    private readonly canCommit: (id: string) => boolean,
  ) {}

  onMessage(from: NodeId, { id, outcome }: { id: string; outcome: Outcome | "open" }): void {
    const votes = (this.context.load("votes") ?? {}) as Record<string, boolean>;
    if (outcome !== "open") this.context.reply(id, outcome);
    else if (votes[id] === undefined) {
      votes[id] = this.canCommit(id);
      this.context.save("votes", votes);
    }
    this.context.send(from, { id, to: outcome, can: votes[id] });
  }
}
