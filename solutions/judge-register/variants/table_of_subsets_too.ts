// hidden: truthlab-hidden-7f3a
// It fills a table with the values that the register can hold after each subset of commands.
import type { Event } from "@/exercises/judge-register/api.ts";

interface Command {
  readonly isWrite: boolean;
  readonly calledAt: number;
  answeredAt: number;
  value: string;
}

/** Returns a mask with one bit for each command that passes the test. */
function maskOf(commands: readonly Command[], test: (command: Command) => boolean): number {
  return commands.reduce((mask, command, index) => mask | (Number(test(command)) << index), 0);
}

function isLinearizable(commands: readonly Command[]): boolean {
  const required = maskOf(commands, ({ answeredAt }) => answeredAt < Infinity);
  const earlier = commands.map(
    ({ calledAt }) => maskOf(commands, ({ answeredAt }) => answeredAt < calledAt),
  );
  const valuesAfter = new Map<number, Set<string>>([[0, new Set(["nobody"])]]);
  for (let done = 0; done < 1 << commands.length; done++) {
    const values = valuesAfter.get(done);
    if (values === undefined) continue;
    if ((done & required) === required) return true;
    commands.forEach(({ isWrite, value }, index) => {
      const next = done | (1 << index);
      if (next === done || (earlier[index] & ~done) !== 0) return;
      if (!isWrite && !values.has(value)) return;
      valuesAfter.set(next, (valuesAfter.get(next) ?? new Set<string>()).add(value));
    });
  }
  return false;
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
