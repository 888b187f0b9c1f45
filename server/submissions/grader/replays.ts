import * as v from "valibot";
import type { DebugReply } from "@/debugger/protocol.ts";
import type { CounterexampleRef } from "@/engine/counterexamples/find_plan.ts";
import type { ReplayResult } from "@/engine/counterexamples/replay_request.ts";
import { EVENTS_MAX } from "@/engine/counterexamples/events_shown.ts";
import { redactPrivateState } from "@/engine/counterexamples/redact_private_state.ts";
import type { TraceEvent } from "@/engine/types.ts";
import { sha256 } from "@/files/hash_files.ts";
import { getLanguage, locateFiles } from "@/languages/languages.ts";
import { list, text } from "@/lib/shapes.ts";
import type { JobOutcome } from "@/sandbox/child.ts";
import { DEBUG_QUESTION } from "@/sandbox/debug_shapes.ts";
import { parseShape, ShapeError } from "@/sandbox/parse_shape.ts";
import type { ProgramQuestion } from "@/sandbox/questions/question.ts";
import { ACTION, PROGRAM, STEP } from "@/sandbox/trace_limits.ts";
import type { Submission } from "../grading_service.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { decodeSource } from "../decode_source.ts";
import { readExerciseLanguage, readLanguage } from "../read_language.ts";
import type { MakeQuestions } from "../questions/question_maker.ts";
import type { Grader, GraderOptions } from "./grader.ts";
import { ReplayCache } from "./replay_cache.ts";
import { type Asker, createReplayError, createReplayQueue } from "./replay_queue.ts";

/** Maximum size of a request, which contains a program and the schedule of a long run. */
export const REPLAY_REQUEST_BYTES_MAX = 1024 * 1024;
/** Maximum length of a schedule: longer than any counterexample, with room for branches. */
const ACTIONS_MAX = 2 * EVENTS_MAX;

const NO_SANDBOX_MESSAGE =
  "This site cannot run programs until its administrator completes the sandbox. Run still works.";

/** Result of replaying a counterexample of a submission. */
export type ReplayAnswer =
  | ({ readonly kind: "played" } & ReplayResult)
  | { readonly kind: "debugged"; readonly reply: DebugReply | null }
  /** The program cannot be loaded, or exceeded a limit. `reason` explains it to the learner. */
  | { readonly kind: "not gradable" | "ran out"; readonly reason: string };

/** A run of the reference solution with the schedule of a counterexample, without private state. */
export interface ReferenceRun {
  readonly events: readonly TraceEvent[];
}

/** Replays counterexamples of submissions, and makes questions about them, in child processes. */
export interface ReplayService {
  /**
   * Replays the counterexample of a failed check, or a branch of it. Uses the submitted program, or
   * another one that the learner sends, by default in the same language. Throws RequestError.
   */
  replay(
    asker: Asker,
    submission: ReplayedSubmission,
    request: unknown,
  ): Promise<ReplayAnswer>;
  /**
   * Replays the schedule with the exercise's solution in the submission's language, and returns
   * only the observable events. Throws RequestError.
   */
  replaySolution(
    asker: Asker,
    submission: ReplayedSubmission,
    check: string,
  ): Promise<ReferenceRun>;
  /**
   * Makes up to `count` new questions about a program that has passed. Returns none if the child
   * process fails. Throws RequestError.
   */
  makeQuestions(
    asker: Asker,
    submission: Omit<ReplayedSubmission, "verdict">,
    count: number,
  ): Promise<readonly ProgramQuestion[]>;
}

interface ReplayedSubmission
  extends
    Pick<Submission, "slug" | "language" | "source" | "verdict" | "firstFailure" | "deepCheck"> {
  /** For a shared program that was never submitted: its run of a public check. */
  readonly publicRun?: CounterexampleRef;
  /** True for the run of a shared link, whose visitors ask for the same replays. */
  readonly isShared?: boolean;
}

export interface ReplayServiceOptions {
  readonly root: string;
  /** Replays a schedule in a child process. */
  readonly run: Grader["replay"];
  readonly makeQuestions: MakeQuestions;
  readonly log?: GraderOptions["log"];
  /** Returns false while no learner's program may run. Default: always true. */
  readonly mayRun?: () => Promise<boolean>;
  /**
   * Counts a replay against the learner's rate limit. Throws RequestError if there are too many.
   */
  readonly countReplay: (learnerId: string) => Promise<void>;
}

