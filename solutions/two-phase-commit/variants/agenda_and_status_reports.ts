// hidden: truthlab-hidden-7f3a
// Each participant gets one agenda of all its open transactions and answers with one report.
import type { Context, Outcome } from "@/exercises/two-phase-commit/api.ts";

type Stage = Outcome | "voting";
type Status = "yes" | "no" | "done";

type Agenda = readonly (readonly [id: string, stage: Stage])[];
type Report = readonly (readonly [id: string, status: Status])[];

interface Progress {
  readonly agreed: Set<string>;
  readonly done: Set<string>;
}

const ROUND_MS = 150;

export class Coordinator {
  private stages = new Map<string, Stage>();
  private readonly progress = new Map<string, Progress>();

  constructor(private readonly context: Context) {}

  /** Aborts every undecided transaction, and announces all outcomes again. */
  onStart(): void {
    this.stages = (this.context.load("stages") as Map<string, Stage> | undefined) ?? this.stages;
    for (const [id, stage] of this.stages) this.decide(id, stage === "voting" ? "abort" : stage);
    this.sendAgendas();
  }

  onCommand({ id }: { readonly id: string }): void {
    if (this.stages.has(id)) return;
    this.stages.set(id, "voting");
    this.context.save("stages", this.stages);
    this.sendAgendas();
  }

  onMessage(from: string, report: Report): void {
    let hasDecided = false;
    for (const [id, status] of report) {
      const { agreed, done } = this.progressOf(id);
      if (status === "done") done.add(from);
      if (this.stages.get(id) !== "voting") continue;
      if (status === "yes") agreed.add(from);
      if (status === "no" || agreed.size === this.context.peers.length) {
        this.decide(id, status === "no" ? "abort" : "commit");
        hasDecided = true;
      }
    }
    if (hasDecided) this.sendAgendas();
  }

  onTimer(): void {
    this.sendAgendas();
  }

  private decide(id: string, outcome: Outcome): void {
    if (this.stages.get(id) !== outcome) {
      this.stages.set(id, outcome);
      this.context.save("stages", this.stages);
    }
    this.context.reply(id, outcome);
  }

  private sendAgendas(): void {
    let isBusy = false;
    for (const peer of this.context.peers) {
      const agenda = [...this.stages].filter(([id]) => !this.progressOf(id).done.has(peer));
      if (agenda.length === 0) continue;
      this.context.send(peer, agenda);
      isBusy = true;
    }
    if (isBusy) this.context.setTimer("round", ROUND_MS);
  }

  private progressOf(id: string): Progress {
    const progress: Progress = this.progress.get(id) ?? { agreed: new Set(), done: new Set() };
    this.progress.set(id, progress);
    return progress;
  }
}

export class Participant {
  constructor(
    private readonly context: Context,
    private readonly canCommit: (id: string) => boolean,
  ) {}

  onMessage(coordinator: string, agenda: Agenda): void {
    this.context.send(coordinator, agenda.map(([id, stage]) => [id, this.advance(id, stage)]));
  }

  private advance(id: string, stage: Stage): Status {
    const key = `status ${id}`;
    const saved = this.context.load(key) as Status | undefined;
    if (saved === "done") return saved;
    if (stage !== "voting") {
      this.context.reply(id, stage);
      this.context.save(key, "done");
      return "done";
    }
    if (saved !== undefined) return saved;
    const vote = this.canCommit(id) ? "yes" : "no";
    this.context.save(key, vote);
    return vote;
  }
}
