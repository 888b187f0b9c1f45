// hidden: truthlab-hidden-7f3a
// It tries no orders: each read picks a write, and no two such groups may precede each other.
import type { Event } from "@/exercises/judge-register/api.ts";

interface Command {
  readonly isWrite: boolean;
  readonly calledAt: number;
  answeredAt: number;
  value: string;
}

/** A write and the reads that saw it. No other write can take effect between them. */
interface Group {
  readonly write: Command;
  readonly firstAnswer: number;
  readonly lastCall: number;
}

const INITIAL: Command = { isWrite: true, calledAt: -1, answeredAt: 0, value: "nobody" };

function clash(one: Group, other: Group): boolean {
  return one.firstAnswer < other.lastCall && other.firstAnswer < one.lastCall;
}

function canAssign(reads: readonly Command[], groups: readonly Group[]): boolean {
  if (reads.length === 0) return true;
  const [read, ...rest] = reads;
  const sources = groups.filter(
    ({ write }) => write.value === read.value && write.calledAt < read.answeredAt,
  );
  return sources.some((source) => {
    const grown: Group = {
      write: source.write,
      firstAnswer: Math.min(source.firstAnswer, read.answeredAt),
      lastCall: Math.max(source.lastCall, read.calledAt),
    };
    const others = groups.filter((group) => group !== source);
    return !others.some((other) => clash(grown, other)) && canAssign(rest, [...others, grown]);
  });
}

function isLinearizable(commands: readonly Command[]): boolean {
  const groups = [INITIAL, ...commands.filter(({ isWrite }) => isWrite)].map(
    (write) => ({ write, firstAnswer: write.answeredAt, lastCall: write.calledAt }),
  );
  return canAssign(commands.filter(({ isWrite }) => !isWrite), groups);
}

export class Monitor {
  private readonly commands = new Map<string, Command>();
  private time = 0;

  observe(event: Event): string | undefined {
    this.time += 1;
    if (event.kind === "call") {
      this.commands.set(event.id, {
        isWrite: event.op === "write",
        calledAt: this.time,
        answeredAt: Infinity,
        value: event.op === "write" ? event.value : "",
      });
      return undefined;
    }
    const command = this.commands.get(event.id);
    if (command === undefined) return undefined;
    command.answeredAt = this.time;
    if (!command.isWrite) command.value = event.value;
    const relevant = [...this.commands.values()].filter(
      ({ isWrite, answeredAt }) => isWrite || answeredAt < Infinity,
    );
    if (isLinearizable(relevant)) return undefined;
    return `Nothing explains the answer "${event.value}" to ${event.id}`;
  }
}
