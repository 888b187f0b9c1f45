import type { PendingEvent } from "./pending_event.ts";

/** Number of delivered messages that the list may keep, however few are in flight. */
const GONE_MESSAGES_MIN = 32;

/**
 * The messages that have been sent, and neither delivered nor lost. They are sorted by link only
 * once a scheduler asks for a link, which most random runs never do.
 */
export class MessagesInFlight {
  count = 0;
  readonly #nodeCount: number;
  /** Until `#byLink` exists: the messages in flight, among some that are gone. */
  #unsorted: PendingEvent[] = [];
  #byLink: readonly Map<number, PendingEvent>[] | undefined;

  constructor(nodeCount: number) {
    this.#nodeCount = nodeCount;
  }

  add(message: PendingEvent): void {
    this.count++;
    if (this.#byLink !== undefined) return this.#sortIn(message);
    if (this.#unsorted.length > 2 * this.count + GONE_MESSAGES_MIN) {
      this.#unsorted = this.#unsorted.filter(isInFlight);
    }
    this.#unsorted.push(message);
  }

  remove(message: PendingEvent): void {
    message.isGone = true;
    this.count--;
    this.#byLink?.[message.from * this.#nodeCount + message.node].delete(message.ordinal);
  }

  /** Returns the messages on a one-way link, by ordinal, oldest first. */
  listOn(from: number, to: number): ReadonlyMap<number, PendingEvent> {
    if (this.#byLink === undefined) {
      this.#byLink = Array.from({ length: this.#nodeCount ** 2 }, () => new Map());
      for (const message of this.#unsorted.splice(0).filter(isInFlight)) this.#sortIn(message);
    }
    return this.#byLink[from * this.#nodeCount + to];
  }

  list(): PendingEvent[] {
    return this.#byLink?.flatMap((link) => [...link.values()]) ?? this.#unsorted.filter(isInFlight);
  }

  #sortIn(message: PendingEvent): void {
    this.#byLink![message.from * this.#nodeCount + message.node].set(message.ordinal, message);
  }
}

function isInFlight(message: PendingEvent): boolean {
  return !message.isGone;
}
