// hidden: truthlab-hidden-7f3a
// Each order has a story of letters, and two regular expressions find the bad stories.
import type { Event } from "@/exercises/judge-payments/api.ts";

const LETTERS = { order: "o", request: "r", charge: "$", confirm: "!" } as const;
const CHARGED_TWICE = /\$.*\$/;
const CONFIRMED_UNPAID = /^[^$]*!/;

export class Monitor {
  private readonly stories = new Map<string, string>();

  observe(event: Event): string | undefined {
    const order = `order ${event.number} of ${event.shop}`;
    const story = (this.stories.get(order) ?? "") + LETTERS[event.kind];
    this.stories.set(order, story);
    if (CHARGED_TWICE.test(story)) return `The bank charges ${order} twice`;
    if (CONFIRMED_UNPAID.test(story)) return `The confirmation of ${order} precedes its charge`;
    return undefined;
  }
}
