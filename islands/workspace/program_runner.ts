import { FailedRuns } from "@/explanations/stages/failed_runs.ts";
import type { LanguageName } from "@/languages/languages.ts";
import { getLearnerStorage } from "../owner/get_learner_storage.ts";
import type { Staging } from "../run/protocol.ts";
import { getReplayQueue } from "../run/replay_queue.ts";
import { type ClientRunOutcome, RunClient } from "../run/run_client.ts";
import { startWorker } from "../run/start_worker.ts";
import { recheckSubmission } from "./recheck_submission.ts";
import { runWithSavedTests, type SavedTestsRunOptions } from "./run_saved_tests.ts";
import { createSavedTests } from "./saved_tests.ts";

export interface RunProgress extends Pick<SavedTestsRunOptions, "isLatest" | "onFirstAnswer"> {
  readonly staging: Staging | undefined;
  /** The learner's last failed submission, unless a later one has passed. */
  readonly failedSubmission: string | undefined;
}

/**
 * Runs an exercise's programs in one language: the saved tests, the public checks, and then the runs
 * that the last submission failed.
 */
export class ProgramRunner {
  readonly client: RunClient;
  readonly failedRuns = new FailedRuns();
  #quietRun: Promise<ClientRunOutcome> | undefined;
  /** Resolves once the quiet run has paused or ended. */
  #quietPause: Promise<unknown> | undefined;

  constructor(readonly slug: string, readonly language: LanguageName) {
    this.client = new RunClient(() => startWorker(slug, language));
    this.client.warm();
  }

  /** Runs the stages without being asked. Returns undefined if another run is under way. */
  async runQuietly(source: string, staging: Staging): Promise<ClientRunOutcome | undefined> {
    await this.#quietRun;
    if (this.client.isBusy) return undefined;
    const pause = Promise.withResolvers<boolean>();
    this.#quietRun = this.client.run(source, { onProgress: pause.resolve }, { staging });
    this.#quietPause = Promise.race([pause.promise, this.#quietRun]);
    return await this.#quietRun;
  }

  async run(source: string, progress: RunProgress): Promise<ClientRunOutcome> {
    const { slug, language, client } = this;
    // Start the worker of the trace viewer, which replays a failed run to show its state.
    getReplayQueue(slug, language).warm();
    // Stopping a run before it has paused would replace the worker, which takes seconds in Python.
    await this.#quietPause;
    if (!progress.isLatest()) return { kind: "stopped" };
    const tests = createSavedTests(slug, getLearnerStorage, language);
    const options = { ...progress, source, savedTests: tests.read() };
    const outcome = await runWithSavedTests({ ...options, client, firstSeed: tests.readSeed() });
    // The next run starts with the seed that failed.
    if (outcome.kind === "done" && outcome.failedSeed !== undefined) {
      tests.writeSeed(outcome.failedSeed);
    }
    return await recheckSubmission(outcome, options);
  }
}
