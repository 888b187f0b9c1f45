import { DebouncedPoller } from "./debounced_poller.ts";

/** Polling interval. Polling is necessary since other processes change the same data. */
const POLL_MS = 1_000;
/** Changes within this time are sent together. */
const DEBOUNCE_MS = 100;

interface Subscriber {
  readonly onChange: (text: string) => void;
  readonly onEnd: () => void;
  lastSent?: string;
}

export interface ChangeFeedOptions {
  /** Returns a text that changes whenever the object with this id changes. */
  readonly read: (id: string) => Promise<string>;
  readonly log: (line: Record<string, unknown>) => void;
  /** Polling interval. Default: `POLL_MS`. Tests use a shorter one. */
  readonly pollMs?: number;
}

/**
 * Notifies subscribers when an object, such as a cohort or a regrade, changes. However many
 * subscribers there are, it runs one small query per object: once a second, and at once after
 * `reportChange` is called.
 */
export class ChangeFeed {
  readonly #read: ChangeFeedOptions["read"];
  readonly #subscribers = new Map<string, Set<Subscriber>>();
  readonly #poller: DebouncedPoller;

  constructor({ read, log, pollMs = POLL_MS }: ChangeFeedOptions) {
    this.#read = read;
    this.#poller = new DebouncedPoller({
      poll: () => this.#notify(),
      hasSubscribers: () => this.#subscribers.size > 0,
      onError: (error) => log({ level: "error", event: "watch-failed", error: String(error) }),
      pollMs,
      debounceMs: DEBOUNCE_MS,
    });
  }

  /**
   * Calls `onChange` with the object's current state, and after every later change. Calls `onEnd`
   * if the feed closes before the subscriber leaves.
   *
   * @returns a function that ends the subscription.
   */
  follow(id: string, onChange: (text: string) => void, onEnd: () => void): () => void {
    const subscriber: Subscriber = { onChange, onEnd };
    if (this.#poller.isClosed) {
      onEnd();
      return () => {};
    }
    const subscribers = this.#subscribers.get(id) ?? new Set();
    this.#subscribers.set(id, subscribers.add(subscriber));
    this.#poller.start();
    return () => {
      subscribers.delete(subscriber);
      if (subscribers.size === 0 && this.#subscribers.get(id) === subscribers) {
        this.#subscribers.delete(id);
      }
      if (this.#subscribers.size === 0) this.#poller.pause();
    };
  }

  /** Looks for changes soon, instead of at the next poll. Call this after changing an object. */
  reportChange(): void {
    this.#poller.reportChange();
  }

  /** Ends all subscriptions. */
  close(): void {
    this.#poller.close();
    const subscribers = [...this.#subscribers.values()].flatMap((subscribers) => [...subscribers]);
    this.#subscribers.clear();
    for (const { onEnd } of subscribers) onEnd();
  }

  async #notify(): Promise<void> {
    for (const [id, subscribers] of [...this.#subscribers]) {
      const text = await this.#read(id);
      for (const subscriber of [...subscribers]) {
        if (subscriber.lastSent === text) continue;
        subscriber.lastSent = text;
        subscriber.onChange(text);
      }
    }
  }
}
