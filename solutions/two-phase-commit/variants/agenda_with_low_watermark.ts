// hidden: truthlab-hidden-7f3a
// The coordinator sends its whole agenda, with a watermark below which votes are forgotten.
import type { Context, Outcome } from "@/exercises/two-phase-commit/api.ts";

interface Item {
  readonly serial: number;
  readonly id: string;
  outcome?: Outcome;
}

/** All unfinished transactions. Those below `watermark` are finished on every node. */
interface Agenda {
  readonly watermark: number;
  readonly items: readonly Item[];
}

type Answer = "yes" | "no" | "done";
type Answers = ReadonlyMap<number, Answer>;

interface Log {
  nextSerial: number;
  readonly items: Map<number, Item>;
}

interface Promises {
  watermark: number;
  readonly votes: Map<number, boolean>;
}

const PUBLISH_MS = 150;

export class Coordinator {
  private log: Log = { nextSerial: 1, items: new Map() };
  /** The participants that have completed the current phase, by serial number. */
  private readonly heard = new Map<number, Set<string>>();

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.log = (this.context.load("log") as Log | undefined) ?? this.log;
    for (const item of this.log.items.values()) this.decide(item, item.outcome ?? "abort");
    this.publish();
  }

  onCommand({ id }: { readonly id: string }): void {
    const serial = this.log.nextSerial++;
    this.log.items.set(serial, { serial, id });
    this.context.save("log", this.log);
    if (this.log.items.size === 1) this.publish();
  }

  onMessage(from: string, answers: Answers): void {
    for (const [serial, answer] of answers) {
      const item = this.log.items.get(serial);
      if (item === undefined) continue;
      if (item.outcome === undefined) {
        if (answer === "no") this.decide(item, "abort");
        else if (this.isLastToAnswer(serial, from)) this.decide(item, "commit");
      } else if (answer === "done" && this.isLastToAnswer(serial, from)) {
        this.heard.delete(serial);
        this.log.items.delete(serial);
        this.context.save("log", this.log);
      }
    }
  }

  onTimer(): void {
    this.publish();
  }

  private isLastToAnswer(serial: number, from: string): boolean {
    const heard = this.heard.get(serial) ?? new Set<string>();
    this.heard.set(serial, heard.add(from));
    return heard.size === this.context.peers.length;
  }

  private decide(item: Item, outcome: Outcome): void {
    item.outcome = outcome;
    this.heard.delete(item.serial);
    this.context.save("log", this.log);
    this.context.reply(item.id, outcome);
  }

  private publish(): void {
    const [watermark] = [...this.log.items.keys()].sort((a, b) => a - b);
    if (watermark === undefined) return;
    const agenda: Agenda = { watermark, items: [...this.log.items.values()] };
    for (const peer of this.context.peers) this.context.send(peer, agenda);
    this.context.setTimer("publish", PUBLISH_MS);
  }
}

export class Participant {
  private promises: Promises = { watermark: 0, votes: new Map() };

  constructor(
    private readonly context: Context,
    private readonly canCommit: (id: string) => boolean,
  ) {}

  onStart(): void {
    this.promises = (this.context.load("promises") as Promises | undefined) ?? this.promises;
  }

  onMessage(coordinator: string, { watermark, items }: Agenda): void {
    if (watermark > this.promises.watermark) this.forgetBelow(watermark);
    const answers = new Map<number, Answer>();
    for (const item of items) {
      if (item.serial >= this.promises.watermark) answers.set(item.serial, this.answer(item));
    }
    this.context.send(coordinator, answers);
  }

  private answer({ serial, id, outcome }: Item): Answer {
    if (outcome !== undefined) {
      this.context.reply(id, outcome);
      return "done";
    }
    if (!this.promises.votes.has(serial)) {
      this.promises.votes.set(serial, this.canCommit(id));
      this.context.save("promises", this.promises);
    }
    return this.promises.votes.get(serial) ? "yes" : "no";
  }

  private forgetBelow(watermark: number): void {
    this.promises.watermark = watermark;
    for (const serial of this.promises.votes.keys()) {
      if (serial < watermark) this.promises.votes.delete(serial);
    }
    this.context.save("promises", this.promises);
  }
}
