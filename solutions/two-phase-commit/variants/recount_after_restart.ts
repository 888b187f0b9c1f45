// hidden: truthlab-hidden-7f3a
// The coordinator never saves a decision: after a crash it counts the saved votes again.
import type { Context, Outcome } from "@/exercises/two-phase-commit/api.ts";

/** Everything that the coordinator still needs from one participant. */
interface Agenda {
  readonly questions: readonly string[];
  readonly outcomes: readonly (readonly [string, Outcome])[];
}

interface Report {
  readonly votes: readonly (readonly [string, boolean])[];
  readonly finished: readonly string[];
}

interface Transaction {
  outcome?: Outcome;
  /** The participants that have not yet answered in the current phase. */
  waitingFor: Set<string>;
}

const RETRY_MS = 200;

export class Coordinator {
  private readonly open = new Map<string, Transaction>();

  constructor(private readonly context: Context) {}

  onStart(): void {
    const ids = (this.context.load("open") as string[] | undefined) ?? [];
    for (const id of ids) this.open.set(id, { waitingFor: new Set(this.context.peers) });
    this.onTimer();
  }

  onCommand({ id }: { readonly id: string }): void {
    this.open.set(id, { waitingFor: new Set(this.context.peers) });
    this.saveOpenIds();
    if (this.open.size === 1) this.onTimer();
  }

  onMessage(participant: string, { votes, finished }: Report): void {
    for (const [id, isYes] of votes) this.countVote(participant, id, isYes);
    for (const id of finished) this.countFinished(participant, id);
  }

  onTimer(): void {
    if (this.open.size === 0) return;
    for (const participant of this.context.peers) this.sendAgenda(participant);
    this.context.setTimer("retry", RETRY_MS);
  }

  private sendAgenda(participant: string): void {
    const questions: string[] = [];
    const outcomes: [string, Outcome][] = [];
    for (const [id, { outcome, waitingFor }] of this.open) {
      if (!waitingFor.has(participant)) continue;
      if (outcome === undefined) questions.push(id);
      else outcomes.push([id, outcome]);
    }
    if (questions.length + outcomes.length === 0) return;
    this.context.send(participant, { questions, outcomes });
  }

  private countVote(participant: string, id: string, isYes: boolean): void {
    const transaction = this.open.get(id);
    if (transaction === undefined || transaction.outcome !== undefined) return;
    transaction.waitingFor.delete(participant);
    if (isYes && transaction.waitingFor.size > 0) return;
    transaction.outcome = isYes ? "commit" : "abort";
    transaction.waitingFor = new Set(this.context.peers);
    this.context.reply(id, transaction.outcome);
  }

  private countFinished(participant: string, id: string): void {
    const transaction = this.open.get(id);
    if (transaction?.outcome === undefined) return;
    transaction.waitingFor.delete(participant);
    if (transaction.waitingFor.size > 0) return;
    this.open.delete(id);
    this.saveOpenIds();
  }

  private saveOpenIds(): void {
    this.context.save("open", [...this.open.keys()]);
  }
}

export class Participant {
  constructor(
    private readonly context: Context,
    private readonly canCommit: (id: string) => boolean,
  ) {}

  onMessage(coordinator: string, { questions, outcomes }: Agenda): void {
    for (const [id, outcome] of outcomes) this.context.reply(id, outcome);
    const votes = questions.map((id) => [id, this.vote(id)]);
    this.context.send(coordinator, { votes, finished: outcomes.map(([id]) => id) });
  }

  private vote(id: string): boolean {
    const saved = this.context.load(`vote ${id}`) as boolean | undefined;
    if (saved !== undefined) return saved;
    const isYes = this.canCommit(id);
    this.context.save(`vote ${id}`, isYes);
    return isYes;
  }
}
