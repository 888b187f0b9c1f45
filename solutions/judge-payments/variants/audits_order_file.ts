// hidden: truthlab-hidden-7f3a
// It files every event under its order, and audits the whole file after each event.
import type { Event } from "@/exercises/judge-payments/api.ts";

function audit(file: readonly Event[]): string | undefined {
  let charges = 0;
  for (const event of file) {
    if (event.kind === "charge") charges += 1;
    if (charges > 1) return "is charged twice";
    if (event.kind === "confirm" && charges === 0) return "is confirmed before it is charged";
  }
  return undefined;
}

export class Monitor {
  private readonly files = new Map<string, readonly Event[]>();

  observe(event: Event): string | undefined {
    const order = `${event.number} of ${event.shop}`;
    const file = [...(this.files.get(order) ?? []), { ...event }];
    this.files.set(order, file);
    const finding = audit(file);
    return finding === undefined ? undefined : `Order ${order} ${finding}`;
  }
}
