export interface PollerOptions {
  readonly poll: () => Promise<void>;
  /** Returns whether there are subscribers. */
  readonly hasSubscribers: () => boolean;
  readonly onError: (error: unknown) => void;
  /** Polling interval. Polls also find changes that other processes made. */
  readonly pollMs: number;
  /** Changes within this time are handled by one poll. */
  readonly debounceMs: number;
}

/**
 * Polls while there are subscribers, and soon after a known change. Polls never overlap, and
 * polling continues after an error.
 */
export class DebouncedPoller {
  readonly #options: PollerOptions;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #nextPollAtMs = Infinity;
  #isPolling = false;
  #isClosed = false;

  constructor(options: PollerOptions) {
    this.#options = options;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Polls immediately, for a new subscriber. */
  start(): void {
    this.#schedulePoll(0);
  }

  /** Call this when something may have changed, to poll soon. */
  reportChange(): void {
    if (this.#options.hasSubscribers()) this.#schedulePoll(this.#options.debounceMs);
  }

  /** Stops polling when the last subscriber has left. */
  pause(): void {
    clearTimeout(this.#timer);
    this.#nextPollAtMs = Infinity;
  }

  /** Stops polling for good. */
  close(): void {
    this.#isClosed = true;
    this.pause();
  }

  #schedulePoll(delayMs: number): void {
    const pollAtMs = performance.now() + delayMs;
    if (this.#isClosed || pollAtMs >= this.#nextPollAtMs) return;
    clearTimeout(this.#timer);
    this.#nextPollAtMs = pollAtMs;
    this.#timer = setTimeout(() => this.#poll(), delayMs);
  }

  async #poll(): Promise<void> {
    const { poll, hasSubscribers, onError, pollMs, debounceMs } = this.#options;
    this.pause();
    // A poll is running and may miss this change, so poll again.
    if (this.#isPolling) return this.#schedulePoll(debounceMs);
    this.#isPolling = true;
    try {
      await poll();
    } catch (error) {
      onError(error);
    } finally {
      this.#isPolling = false;
      if (hasSubscribers()) this.#schedulePoll(pollMs);
    }
  }
}
