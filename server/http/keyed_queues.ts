import PQueue from "p-queue";

/** One queue for each key, such as a person or an address. Only those with work take memory. */
export class KeyedQueues {
  readonly #lanes = new Map<string, { readonly queue: PQueue; taskCount: number }>();

  /** @param concurrency number of tasks of one key that run at the same time. */
  constructor(private readonly concurrency: number) {}

  /** Counts a key's tasks that run or wait. */
  count(key: string): number {
    return this.#lanes.get(key)?.taskCount ?? 0;
  }

  /** Runs a task in its key's queue. See `runInQueue`. */
  run<Result>(key: string, task: () => Promise<Result>, signal?: AbortSignal): Promise<Result> {
    const { concurrency } = this;
    const lane = this.#lanes.get(key) ?? { queue: new PQueue({ concurrency }), taskCount: 0 };
    this.#lanes.set(key, lane);
    lane.taskCount++;
    return runInQueue(lane.queue, task, { signal }).finally(() => {
      if (--lane.taskCount === 0) this.#lanes.delete(key);
    });
  }
}

/**
 * Runs a task when its turn comes, unless `signal` aborts before that. A task that has started keeps
 * its slot until it ends. With p-queue's own signal, it would lose it.
 */
export async function runInQueue<Result>(
  queue: PQueue,
  task: () => Promise<Result>,
  { signal, priority = 0 }: { readonly signal?: AbortSignal; readonly priority?: number },
): Promise<Result> {
  signal?.throwIfAborted();
  const waiting = new AbortController();
  const drop = (): void => waiting.abort(signal!.reason);
  signal?.addEventListener("abort", drop);
  return await queue.add(() => {
    signal?.removeEventListener("abort", drop);
    return task();
  }, { priority, signal: waiting.signal });
}
