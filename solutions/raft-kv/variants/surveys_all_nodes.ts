// hidden: truthlab-hidden-7f3a
// Any node answers a read, once it has a leader's value and a majority with no later term.
import type { Context, Get, NodeId } from "@/exercises/raft-kv/api.ts";

type Write =
  | { id: string; op: "put"; key: string; value: number }
  | { id: string; op: "add"; key: string; amount: number };

/** What a node knew at some time after the read began. Only a leader gives a value. */
interface Report {
  kind: "report";
  id: string;
  term: number;
  value: number | null;
}

type Message = Report | { kind: "question"; read: Get };

const RETRY_MS = 150;
const TRIES = 20;

interface Survey {
  read: Get;
  reports: Map<NodeId, Report>;
  triesLeft: number;
}

export class Store {
  private readonly values = new Map<string, number>();
  private readonly done = new Set<string>();
  private readonly asked = new Set<string>();
  private readonly surveys = new Map<string, Survey>();
  private appliedTerm = -1;

  constructor(private readonly context: Context) {}

  onCommand(command: Get | Write): void {
    if (command.op === "get") {
      const reports = this.surveys.get(command.id)?.reports ?? new Map<NodeId, Report>();
      const survey = { read: command, reports, triesLeft: TRIES };
      this.surveys.set(command.id, survey);
      this.ask(survey);
    } else if (this.context.isLeader()) {
      if (this.done.has(command.id)) return this.context.reply(command.id);
      this.asked.add(command.id);
      this.context.append(command);
    }
  }

  onApply(write: Write | null, term: number): void {
    this.appliedTerm = term;
    if (write === null) return;
    if (!this.done.has(write.id)) {
      const before = this.values.get(write.key) ?? 0;
      this.values.set(write.key, write.op === "put" ? write.value : before + write.amount);
      this.done.add(write.id);
    }
    if (this.asked.delete(write.id) && this.context.isLeader()) this.context.reply(write.id);
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.kind === "question") this.context.send(from, this.reportOn(message.read));
    else this.collect(from, message);
  }

  onTimer(name: string): void {
    const survey = this.surveys.get(name.slice("read:".length));
    if (survey === undefined) return;
    if (--survey.triesLeft > 0) this.ask(survey);
    else this.surveys.delete(survey.read.id);
  }

  private ask({ read }: Survey): void {
    this.context.setTimer(`read:${read.id}`, RETRY_MS);
    for (const peer of this.context.peers) this.context.send(peer, { kind: "question", read });
    this.collect(this.context.id, this.reportOn(read));
  }

  private reportOn({ id, key }: Get): Report {
    const term = this.context.term();
    const isReady = this.context.isLeader() && this.appliedTerm === term;
    return { kind: "report", id, term, value: isReady ? this.values.get(key) ?? 0 : null };
  }

  private collect(from: NodeId, report: Report): void {
    const survey = this.surveys.get(report.id);
    if (survey === undefined) return;
    survey.reports.set(from, report);
    const reports = [...survey.reports.values()];
    for (const { term, value } of reports) {
      if (value === null) continue;
      const witnesses = reports.filter((other) => other.term <= term).length;
      if (witnesses * 2 <= this.context.peers.length + 1) continue;
      this.surveys.delete(report.id);
      return this.context.reply(report.id, value);
    }
  }
}
