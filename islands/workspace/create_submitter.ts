import { type SentProgram, submitProgram } from "./api_client.ts";

/** Submits a program. Calls `onUnanswered` whenever its outcome is unknown. */
export type Submit = (program: SentProgram, onUnanswered: () => void) => Promise<{ id: string }>;

/**
 * Returns a function that submits programs. While one has no answer, submitting it again waits for the
 * same request, and submitting a newer one stops repeating it, so that it cannot become the latest.
 */
export function createSubmitter(): Submit {
  let pending: {
    readonly json: string;
    readonly answer: Promise<{ id: string }>;
    readonly stop: AbortController;
  } | undefined;
  let report = (): void => {};
  return (program, onUnanswered) => {
    const json = JSON.stringify(program);
    report = onUnanswered;
    if (pending?.json === json) {
      report();
      return pending.answer;
    }
    pending?.stop.abort();
    const stop = new AbortController();
    const answer = submitProgram(program, { signal: stop.signal, onRetry: () => report() })
      .finally(() => {
        if (pending?.stop === stop) pending = undefined;
      });
    pending = { json, answer, stop };
    return answer;
  };
}
