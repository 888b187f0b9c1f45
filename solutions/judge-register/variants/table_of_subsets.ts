// hidden: truthlab-hidden-7f3a
// It tries no orders: a table says which values each subset of the commands can leave.
import type { Event } from "@/exercises/judge-register/api.ts";

interface Command {
  readonly bit: number;
  /** The commands that were answered before this one was called. */
  readonly after: number;
  readonly isWrite: boolean;
  /** The value written or read. A read has none until it is answered. */
  value: string | undefined;
}

export class Monitor {
  private readonly commands = new Map<string, Command>();
  private answered = 0;

  observe(event: Event): string | undefined {
    if (event.kind === "call") {
      this.commands.set(event.id, {
        bit: 1 << this.commands.size,
        after: this.answered,
        isWrite: event.op === "write",
        value: event.op === "write" ? event.value : undefined,
      });
      return undefined;
    }
    const command = this.commands.get(event.id);
    if (!command) return undefined;
    if (!command.isWrite) command.value = event.value;
    this.answered |= command.bit;
    return this.isExplained() ? undefined : `Nothing explains "${event.value}" for ${event.id}`;
  }

  private isExplained(): boolean {
    const valuesAfter = new Map<number, Set<string>>([[0, new Set(["nobody"])]]);
    for (let done = 0; done < 1 << this.commands.size; done += 1) {
      const values = valuesAfter.get(done);
      if (!values) continue;
      if ((this.answered & ~done) === 0) return true;
      for (const { bit, after, isWrite, value } of this.commands.values()) {
        if (value === undefined || (done & bit) !== 0 || (after & ~done) !== 0) continue;
        if (!isWrite && !values.has(value)) continue;
        valuesAfter.set(done | bit, (valuesAfter.get(done | bit) ?? new Set<string>()).add(value));
      }
    }
    return false;
  }
}
