// hidden: truthlab-hidden-7f3a
// Transactions travel in numbered batches, and a participant remembers only the latest batch.
import type { Context, Outcome } from "@/exercises/two-phase-commit/api.ts";

/** A question until it has `outcomes`, which are in the order of `ids`. */
interface Batch {
  readonly number: number;
  readonly ids: readonly string[];
  outcomes?: readonly Outcome[];
}

type Answer =
  | { readonly type: "votes"; readonly number: number; readonly votes: readonly boolean[] }
  | { readonly type: "done"; readonly number: number };

interface Log {
  batches: number;
  current?: Batch;
  readonly queue: string[];
}

interface Ballot {
  readonly number: number;
  readonly votes: boolean[];
}

const RETRY_MS = 150;

export class Coordinator {
  private log: Log = { batches: 0, queue: [] };
  private readonly votes = new Map<string, readonly boolean[]>();
  private readonly done = new Set<string>();

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.log = (this.context.load("log") as Log | undefined) ?? this.log;
    const batch = this.log.current;
    if (batch === undefined) return;
    this.decide(batch, batch.outcomes ?? batch.ids.map(() => "abort"));
  }

  onCommand({ id }: { readonly id: string }): void {
    this.log.queue.push(id);
    if (this.log.current === undefined) this.startNextBatch();
    else this.context.save("log", this.log);
  }

  onMessage(participant: string, answer: Answer): void {
    const batch = this.log.current;
    if (batch === undefined || answer.number !== batch.number) return;
    if (answer.type === "done") {
      if (batch.outcomes === undefined) return;
      this.done.add(participant);
      if (this.done.size === this.context.peers.length) this.startNextBatch();
    } else if (batch.outcomes === undefined) {
      this.votes.set(participant, answer.votes);
      if (this.votes.size < this.context.peers.length) return;
      this.decide(batch, batch.ids.map((_id, index) => this.outcomeAt(index)));
    }
  }

  onTimer(): void {
    this.broadcast();
  }

  private outcomeAt(index: number): Outcome {
    return [...this.votes.values()].every((votes) => votes[index]) ? "commit" : "abort";
  }

  private decide(batch: Batch, outcomes: readonly Outcome[]): void {
    batch.outcomes = outcomes;
    this.context.save("log", this.log);
    batch.ids.forEach((id, index) => this.context.reply(id, outcomes[index]));
    this.broadcast();
  }

  private startNextBatch(): void {
    const ids = this.log.queue.splice(0);
    this.log.current = ids.length > 0 ? { number: ++this.log.batches, ids } : undefined;
    this.context.save("log", this.log);
    this.votes.clear();
    this.done.clear();
    this.broadcast();
  }

  private broadcast(): void {
    const batch = this.log.current;
    if (batch === undefined) return;
    const answered = batch.outcomes === undefined ? this.votes : this.done;
    for (const participant of this.context.peers) {
      if (!answered.has(participant)) this.context.send(participant, batch);
    }
    this.context.setTimer("retry", RETRY_MS);
  }
}

export class Participant {
  constructor(
    private readonly context: Context,
    private readonly canCommit: (id: string) => boolean,
  ) {}

  onMessage(coordinator: string, { number, ids, outcomes }: Batch): void {
    if (outcomes !== undefined) {
      ids.forEach((id, index) => this.context.reply(id, outcomes[index]));
      this.context.send(coordinator, { type: "done", number });
      return;
    }
    const saved = this.context.load("ballot") as Ballot | undefined;
    if (saved !== undefined && saved.number > number) return;
    const votes = saved?.number === number ? saved.votes : [];
    for (const id of ids.slice(votes.length)) {
      votes.push(this.canCommit(id));
      this.context.save("ballot", { number, votes });
    }
    this.context.send(coordinator, { type: "votes", number, votes });
  }
}
