// hidden: truthlab-hidden-7f3a
// The coordinator sends each participant one list of all it owes, and gets one report back.
import type { Context, Outcome } from "@/exercises/two-phase-commit/api.ts";

/** A request for a vote or, if it has an outcome, for carrying it out. */
interface Task {
  readonly id: string;
  readonly outcome: Outcome | null;
}

interface Report {
  readonly id: string;
  readonly status: "yes" | "no" | "done";
}

interface Transaction {
  outcome: Outcome | null;
  /** Participants that have not answered in the current phase. */
  waitingFor: string[];
}

const GATHER_MS = 10;
const RETRY_MS = 250;

export class Coordinator {
  private open = new Map<string, Transaction>();
  private isFlushDue = false;

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.open = (this.context.load("open") as Map<string, Transaction> | undefined) ?? new Map();
    for (const [id, { outcome }] of this.open) {
      if (outcome !== null) this.context.reply(id, outcome);
    }
    this.sendAgendas();
  }

  onCommand({ id }: { id: string }): void {
    this.open.set(id, { outcome: null, waitingFor: [...this.context.peers] });
    this.context.save("open", this.open);
    this.flushSoon();
  }

  onMessage(from: string, reports: Report[]): void {
    const decided = new Map<string, Outcome>();
    for (const { id, status } of reports) {
      const transaction = this.open.get(id);
      if (transaction === undefined) continue;
      const isDecided = transaction.outcome !== null;
      if (isDecided !== (status === "done")) continue;
      transaction.waitingFor = transaction.waitingFor.filter((peer) => peer !== from);
      if (isDecided) {
        if (transaction.waitingFor.length === 0) this.open.delete(id);
      } else if (status === "no" || transaction.waitingFor.length === 0) {
        transaction.outcome = status === "no" ? "abort" : "commit";
        transaction.waitingFor = [...this.context.peers];
        decided.set(id, transaction.outcome);
      }
    }
    this.context.save("open", this.open);
    for (const [id, outcome] of decided) this.context.reply(id, outcome);
    if (decided.size > 0) this.flushSoon();
  }

  onTimer(): void {
    this.isFlushDue = false;
    this.sendAgendas();
  }

  private flushSoon(): void {
    if (!this.isFlushDue) this.context.setTimer("agenda", GATHER_MS);
    this.isFlushDue = true;
  }

  private sendAgendas(): void {
    for (const peer of this.context.peers) {
      const agenda: Task[] = [...this.open]
        .filter(([, { waitingFor }]) => waitingFor.includes(peer))
        .map(([id, { outcome }]) => ({ id, outcome }));
      if (agenda.length > 0) this.context.send(peer, agenda);
    }
    if (this.open.size > 0) this.context.setTimer("agenda", RETRY_MS);
  }
}

export class Participant {
  constructor(
    private readonly context: Context,
    private readonly canCommit: (id: string) => boolean,
  ) {}

  onMessage(coordinator: string, agenda: Task[]): void {
    const reports = agenda.map((task) => ({ id: task.id, status: this.perform(task) }));
    this.context.send(coordinator, reports);
  }

  private perform({ id, outcome }: Task): Report["status"] {
    const key = `status/${id}`;
    const known = this.context.load(key) as Report["status"] | undefined;
    if (outcome !== null) {
      if (known === "done") return known;
      this.context.reply(id, outcome);
      this.context.save(key, "done");
      return "done";
    }
    if (known !== undefined) return known;
    const vote = this.canCommit(id) ? "yes" : "no";
    this.context.save(key, vote);
    return vote;
  }
}
