import type { DebugRequest } from "@/debugger/protocol.ts";
import type { CheckResult } from "@/engine/types.ts";
import type { ReplayRequest } from "@/engine/counterexamples/replay_request.ts";
import type { ClusterRunOptions } from "@/lib/raft_lab/record_cluster.ts";
import type {
  ClusterRequest,
  ClusterRunOutcome,
  DebugOutcome,
  DebugRunRequest,
  DemoOutcome,
  DemoRequest,
  ReplayOutcome,
  ReplayRunRequest,
  RunAnswer,
  RunOutcome,
  RunRequest,
  ShortenOutcome,
  ShortenRequest,
  StopRequest,
  WorkerOutcome,
} from "./protocol.ts";

/** The part of `Worker` that the client uses, so that tests can replace it. */
export interface RunWorker {
  onmessage: ((event: MessageEvent<RunAnswer>) => void) | null;
  onerror: ((event: ErrorEvent) => void) | null;
  postMessage(request: WorkerRequest | StopRequest): void;
  terminate(): void;
}

export type WorkerRequest =
  | RunRequest
  | ReplayRunRequest
  | DebugRunRequest
  | DemoRequest
  | ClusterRequest
  | ShortenRequest;

export type StoppedOutcome = { readonly kind: "stopped" };
export type ClientRunOutcome = RunOutcome | StoppedOutcome;
export type ClientReplayOutcome = ReplayOutcome | StoppedOutcome;
export type ClientDebugOutcome = DebugOutcome | StoppedOutcome;
export type ClientDemoOutcome = DemoOutcome | StoppedOutcome;
export type ClientClusterRunOutcome = ClusterRunOutcome | StoppedOutcome;
export type ClientShortenOutcome = ShortenOutcome | StoppedOutcome;
type AnyOutcome = WorkerOutcome | StoppedOutcome;

/** Outcome of a request for which the worker has returned no result. */
type FailedOutcome = Exclude<RunOutcome, { kind: "done" }> | StoppedOutcome;

/**
 * Maximum time without a message from the worker, also while it loads. Fuel stops endless loops, so
 * this only ends work that fuel does not count, such as a regular expression. It is generous, so
 * that a slow or busy machine does not fail a right program.
 */
export const WORKER_SILENCE_MS_MAX = 300_000;

/** Maximum time for a stopped run to reach its next pause. After that, its worker is replaced. */
export const STOPPING_MS_MAX = 2_000;

export const SILENT_WORKER_OUTCOME = {
  kind: "ran out",
  reason: `The program did not respond for ${WORKER_SILENCE_MS_MAX / 60_000} minutes and was ` +
    "stopped. Look for a slow regular expression, or for work that grows with every call.",
} as const;
const LOAD_ERROR_OUTCOME: FailedOutcome = {
  kind: "our fault",
  isLoadError: true,
  reason: "The simulator could not be loaded. Check your connection and try again.",
};

/** Callbacks for the results of single checks, and for the progress, while a program runs. */
export interface RunListener {
  readonly onCheck?: (check: CheckResult) => void;
  readonly onProgress?: (isPassing: boolean) => void;
}

/** Omits the id from each kind of request. */
type WithoutId<Request> = Request extends unknown ? Omit<Request, "id"> : never;

interface PendingRequest {
  readonly request: WorkerRequest;
  readonly listener: RunListener;
  readonly resolve: (outcome: AnyOutcome) => void;
  hasPaused?: boolean;
}

/**
 * Sends programs to a worker and receives their results. Starts the worker before the first program
 * and reuses it. Replaces the worker if that is the only way to stop a run.
 */
export class RunClient {
  readonly #start: () => RunWorker;
  #worker: RunWorker | undefined;
  #isReady = false;
  #pendingRequest: PendingRequest | undefined;
  #timeout: ReturnType<typeof setTimeout> | undefined;
  #stopTimeout: ReturnType<typeof setTimeout> | undefined;
  #lastId = 0;

  constructor(start: () => RunWorker) {
    this.#start = start;
  }

  get isBusy(): boolean {
    return this.#pendingRequest !== undefined;
  }

