import type { JobOutcome } from "@/sandbox/child.ts";
import type { ResultsToConfirm } from "@/sandbox/protocol.ts";
import type { GradingJob } from "./confirm_failures.ts";

/**
 * Confirms a pass while the first child process is still at work. That is possible because the job
 * depends only on the suite. If the result is not a pass, the usual confirmation runs.
 */
export class EarlyConfirmation {
  readonly #abandon = new AbortController();
  readonly #claim: ResultsToConfirm;
  #outcome: Promise<JobOutcome> | undefined;

  constructor(claim: ResultsToConfirm) {
    this.#claim = claim;
  }

  /** Starts the child process, unless it has been started or canceled before. */
  start({ run, job }: Pick<GradingJob, "run" | "job">): void {
    const abandon = this.#abandon.signal;
    if (abandon.aborted) return;
    this.#outcome ??= run(
      { ...job, nonce: crypto.randomUUID(), confirm: this.#claim },
      { signals: { abandon } },
    );
  }

  cancel(): void {
    this.#abandon.abort();
  }

  /** Returns the outcome if this is the claim that it has checked, and it got to the end. */
  async takeFor(claim: ResultsToConfirm): Promise<JobOutcome | undefined> {
    if (JSON.stringify(claim) !== JSON.stringify(this.#claim)) return void this.cancel();
    const outcome = await this.#outcome;
    return outcome?.kind === "done" ? outcome : undefined;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.cancel();
    await this.#outcome;
  }
}
