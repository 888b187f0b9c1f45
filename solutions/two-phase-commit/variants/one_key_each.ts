// hidden: truthlab-hidden-7f3a
// Saves each fact under a key of its own, and keeps nothing in memory.
import type { Context, NodeId, Outcome } from "@/exercises/two-phase-commit/api.ts";

export class Coordinator {
  constructor(private readonly context: Context) {}

  onStart(): void {
    for (const id of this.ids()) {
      const outcome = this.outcome(id);
      if (outcome !== undefined) this.context.reply(id, outcome);
      this.onTimer(id);
    }
  }

  onCommand({ id }: { readonly id: string }): void {
    this.context.save("ids", [...this.ids(), id]);
    this.onTimer(id);
  }

  onMessage(from: NodeId, [id, word]: readonly [string, string]): void {
    if (word === "heard") return this.context.save(`${id} heard by ${from}`, true);
    if (this.outcome(id) === undefined) this.context.save(`${id} vote of ${from}`, word);
    this.decide(id);
  }

  /** Each transaction has a timer of its own, named after it. */
  onTimer(id: string): void {
    this.decide(id);
    const outcome = this.outcome(id);
    const open = this.context.peers.filter((peer) =>
      this.context.load(
        outcome === undefined ? `${id} vote of ${peer}` : `${id} heard by ${peer}`,
      ) ===
      undefined
    );
    for (const peer of open) this.context.send(peer, [id, outcome ?? "can you?"]);
    if (open.length > 0) this.context.setTimer(id, 110);
  }

  private decide(id: string): void {
    if (this.outcome(id) !== undefined) return;
    const votes = this.context.peers.map((peer) => this.context.load(`${id} vote of ${peer}`));
    if (votes.includes("no")) this.settle(id, "abort");
    else if (votes.every((vote) => vote === "yes")) this.settle(id, "commit");
  }

  private settle(id: string, outcome: Outcome): void {
    this.context.save(`${id} outcome`, outcome);
    this.context.reply(id, outcome);
    this.onTimer(id);
  }

  private ids(): readonly string[] {
    return (this.context.load("ids") ?? []) as string[];
  }

  private outcome(id: string): Outcome | undefined {
    return this.context.load(`${id} outcome`) as Outcome | undefined;
  }
}

export class Participant {
  constructor(
    private readonly context: Context,
    private readonly canCommit: (id: string) => boolean,
  ) {}

  onMessage(coordinator: NodeId, [id, word]: readonly [string, string]): void {
    if (word === "can you?") {
      if (this.context.load(id) === undefined) {
        this.context.save(id, this.canCommit(id) ? "yes" : "no");
      }
      return this.context.send(coordinator, [id, this.context.load(id)]);
    }
    // Carried out before it is confirmed, so a crash in between leads to another try.
    this.context.reply(id, word as Outcome);
    this.context.send(coordinator, [id, "heard"]);
  }
}
