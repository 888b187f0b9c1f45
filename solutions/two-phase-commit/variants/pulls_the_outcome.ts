// hidden: truthlab-hidden-7f3a
// The coordinator asks once, and then only answers. Participants ask for the outcome until they know.
import type { Context, NodeId, Outcome } from "@/exercises/two-phase-commit/api.ts";

type Ledger = Record<string, { outcome?: Outcome; votes: Record<NodeId, boolean> }>;

export class Coordinator {
  private ledger: Ledger = {};

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.ledger = (this.context.load("ledger") ?? {}) as Ledger;
    for (const [id, { outcome }] of Object.entries(this.ledger)) {
      if (outcome !== undefined) this.context.reply(id, outcome);
    }
    this.onTimer();
  }

  onCommand({ id }: { id: string }): void {
    this.ledger[id] = { votes: {} };
    this.context.save("ledger", this.ledger);
    for (const peer of this.context.peers) this.context.send(peer, { id });
  }

  /** Wakes participants that have not heard of a transaction. */
  onTimer(): void {
    for (const [id, { votes }] of Object.entries(this.ledger)) {
      for (const peer of this.context.peers) {
        if (votes[peer] === undefined) this.context.send(peer, { id });
      }
    }
    this.context.setTimer("wake", 150);
  }

  onMessage(from: NodeId, { id, vote }: { id: string; vote: boolean }): void {
    const entry = this.ledger[id];
    if (entry.votes[from] === undefined) {
      entry.votes[from] = vote;
      const votes = this.context.peers.map((peer) => entry.votes[peer]);
      const isDecided = entry.outcome === undefined &&
        (votes.includes(false) || !votes.includes(undefined as never));
      if (isDecided) entry.outcome = votes.includes(false) ? "abort" : "commit";
      this.context.save("ledger", this.ledger);
      if (isDecided) this.context.reply(id, entry.outcome!);
    }
    if (entry.outcome !== undefined) this.context.send(from, { id, outcome: entry.outcome });
  }
}

interface Entry {
  readonly vote: boolean;
  readonly outcome?: Outcome;
}

export class Participant {
  private records: Record<string, Entry> = {};

  constructor(
    private readonly context: Context,
    private readonly canCommit: (id: string) => boolean,
  ) {}

  onStart(): void {
    this.records = (this.context.load("records") ?? {}) as Record<string, Entry>;
    for (const [id, { outcome }] of Object.entries(this.records)) {
      if (outcome !== undefined) this.context.reply(id, outcome);
    }
    this.onTimer();
  }

  onTimer(): void {
    for (const [id, { vote, outcome }] of Object.entries(this.records)) {
      if (outcome === undefined) this.context.send("n1", { id, vote });
    }
    this.context.setTimer("ask", 90);
  }

  onMessage(coordinator: NodeId, { id, outcome }: { id: string; outcome?: Outcome }): void {
    const known = this.records[id] ?? { vote: this.canCommit(id) };
    if (known.outcome === undefined) {
      this.records[id] = outcome === undefined ? known : { ...known, outcome };
      this.context.save("records", this.records);
      if (outcome !== undefined) this.context.reply(id, outcome);
    }
    if (outcome === undefined) this.context.send(coordinator, { id, vote: known.vote });
  }
}
