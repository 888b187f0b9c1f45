// hidden: truthlab-hidden-7f3a
// There is no search: a table lists the values that each subset of commands can leave.
import type { Event } from "@/exercises/judge-register/api.ts";

interface Command {
  readonly bit: number;
  /** The commands that were answered before this one was called. */
  readonly after: number;
  readonly isWrite: boolean;
  /** Undefined for a read without an answer. */
  value: string | undefined;
}

export class Monitor {
  private readonly commands = new Map<string, Command>();
  private answered = 0;

  observe(event: Event): string | undefined {
    if (event.kind === "call") {
      const bit = 1 << this.commands.size;
      const value = event.op === "write" ? event.value : undefined;
      const isWrite = event.op === "write";
      this.commands.set(event.id, { bit, after: this.answered, isWrite, value });
      return undefined;
    }
    const command = this.commands.get(event.id);
    if (command === undefined) return undefined;
    command.value = event.value;
    this.answered |= command.bit;
    return this.isExplained() ? undefined : `Nothing explains "${event.value}" for ${event.id}`;
  }

  private isExplained(): boolean {
    const table = new Map([[0, new Set(["nobody"])]]);
    for (let done = 0; done < 1 << this.commands.size; done += 1) {
      const values = table.get(done);
      if (values === undefined) continue;
      if ((done & this.answered) === this.answered) return true;
      for (const { bit, after, isWrite, value } of this.commands.values()) {
        if (value === undefined) continue;
        if ((done & bit) !== 0 || (done & after) !== after) continue;
        if (!isWrite && !values.has(value)) continue;
        table.set(done | bit, (table.get(done | bit) ?? new Set<string>()).add(value));
      }
    }
    return false;
  }
}
