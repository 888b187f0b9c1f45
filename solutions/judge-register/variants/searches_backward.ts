// hidden: truthlab-hidden-7f3a
// The search builds the order from its end, and tracks which value the next write must supply.
import type { Event } from "@/exercises/judge-register/api.ts";

interface Command {
  readonly id: string;
  readonly isWrite: boolean;
  readonly calledAt: number;
  answeredAt: number;
  value?: string;
}

/** Returns whether the commands have an order that ends with `wanted`, or with any value. */
function canOrder(
  commands: readonly Command[],
  wanted: string | undefined,
  deadEnds: Set<string>,
): boolean {
  const isDone = commands.every(({ answeredAt }) => answeredAt === Infinity);
  if (isDone && (wanted === undefined || wanted === "nobody")) return true;
  const key = JSON.stringify([commands.map(({ id }) => id), wanted]);
  if (deadEnds.has(key)) return false;
  for (const last of commands) {
    if (wanted !== undefined && last.value !== wanted) continue;
    // An unanswered write that was called after this answer must be left out.
    const earlier = commands.filter((other) => other !== last && other.calledAt < last.answeredAt);
    const later = commands.filter((other) => other.calledAt > last.answeredAt);
    if (later.some(({ answeredAt }) => answeredAt !== Infinity)) continue;
    if (canOrder(earlier, last.isWrite ? undefined : last.value, deadEnds)) return true;
  }
  deadEnds.add(key);
  return false;
}

export class Monitor {
  private time = 0;
  private readonly commands: Command[] = [];

  observe(event: Event): string | undefined {
    this.time += 1;
    if (event.kind === "call") {
      const call = { id: event.id, calledAt: this.time, answeredAt: Infinity };
      if (event.op === "read") this.commands.push({ ...call, isWrite: false });
      else this.commands.push({ ...call, isWrite: true, value: event.value });
      return undefined;
    }
    const command = this.commands.find(({ id }) => id === event.id);
    if (!command || command.answeredAt !== Infinity) return undefined;
    command.answeredAt = this.time;
    command.value ??= event.value;
    const relevant = this.commands.filter(({ value }) => value !== undefined);
    if (canOrder(relevant, undefined, new Set())) return undefined;
    return `No order of the commands explains the answer "${event.value}" to ${event.id}`;
  }
}
