import type { GradingJob } from "./confirm_failures.ts";
import type { LanguageGrader } from "./language_grader.ts";
import type { SubmissionVerdict } from "./verdict.ts";

/** Runs background jobs in child processes, and abandons them when more urgent work arrives. */
export class BackgroundRuns {
  readonly #languages: readonly LanguageGrader[];
  readonly #workerCount: number;
  readonly #gradings = new Set<{ readonly lowerPriority?: AbortSignal }>();
  #sliceCount = 0;
  /** Number of gradings and spare runs that can each have a core and a worker. */
  readonly #room: number;
  /** One abort controller for each spare run, oldest first. */
  readonly #spareRuns = new Set<AbortController>();

  constructor(
    languages: readonly LanguageGrader[],
    workerCount: number,
    coreCount = navigator.hardwareConcurrency,
  ) {
    this.#languages = languages;
    this.#workerCount = workerCount;
    this.#room = Math.min(workerCount, coreCount);
  }

  /** Slow gradings do not count, or else they would hold up everybody's hints. */
  get areAllGrading(): boolean {
    const urgent = [...this.#gradings].filter(({ lowerPriority }) => !lowerPriority?.aborted);
    return urgent.length >= this.#workerCount;
  }

  /** Grades a program, and ends the background jobs that are in its way. */
  async makeWayFor(
    grade: () => Promise<SubmissionVerdict>,
    lowerPriority?: AbortSignal,
  ): Promise<SubmissionVerdict> {
    const grading = { lowerPriority };
    this.#gradings.add(grading);
    // A low priority frees no memory.
    if (this.areAllGrading) this.#abandonJobs();
    const keptCount = Math.max(0, this.#room - this.#gradings.size);
    for (const spareRun of [...this.#spareRuns].slice(keptCount)) spareRun.abort();
    const verdict = await grade().finally(() => this.#gradings.delete(grading));
    // Its learner waits for the mistake's name next, and a slice can take over a minute.
    if (verdict.verdict === "failed" && this.#sliceCount > 0) this.#abandonJobs();
    return verdict;
  }

  /** Returns a function that runs jobs unless all workers grade. */
  createRun(language: LanguageGrader): GradingJob["run"] {
    return async (job, hooks) =>
      this.areAllGrading ? { kind: "abandoned" } : await language.run("background", job, hooks);
  }

  /** Like `createRun`, for the deep check, whose jobs also give way to naming. */
  createSliceRun(language: LanguageGrader): GradingJob["run"] {
    const run = this.createRun(language);
    return (job, hooks) => {
      this.#sliceCount++;
      return run(job, hooks).finally(() => this.#sliceCount--);
    };
  }

  /** Returns a function that runs short jobs of a grading, while a core and a worker are idle. */
  createSpareRun(language: LanguageGrader): GradingJob["run"] {
    return async (job, hooks) => {
      if (this.#gradings.size + this.#spareRuns.size >= this.#room) return { kind: "abandoned" };
      const spareRun = new AbortController();
      const abandon = AbortSignal.any([
        spareRun.signal,
        hooks?.signals?.abandon ?? spareRun.signal,
      ]);
      this.#spareRuns.add(spareRun);
      return await language.run("short", job, { signals: { abandon } })
        .finally(() => this.#spareRuns.delete(spareRun));
    };
  }

  #abandonJobs(): void {
    for (const { pools } of this.#languages) pools.background.abandonJobs();
  }
}
