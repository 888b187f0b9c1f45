import { replayCounterexample, type ReplayedRun } from "@/engine/counterexamples/replay_request.ts";
import { NO_EXCEPTION } from "@/engine/no_exception.ts";
import { PUBLIC_CHECK_SEED } from "@/engine/public_check_seed.ts";
import type { Suite } from "@/engine/suite.ts";
import { type Guest, LimitExceededError } from "@/engine/world/guest.ts";
import { Random } from "@/engine/world/random.ts";
import { getLanguage } from "@/languages/languages.ts";
import type { QuestionJob } from "./question.ts";
import { runShortly, type ShortRun, type ShortRunOptions } from "./short_run.ts";
import type { SwitchedProgram } from "./switched_program.ts";

/** Maximum number of calls of the program in one experiment. */
const EXPERIMENT_CALLS_MAX = 1_500;
/** A call that exceeds a limit, such as an endless loop, takes as long as this many others. */
const CALLS_PER_EXCEEDED_LIMIT = 2_000;

class ExperimentTooLongError extends LimitExceededError {}

/**
 * Runs experiments on one program. It counts calls of the program instead of time, so a seed gives
 * the same questions on every machine. A slower language gets fewer calls.
 */
export class Experiments {
  readonly random: Random;
  readonly #cpuFactor: number;
  #calls = 0;

  /** @param suite the exercise's public suite. */
  constructor(
    readonly suite: Suite,
    readonly program: SwitchedProgram,
    { seed, language }: QuestionJob,
  ) {
    this.#cpuFactor = getLanguage(language).cpuFactor;
    this.random = new Random(seed, "questions");
  }

  /** Yields items until the experiments on them have made a number of calls. */
  *within<Item>(callsMax: number, items: Iterable<Item>): Generator<Item> {
    const end = this.#calls + callsMax / this.#cpuFactor;
    for (const item of items) {
      if (this.#calls >= end) return;
      yield item;
    }
  }

  /** Returns the run, or undefined if it takes too long. */
  run(guest: Guest, options: Omit<ShortRunOptions, "runContext">): ShortRun | undefined {
    const end = this.#calls + EXPERIMENT_CALLS_MAX / this.#cpuFactor;
    const enter = () => {
      if (++this.#calls > end) throw new ExperimentTooLongError("fuel", "The run is too long.");
      guest.enter();
    };
    const stats = { schedules: 0, events: 0, states: 0 };
    const { slug } = this.suite;
    const runContext = { guest: { ...guest, enter }, seed: PUBLIC_CHECK_SEED, slug, stats };
    try {
      return runShortly({ ...options, runContext });
    } catch (error) {
      if (!(error instanceof LimitExceededError)) throw error;
      if (!(error instanceof ExperimentTooLongError)) this.#calls += CALLS_PER_EXCEEDED_LIMIT;
      return undefined;
    }
  }

  /** Replays the first steps of a run, and describes them for the diagram. */
  describe(guest: Guest, { plan, seed, schedule }: ShortRun, stepCount: number): ReplayedRun {
    return replayCounterexample({
      suite: this.suite,
      guest: { ...guest, source: "" },
      seed: PUBLIC_CHECK_SEED,
      claim: {
        check: NO_EXCEPTION.name,
        plan: plan.name,
        seed,
        schedule: schedule.slice(0, stepCount),
      },
    })!;
  }
}
