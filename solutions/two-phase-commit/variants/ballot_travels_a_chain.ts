// hidden: truthlab-hidden-7f3a
// One ballot travels from participant to participant, and only the last one or a "no" reports.
import type { Context, Outcome } from "@/exercises/two-phase-commit/api.ts";

type ToParticipant =
  | { readonly type: "ballot"; readonly id: string; readonly rest: readonly string[] }
  | { readonly type: "outcome"; readonly id: string; readonly outcome: Outcome };

type ToCoordinator =
  | { readonly type: "result"; readonly id: string; readonly outcome: Outcome }
  | { readonly type: "done"; readonly id: string };

interface Transaction {
  outcome?: Outcome;
  /** The participants that have not yet carried out the outcome. */
  waitingFor: string[];
}

const COORDINATOR = "n1";
const RETRY_MS = 200;

export class Coordinator {
  private transactions = new Map<string, Transaction>();

  constructor(private readonly context: Context) {}

  onStart(): void {
    const saved = this.context.load("transactions") as Map<string, Transaction> | undefined;
    this.transactions = saved ?? this.transactions;
    for (const [id, { outcome }] of this.transactions) {
      if (outcome !== undefined) this.context.reply(id, outcome);
      this.drive(id);
    }
  }

  onCommand({ id }: { readonly id: string }): void {
    if (this.transactions.has(id)) return;
    this.transactions.set(id, { waitingFor: [...this.context.peers] });
    this.persist();
    this.drive(id);
  }

  onMessage(from: string, message: ToCoordinator): void {
    const transaction = this.transactions.get(message.id);
    if (transaction === undefined) return;
    if (message.type === "done") {
      transaction.waitingFor = transaction.waitingFor.filter((peer) => peer !== from);
      this.persist();
    } else if (transaction.outcome === undefined) {
      transaction.outcome = message.outcome;
      this.persist();
      this.context.reply(message.id, message.outcome);
      this.drive(message.id);
    }
  }

  onTimer(id: string): void {
    this.drive(id);
  }

  private drive(id: string): void {
    const transaction = this.transactions.get(id);
    if (transaction === undefined || transaction.waitingFor.length === 0) return;
    const { outcome, waitingFor } = transaction;
    if (outcome === undefined) {
      const [first, ...rest] = this.context.peers;
      if (first !== undefined) this.context.send(first, { type: "ballot", id, rest });
    } else {
      for (const peer of waitingFor) this.context.send(peer, { type: "outcome", id, outcome });
    }
    this.context.setTimer(id, RETRY_MS);
  }

  private persist(): void {
    this.context.save("transactions", this.transactions);
  }
}

export class Participant {
  constructor(
    private readonly context: Context,
    private readonly canCommit: (id: string) => boolean,
  ) {}

  onMessage(_from: string, message: ToParticipant): void {
    const { id } = message;
    if (message.type === "outcome") {
      this.context.reply(id, message.outcome);
      this.context.send(COORDINATOR, { type: "done", id });
      return;
    }
    const [next, ...rest] = message.rest;
    if (!this.vote(id)) {
      this.context.reply(id, "abort");
      this.context.send(COORDINATOR, { type: "result", id, outcome: "abort" });
    } else if (next === undefined) {
      this.context.send(COORDINATOR, { type: "result", id, outcome: "commit" });
    } else {
      this.context.send(next, { type: "ballot", id, rest });
    }
  }

  private vote(id: string): boolean {
    const saved = this.context.load(`vote ${id}`) as boolean | undefined;
    if (saved !== undefined) return saved;
    const agrees = this.canCommit(id);
    this.context.save(`vote ${id}`, agrees);
    return agrees;
  }
}
