// hidden: truthlab-hidden-7f3a
// The search branches only on writes, and takes each read as soon as it fits.
import type { Event } from "@/exercises/judge-register/api.ts";

interface Command {
  readonly id: string;
  readonly isWrite: boolean;
  readonly calledAt: number;
  answeredAt: number;
  value: string;
}

function isAnswered(command: Command): boolean {
  return command.answeredAt !== Infinity;
}

function canExplain(left: readonly Command[], value: string, tried: Set<string>): boolean {
  if (!left.some(isAnswered)) return true;
  const key = JSON.stringify([value, left.map(({ id }) => id)]);
  if (tried.has(key)) return false;
  tried.add(key);

  const deadline = Math.min(...left.map(({ answeredAt }) => answeredAt));
  const ready = left.filter(({ calledAt }) => calledAt < deadline);
  const take = (next: Command): boolean =>
    canExplain(left.filter((command) => command !== next), next.value, tried);
  // A read changes nothing, so taking it now can never hurt.
  const read = ready.find((command) => !command.isWrite && command.value === value);
  if (read !== undefined) return take(read);
  return ready.filter((command) => command.isWrite).some(take);
}

export class Monitor {
  private readonly commands: Command[] = [];
  private step = 0;

  observe(event: Event): string | undefined {
    this.step += 1;
    if (event.kind === "call") {
      this.commands.push({
        id: event.id,
        isWrite: event.op === "write",
        calledAt: this.step,
        answeredAt: Infinity,
        value: event.op === "write" ? event.value : "",
      });
      return undefined;
    }
    const answered = this.commands.find(({ id }) => id === event.id);
    if (answered === undefined) return undefined;
    answered.answeredAt = this.step;
    answered.value = event.value;
    const relevant = this.commands.filter((command) => command.isWrite || isAnswered(command));
    if (canExplain(relevant, "nobody", new Set())) return undefined;
    return `No order of the commands explains the answer "${event.value}" to ${event.id}`;
  }
}