export function createReplayService(
  { root, run, makeQuestions, log, countReplay, mayRun }: ReplayServiceOptions,
): ReplayService & { isReplaying(): boolean } {
  const queue = createReplayQueue();
  const cache = new ReplayCache<ReplayAnswer>();
  let requestCount = 0;
  const runInQueue: typeof queue = async (asker, work) => {
    if (await mayRun?.() === false) throw new RequestError(503, "no-sandbox", NO_SANDBOX_MESSAGE);
    requestCount++;
    return await queue(asker, work).finally(() => requestCount--);
  };
  return {
    isReplaying: () => requestCount > 0,
    async replay(asker, submission, request) {
      const { check, source, language, schedule, ...rest } = readReplayRequest(request);
      const storedRef = submission.publicRun ?? findCounterexampleRef(submission, check);
      const fullRequest = {
        ...rest,
        claim: { ...storedRef, schedule: schedule ?? storedRef.schedule },
        ...submission.publicRun && { isPublic: true, seed: storedRef.seed },
      };
      const program = decodeSource(source ?? submission.source);
      const programLanguage = source === undefined
        ? submission.language
        : await readExerciseLanguage(root, submission.slug, language) ?? submission.language;
      const job = [submission.slug, program, fullRequest, programLanguage] as const;
      const play = async (): Promise<ReplayAnswer> => toReplayAnswer(await run(...job));
      if (!submission.isShared) {
        await countReplay(asker.id);
        return await runInQueue(asker, play);
      }
      const key = await sha256(JSON.stringify(job));
      if (!asker.isCrowd && !cache.has(key)) await countReplay(asker.id);
      // Others may still wait for the answer after this asker has left.
      return await cache.get(key, () => runInQueue({ ...asker, signal: undefined }, play));
    },
    async replaySolution(asker, submission, check) {
      const claim = findCounterexampleRef(submission, check);
      await countReplay(asker.id);
      const { slug, language } = submission;
      const { solution } = locateFiles(slug, getLanguage(language));
      const source = await Deno.readTextFile(`${root}/${solution}`);
      const answer = toReplayAnswer(
        await runInQueue(asker, () => run(slug, source, { claim }, language)),
      );
      if (answer.kind !== "played" || answer.played === null) throw createReplayError();
      return { events: answer.played.counterexample.trace.events.map(redactPrivateState) };
    },
    async makeQuestions(asker, { slug, source, language }, count) {
      await countReplay(asker.id);
      const [seed] = crypto.getRandomValues(new Uint32Array(1));
      return await runInQueue(
        asker,
        () =>
          makeQuestions({ slug, source, language, seed, count }).then(
            ({ questions }) => questions,
            (error) => {
              log?.({ level: "error", event: "no-questions", slug, seed, reason: String(error) });
              return [];
            },
          ),
      );
    },
  };
}

function findCounterexampleRef(submission: ReplayedSubmission, name: string) {
  const { verdict, firstFailure, deepCheck } = submission;
  const checks = firstFailure ? [firstFailure.check] : (deepCheck?.finding ?? verdict)?.checks;
  const counterexample = checks?.find((check) => check.name === name)?.counterexample;
  if (counterexample === null || counterexample === undefined) {
    throw new RequestError(404, "no-case", "This submission has no counterexample for this check.");
  }
  const { check, plan, seed, schedule } = counterexample;
  return { check, plan, seed, schedule };
}

// ---- Request ----------------------------------------------------------------------------------

const BRANCH_POINT_FIELDS = { step: STEP, isInstead: v.boolean() };

const REPLAY_REQUEST = v.object({
  check: text(200),
  source: v.optional(PROGRAM),
  language: v.optional(v.pipe(v.unknown(), v.transform(readLanguage))),
  schedule: v.optional(list(ACTION, ACTIONS_MAX)),
  turn: v.optional(v.object(BRANCH_POINT_FIELDS)),
  branching: v.optional(v.object({
    ...BRANCH_POINT_FIELDS,
    choice: ACTION,
    then: v.picklist(["rest", "calm", "nothing"]),
  })),
  tellsLogs: v.optional(v.boolean()),
  tellsLines: v.optional(v.boolean()),
  debug: v.optional(v.object({ stepCount: STEP, question: DEBUG_QUESTION })),
});

function readReplayRequest(value: unknown): v.InferOutput<typeof REPLAY_REQUEST> {
  try {
    return parseShape(REPLAY_REQUEST, value);
  } catch (error) {
    if (!(error instanceof ShapeError)) throw error;
    throw new RequestError(
      400,
      "bad-play",
      `This is not a valid replay request: ${error.message}.`,
    );
  }
}

// ---- Response ---------------------------------------------------------------------------------

function toReplayAnswer(outcome: JobOutcome): ReplayAnswer {
  switch (outcome.kind) {
    case "played": {
      const { kind, played, choices } = outcome;
      return { kind, played, choices };
    }
    case "debugged":
      return { kind: outcome.kind, reply: outcome.reply };
    case "not gradable":
    case "ran out":
      return { kind: outcome.kind, reason: outcome.reason };
    default:
      throw createReplayError();
  }
}
