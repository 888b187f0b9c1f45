// hidden: truthlab-hidden-7f3a
// One ballot visits the participants in turn, and a restart aborts whatever is undecided.
import type { Context, Outcome } from "@/exercises/two-phase-commit/api.ts";

type Message =
  /** `route` lists the participants that come after the receiver. */
  | { readonly type: "ballot"; readonly id: string; readonly route: readonly string[] }
  | { readonly type: "verdict" | "outcome"; readonly id: string; readonly outcome: Outcome }
  | { readonly type: "ack"; readonly id: string };

type Phase = Outcome | "voting";

const COORDINATOR = "n1";
const RETRY_MS = 500;

/** Sends the ballot to the next participant. At the end of the route, everyone has said yes. */
function passBallot(context: Context, id: string, [next, ...route]: readonly string[]): void {
  if (next === undefined) context.send(COORDINATOR, { type: "verdict", id, outcome: "commit" });
  else context.send(next, { type: "ballot", id, route });
}

export class Coordinator {
  private phases = new Map<string, Phase>();
  private readonly acks = new Map<string, Set<string>>();

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.phases = (this.context.load("phases") as Map<string, Phase> | undefined) ?? new Map();
    for (const [id, phase] of [...this.phases]) {
      this.decide(id, phase === "voting" ? "abort" : phase);
    }
  }

  onCommand({ id }: { id: string }): void {
    this.phases.set(id, "voting");
    this.context.save("phases", this.phases);
    this.drive(id);
  }

  onMessage(from: string, message: Message): void {
    const { id } = message;
    if (message.type === "verdict" && this.phases.get(id) === "voting") {
      this.decide(id, message.outcome);
    } else if (message.type === "ack") {
      const acks = this.acks.get(id)?.add(from);
      if (acks?.size === this.context.peers.length) this.forget(id);
    }
  }

  onTimer(id: string): void {
    this.drive(id);
  }

  private decide(id: string, outcome: Outcome): void {
    this.phases.set(id, outcome);
    this.context.save("phases", this.phases);
    this.context.reply(id, outcome);
    this.acks.set(id, new Set());
    this.drive(id);
  }

  private drive(id: string): void {
    const phase = this.phases.get(id);
    if (phase === undefined) return;
    if (phase === "voting") {
      passBallot(this.context, id, this.context.peers);
    } else {
      const missing = this.context.peers.filter((peer) => !this.acks.get(id)?.has(peer));
      for (const peer of missing) this.context.send(peer, { type: "outcome", id, outcome: phase });
    }
    this.context.setTimer(id, RETRY_MS);
  }

  private forget(id: string): void {
    this.phases.delete(id);
    this.acks.delete(id);
    this.context.save("phases", this.phases);
    this.context.clearTimer(id);
  }
}

export class Participant {
  constructor(
    private readonly context: Context,
    private readonly canCommit: (id: string) => boolean,
  ) {}

  onMessage(_from: string, message: Message): void {
    const { id } = message;
    if (message.type === "outcome") {
      this.context.reply(id, message.outcome);
      this.context.save(`vote/${id}`, message.outcome === "commit");
      this.context.send(COORDINATOR, { type: "ack", id });
    } else if (message.type === "ballot") {
      if (this.vote(id)) passBallot(this.context, id, message.route);
      else this.context.send(COORDINATOR, { type: "verdict", id, outcome: "abort" });
    }
  }

  private vote(id: string): boolean {
    const saved = this.context.load(`vote/${id}`) as boolean | undefined;
    if (saved !== undefined) return saved;
    const vote = this.canCommit(id);
    this.context.save(`vote/${id}`, vote);
    return vote;
  }
}
