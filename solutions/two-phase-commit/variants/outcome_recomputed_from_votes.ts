// hidden: truthlab-hidden-7f3a
// The coordinator never saves a decision: after a crash it derives it again from the votes.
import type { Context, Outcome } from "@/exercises/two-phase-commit/api.ts";

interface ToParticipant {
  readonly id: string;
  readonly outcome: Outcome | undefined;
}

interface ToCoordinator {
  readonly id: string;
  readonly answer: "yes" | "no" | "done";
}

/** The progress of a transaction. It is kept in memory only. */
interface Poll {
  outcome: Outcome | undefined;
  readonly awaited: Set<string>;
}

const RETRY_MS = 200;

export class Coordinator {
  private readonly polls = new Map<string, Poll>();

  constructor(private readonly context: Context) {}

  onStart(): void {
    for (const id of (this.context.load("open") as string[] | undefined) ?? []) this.begin(id);
  }

  onCommand({ id }: { readonly id: string }): void {
    this.context.save("open", [...this.polls.keys(), id]);
    this.begin(id);
  }

  onMessage(from: string, { id, answer }: ToCoordinator): void {
    const poll = this.polls.get(id);
    if (poll === undefined) return;
    if (poll.outcome === undefined) {
      if (answer === "yes") poll.awaited.delete(from);
      if (answer === "no") this.decide(id, "abort");
      else if (poll.awaited.size === 0) this.decide(id, "commit");
    } else if (answer === "done") {
      poll.awaited.delete(from);
      if (poll.awaited.size > 0) return;
      this.polls.delete(id);
      this.context.save("open", [...this.polls.keys()]);
    }
  }

  onTimer(id: string): void {
    const poll = this.polls.get(id);
    if (poll === undefined) return;
    for (const peer of poll.awaited) this.context.send(peer, { id, outcome: poll.outcome });
    this.context.setTimer(id, RETRY_MS);
  }

  private decide(id: string, outcome: Outcome): void {
    this.context.reply(id, outcome);
    this.begin(id, outcome);
  }

  /** Begins to collect votes or, if there is an outcome, to announce it. */
  private begin(id: string, outcome?: Outcome): void {
    this.polls.set(id, { outcome, awaited: new Set(this.context.peers) });
    this.onTimer(id);
  }
}

export class Participant {
  constructor(
    private readonly context: Context,
    private readonly canCommit: (id: string) => boolean,
  ) {}

  onMessage(coordinator: string, { id, outcome }: ToParticipant): void {
    if (outcome !== undefined) {
      this.context.reply(id, outcome);
      this.context.send(coordinator, { id, answer: "done" });
      return;
    }
    let vote = this.context.load(`vote:${id}`) as boolean | undefined;
    if (vote === undefined) {
      vote = this.canCommit(id);
      this.context.save(`vote:${id}`, vote);
    }
    this.context.send(coordinator, { id, answer: vote ? "yes" : "no" });
  }
}
