import type { CallOutcome, CallsAnswer, CallsRequest } from "./call_protocol.ts";

/** The part of `Worker` that the client uses, so that tests can replace it. */
export interface CallWorker {
  onmessage: ((event: MessageEvent<unknown>) => void) | null;
  onerror: ((event: ErrorEvent) => void) | null;
  postMessage(request: CallsRequest): void;
  terminate(): void;
}

/** Time limit for loading the worker. */
const LOAD_MS_MAX = 120_000;
/** Time limit for an answer. It stops work that uses no fuel, such as a regular expression. */
const ANSWER_MS_MAX = 15_000;

const LOAD_PROBLEM = "The page could not start your code. Check your connection, and run it again.";
const SILENCE_PROBLEM = `Your code did not answer for ${ANSWER_MS_MAX / 1_000} seconds and was ` +
  "stopped. Look for a slow regular expression.";

/** Sends calls to a worker, one request at a time. The first request starts the worker. */
export class CallClient {
  #worker: CallWorker | undefined;
  #timeout: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly startWorker: () => CallWorker) {}

  /** Never rejects. Never resolves either, if the client is closed in the meantime. */
  ask(request: CallsRequest): Promise<CallsAnswer> {
    const isLoaded = this.#worker !== undefined;
    const worker = this.#worker ??= this.startWorker();
    return new Promise((resolve) => {
      const giveUp = (problem: string) => {
        this.close();
        resolve({ problem });
      };
      const giveUpAfter = (delayMs: number, problem: string) => {
        clearTimeout(this.#timeout);
        this.#timeout = setTimeout(() => giveUp(problem), delayMs);
      };
      worker.onmessage = ({ data }) => {
        if (data === "ready") return giveUpAfter(ANSWER_MS_MAX, SILENCE_PROBLEM);
        clearTimeout(this.#timeout);
        resolve(readAnswer(data, request.calls.length));
      };
      worker.onerror = (event) => {
        event.preventDefault();
        giveUp(LOAD_PROBLEM);
      };
      if (isLoaded) giveUpAfter(ANSWER_MS_MAX, SILENCE_PROBLEM);
      else giveUpAfter(LOAD_MS_MAX, LOAD_PROBLEM);
      worker.postMessage(request);
    });
  }

  close(): void {
    clearTimeout(this.#timeout);
    this.#worker?.terminate();
    this.#worker = undefined;
  }
}

/** Checks a message's form, since it comes from where the learner's code runs. */
function readAnswer(data: unknown, callCount: number): CallsAnswer {
  const { problem, outcomes, printed } = Object(data);
  const output = Array.isArray(printed) && { printed: printed.map(String) };
  if (typeof problem === "string") return { problem, ...output };
  return Array.isArray(outcomes) && outcomes.length === callCount
    ? { outcomes: outcomes.map(readOutcome), ...output }
    : { problem: "Your code gave an answer that the page cannot read. Run it again." };
}

function readOutcome(data: unknown): CallOutcome {
  const { problem, result } = Object(data);
  return typeof problem === "string" ? { problem } : { result };
}
