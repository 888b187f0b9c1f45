import type { LanguageName } from "@/languages/languages.ts";
import { RunClient, type StoppedOutcome } from "./run_client.ts";
import { startWorker } from "./start_worker.ts";

/**
 * The replays of one viewer. Each waits until all earlier replays have ended, including those of
 * other viewers. The returned promises never reject.
 */
export interface ViewerReplays extends Pick<RunClient, "play" | "debug" | "demo"> {
  /** Stops the viewer's current replay, and cancels its waiting ones. */
  close(): void;
}

type ReplayClient = Pick<RunClient, "play" | "debug" | "demo" | "stop" | "warm">;

/**
 * Runs the replays of all viewers one after another, since the client stops a replay when a new one
 * starts.
 */
export class ReplayQueue {
  readonly #client: ReplayClient;
  #lastReplay: Promise<unknown> = Promise.resolve();

  constructor(client: ReplayClient) {
    this.#client = client;
  }

  /** Starts the worker in advance, so that the first replay does not have to wait. */
  warm(): void {
    this.#client.warm();
  }

  open(): ViewerReplays {
    let isClosed = false;
    let isRunning = false;
    const enqueue = <Outcome>(start: () => Promise<Outcome>): Promise<Outcome | StoppedOutcome> => {
      const replay = this.#lastReplay.then(async () => {
        if (isClosed) return { kind: "stopped" } as const;
        isRunning = true;
        const outcome = await start();
        isRunning = false;
        return outcome;
      });
      this.#lastReplay = replay;
      return replay;
    };
    return {
      play: (source, request) => enqueue(() => this.#client.play(source, request)),
      debug: (source, request) => enqueue(() => this.#client.debug(source, request)),
      demo: (source, name) => enqueue(() => this.#client.demo(source, name)),
      close: () => {
        isClosed = true;
        if (isRunning) this.#client.stop();
      },
    };
  }
}

const queues = new Map<string, ReplayQueue>();

/**
 * Returns the page's queue for an exercise and a language. The queue keeps its worker: a new one for each run that
 * the reader opens would need time to load.
 */
export function getReplayQueue(slug: string, language: LanguageName): ReplayQueue {
  const key = `${slug} ${language}`;
  const existingQueue = queues.get(key);
  if (existingQueue !== undefined) return existingQueue;
  const client = new RunClient(() => startWorker(slug, language));
  const queue = new ReplayQueue(client);
  queues.set(key, queue);
  return queue;
}