  /** Starts a worker in advance, so that the first run does not have to wait. */
  warm(): void {
    if (this.#worker !== undefined) return;
    const worker = this.#start();
    worker.onmessage = ({ data }) => this.#receive(worker, data);
    worker.onerror = (event) => {
      event.preventDefault?.();
      if (worker === this.#worker) this.#end(LOAD_ERROR_OUTCOME);
    };
    this.#worker = worker;
  }

  /** Runs a program. Stops any previous run. Never rejects. */
  run(
    source: string,
    listener: RunListener = {},
    runFirst: Pick<RunRequest, "savedTests" | "firstSeed" | "staging"> = {},
  ): Promise<ClientRunOutcome> {
    return this.#ask({ kind: "run", source, ...runFirst }, listener) as Promise<ClientRunOutcome>;
  }

  /** Replays a schedule with a program. Stops any previous run. Never rejects. */
  play(source: string, replay: ReplayRequest): Promise<ClientReplayOutcome> {
    return this.#ask({ kind: "play", source, replay }, {}) as Promise<ClientReplayOutcome>;
  }

  /** Asks the debugger about a run of a program. Stops any previous run. Never rejects. */
  debug(source: string, debug: DebugRequest): Promise<ClientDebugOutcome> {
    return this.#ask({ kind: "debug", source, debug }, {}) as Promise<ClientDebugOutcome>;
  }

  /** Lists the exercise's demos. If `name` is set, also runs that one. Never rejects. */
  demo(source: string, name?: string): Promise<ClientDemoOutcome> {
    return this.#ask({ kind: "demo", source, name }, {}) as Promise<ClientDemoOutcome>;
  }

  /** Records a run of a Raft cluster. Stops any previous run. Never rejects. */
  cluster(source: string, run: ClusterRunOptions): Promise<ClientClusterRunOutcome> {
    return this.#ask({ kind: "cluster", source, run }, {}) as Promise<ClientClusterRunOutcome>;
  }

  /** Shortens a run of a Raft cluster that breaks a property. Never rejects. */
  shorten(
    source: string,
    run: ClusterRunOptions,
    property: number,
  ): Promise<ClientShortenOutcome> {
    const request = { kind: "shorten", source, run, property } as const;
    return this.#ask(request, {}) as Promise<ClientShortenOutcome>;
  }

  #ask(fields: WithoutId<WorkerRequest>, listener: RunListener): Promise<AnyOutcome> {
    this.stop();
    this.warm();
    const request = { ...fields, id: ++this.#lastId } as WorkerRequest;
    return new Promise((resolve) => {
      this.#pendingRequest = { request, listener, resolve };
      this.#restartTimeout();
      this.#worker!.postMessage(request);
    });
  }

  /**
   * Stops the run. If it has paused before, it ends at its next pause, and the worker stays: a new
   * one is slow to start in Python. Any other run ends with its worker.
   */
  stop(): void {
    if (this.#pendingRequest === undefined) return;
    const { hasPaused } = this.#pendingRequest;
    this.#resolve({ kind: "stopped" });
    if (!hasPaused) return this.#replaceWorker();
    this.#worker!.postMessage({ kind: "stop" });
    this.#stopTimeout = setTimeout(() => this.#replaceWorker(), STOPPING_MS_MAX);
  }

  /** Terminates the worker and stops all runs. */
  close(): void {
    this.#end({ kind: "stopped" });
  }

  #receive(worker: RunWorker, answer: RunAnswer): void {
    if (worker !== this.#worker) return;
    this.#isReady = true;
    if (answer.kind === "ready") clearTimeout(this.#stopTimeout);
    const pendingRequest = this.#pendingRequest;
    if (pendingRequest === undefined) return;
    this.#restartTimeout();
    // Ignore answers to earlier requests. Ignore traces, too: only `same_trace_test.ts` requests
    // them, without this client.
    const { request, listener } = pendingRequest;
    if (answer.kind === "ready" || answer.kind === "trace" || answer.id !== request.id) return;
    if (answer.kind === "check") return listener.onCheck?.(answer.check);
    if (answer.kind === "progress") {
      pendingRequest.hasPaused = true;
      return listener.onProgress?.(answer.isPassing);
    }
    const { id: _id, ...outcome } = answer;
    this.#resolve(outcome);
  }

  #restartTimeout(): void {
    clearTimeout(this.#timeout);
    this.#timeout = setTimeout(() => {
      this.#end(this.#isReady ? SILENT_WORKER_OUTCOME : LOAD_ERROR_OUTCOME);
      this.warm();
    }, WORKER_SILENCE_MS_MAX);
  }

  /** Terminates the worker, and resolves the pending request with the reason. */
  #end(outcome: FailedOutcome): void {
    this.#terminateWorker();
    this.#resolve(outcome);
  }

  /** Starts another worker, and hands it the request that was waiting behind a stopped run. */
  #replaceWorker(): void {
    this.#terminateWorker();
    this.warm();
    if (this.#pendingRequest !== undefined) this.#worker!.postMessage(this.#pendingRequest.request);
  }

  #terminateWorker(): void {
    clearTimeout(this.#stopTimeout);
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#isReady = false;
  }

  #resolve(outcome: AnyOutcome): void {
    clearTimeout(this.#timeout);
    this.#pendingRequest?.resolve(outcome);
    this.#pendingRequest = undefined;
  }
}
