// hidden: truthlab-hidden-7f3a
// "Presumed abort": the coordinator gives up whatever it had not decided before a crash.
import type { Context, NodeId, Outcome } from "@/exercises/two-phase-commit/api.ts";

type Outcomes = Record<string, Outcome | "asking">;

export class Coordinator {
  private outcomes: Outcomes = {};
  private readonly yes: Record<string, Set<NodeId>> = {};
  private readonly told: Record<string, Set<NodeId>> = {};

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.outcomes = (this.context.load("outcomes") ?? {}) as Outcomes;
    for (const [id, outcome] of Object.entries(this.outcomes)) {
      if (outcome === "asking") this.decide(id, "abort");
      else this.context.reply(id, outcome);
    }
    this.context.setTimer("tick", 100);
  }

  onCommand({ id }: { readonly id: string }): void {
    this.outcomes[id] = "asking";
    this.context.save("outcomes", this.outcomes);
    this.sendTo(id);
  }

  onTimer(): void {
    for (const id of Object.keys(this.outcomes)) this.sendTo(id);
    this.context.setTimer("tick", 100);
  }

  onMessage(from: NodeId, { id, says }: { id: string; says: "yes" | "no" | "ok" }): void {
    if (says === "ok") (this.told[id] ??= new Set()).add(from);
    if (this.outcomes[id] !== "asking") return;
    if (says === "no") this.decide(id, "abort");
    const yes = this.yes[id] ??= new Set();
    if (says === "yes" && yes.add(from).size === this.context.peers.length) {
      this.decide(id, "commit");
    }
  }

  private decide(id: string, outcome: Outcome): void {
    this.outcomes[id] = outcome;
    this.context.save("outcomes", this.outcomes);
    this.context.reply(id, outcome);
    this.sendTo(id);
  }

  private sendTo(id: string): void {
    for (const peer of this.context.peers) {
      if (!this.told[id]?.has(peer)) this.context.send(peer, { id, outcome: this.outcomes[id] });
    }
  }
}

export class Participant {
  constructor(
    private readonly context: Context,
    private readonly canCommit: (id: string) => boolean,
  ) {}

  onMessage(from: NodeId, { id, outcome }: { id: string; outcome: Outcome | "asking" }): void {
    if (outcome === "asking") {
      const vote = this.context.load(`vote ${id}`) ?? (this.canCommit(id) ? "yes" : "no");
      this.context.save(`vote ${id}`, vote);
      this.context.send(from, { id, says: vote });
    } else {
      this.context.reply(id, outcome);
      this.context.send(from, { id, says: "ok" });
    }
  }
}
