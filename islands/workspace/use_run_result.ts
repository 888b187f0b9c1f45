import { useEffect, useMemo, useRef } from "preact/hooks";
import type { AttemptSummary } from "@/components/AttemptList.tsx";
import type { CheckResult } from "@/engine/types.ts";
import type { FirstAnswer } from "@/explanations/results/first_answers.ts";
import type { LanguageName } from "@/languages/languages.ts";
import type { Ownership } from "@/lib/page_owner.ts";
import { loadModule } from "../lazy/load_module.ts";
import type { RunCheckResult, RunOutcome } from "../run/protocol.ts";
import type { GradingStatus } from "../live/follow_submission.ts";
import { findSizeError, type Submission } from "./api_client.ts";
import type { ProgramRunner } from "./program_runner.ts";
import type { WorkMemory } from "./use_latest_work.ts";
import type { LearnerStages } from "./use_stages.ts";
import { useSubmission } from "./use_submission.ts";

/** State of the last Run or Submit: not started, in progress, or its result. */
export type RunStatus =
  | { readonly kind: "none" }
  | { readonly kind: "running" }
  /** The public checks have passed with the first seed. Nothing is recorded before the others end. */
  | { readonly kind: "trying more"; readonly answer: FirstAnswer }
  | { readonly kind: "stopped" }
  | { readonly kind: "too large"; readonly reason: string }
  | {
    readonly kind: "ran";
    readonly outcome: RunOutcome;
    readonly source?: string;
    readonly isUntouched?: boolean;
    /** The number of tries since the learner last made progress. */
    readonly failedTries?: number;
  }
  /** The run that opens a stage. It is no try of the learner's. */
  | { readonly kind: "opening"; readonly title: string; readonly check: RunCheckResult }
  | { readonly kind: "sending" }
  /** The learner has asked for an attempt, whose result is on its way. */
  | { readonly kind: "loading" }
  /** The submission may or may not have arrived. Unless `isFinal` is set, the page keeps asking. */
  | { readonly kind: "unanswered"; readonly isFinal?: boolean }
  | {
    readonly kind: "grading";
    readonly id: string;
    readonly url: string;
    readonly createdAt: string;
    readonly gradingStatus: GradingStatus;
  }
  | {
    readonly kind: "graded";
    readonly url: string;
    readonly submission: Submission;
    /** The failure that arrived before the verdict. The learner may be reading its run. */
    readonly firstFailure?: CheckResult;
    /** True if the verdict was looked up, and has not just arrived. */
    readonly isEarlier?: boolean;
    /** True if the page shows it by itself, and the learner has not asked for it. */
    readonly isQuiet?: boolean;
    /** True if the learner has a newer submission in this language. */
    readonly isSuperseded?: boolean;
    readonly showsPoints: boolean;
  }
  /**
   * Waits until the page's learner has signed in again. `url` is set if the program was already
   * submitted.
   */
  | {
    readonly kind: "waiting for sign-in";
    readonly ownership: Exclude<Ownership, "own">;
    readonly url?: string;
  }
  | {
    readonly kind: "refused";
    readonly message: string;
    readonly url?: string;
    readonly isMembersOnly?: boolean;
  };

/** A click on Run or Submit. After the next click, its results are ignored. */
export interface RunOrSubmit {
  /** @param attemptId an older attempt that a reload should show again. */
  show(status: RunStatus, attemptId?: string): void;
  isLatest(): boolean;
}

export interface RunResultOptions {
  readonly slug: string;
  readonly language: LanguageName;
  readonly attempts: readonly AttemptSummary[];
  /** Program of the newest of `attempts` in each language. */
  readonly sourceByLanguage: Partial<Record<LanguageName, string>>;
  readonly showsPoints: boolean;
  readonly memory: WorkMemory;
  /** False until the worker that runs the program should load ahead of the first Run. */
  readonly warmsUp: boolean;
  readonly read: () => string;
  /** True while the program is unchanged from the earlier part. */
  readonly isUntouched: boolean;
  /** The starter, or the program from the earlier part. */
  readonly givenSource: string | undefined;
}

const NO_RESULT: RunStatus = { kind: "none" };

/** Runs and submits programs, and keeps the result of the latest Run or Submit in each language. */
export function useRunResult(options: RunResultOptions) {
  const { language, read, memory, isUntouched } = options;
  const { status = NO_RESULT } = memory.read();
  const newestAttemptId = useRef<string>(undefined);
  const latestOperations = useRef(new Map<LanguageName, RunOrSubmit>()).current;
  const runner = useRunner(options);

  const startOperation = (): RunOrSubmit => {
    const operation: RunOrSubmit = {
      isLatest: () => latestOperations.get(language) === operation,
      show: (status, attemptId) =>
        operation.isLatest() &&
        memory.change({ status, attemptId, newestAttemptId: newestAttemptId.current }),
    };
    latestOperations.set(language, operation);
    return operation;
  };

  const run = async (staging: LearnerStages) => {
    const { show, isLatest } = startOperation();
    const reason = findSizeError(read());
    if (reason !== undefined) return show({ kind: "too large", reason });
    show({ kind: "running" });
    const loaded = await runner.load();
    if (loaded === undefined || !isLatest()) return show({ kind: "stopped" });
    const source = read();
    const outcome = await loaded.run(source, {
      isLatest,
      onFirstAnswer: (answer) => show({ kind: "trying more", answer }),
      staging: staging.request,
      failedSubmission: submission.failedSubmission,
    });
    if (outcome.kind === "stopped" || !isLatest()) return show({ kind: "stopped" });
    const stages = outcome.kind === "done" ? outcome.stages : undefined;
    if (stages !== undefined) staging.record(stages.passedCount, isUntouched);
    const program = { source, isGiven: source === options.givenSource };
    const failedTries = outcome.kind === "done" ? loaded.failedRuns.add(outcome, program) : 0;
    show({ kind: "ran", outcome, source, isUntouched, failedTries });
  };

  const stop = () => {
    runner.stop();
    startOperation().show({ kind: "stopped" });
  };
  const showStatus = (next: RunStatus) => startOperation().show(next);
  const submission = useSubmission(options, () => {
    // The quiet run that opens a stage goes on.
    if (["running", "trying more"].includes(status.kind)) runner.stop();
    return startOperation();
  });
  newestAttemptId.current = submission.ownAttempts[0]?.id;
  const knowsOfPass = useRef(submission.hasPassed);
  knowsOfPass.current ||= status.kind === "graded" &&
    status.submission.verdict?.verdict === "passed";
  const hasUnseenPass = submission.hasPassed && !knowsOfPass.current;
  const loadRunner = options.warmsUp ? runner.load : undefined;
  return { status, hasUnseenPass, run, stop, showStatus, loadRunner, ...submission };
}

/** Loads the runner for a language on first use, and closes it when the language changes. */
function useRunner({ slug, language, warmsUp }: RunResultOptions) {
  const runner = useMemo(() => {
    let loaded: ProgramRunner | undefined;
    let isClosed = false;
    return {
      /** Returns undefined if the language has changed meanwhile. */
      async load() {
        const { ProgramRunner } = await loadModule(() => import("./program_runner.ts"));
        return isClosed ? undefined : loaded ??= new ProgramRunner(slug, language);
      },
      stop: () => loaded?.client.stop(),
      close() {
        isClosed = true;
        loaded?.client.close();
      },
    };
  }, [language]);
  useEffect(() => runner.close, [runner]);
  useEffect(() => {
    if (warmsUp) runner.load();
  }, [warmsUp, runner]);
  return runner;
}
