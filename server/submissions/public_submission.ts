import type { CheckResult, Counterexample } from "@/engine/types.ts";
import type { HiddenNamesRule } from "@/server/db/schema.ts";
import type { Submission } from "./grading_service.ts";
import type { ReplayAnswer } from "./grader/replays.ts";
import type { SubmissionVerdict } from "./grader/verdict.ts";
import type { DeepCheckState } from "@/lib/deep_check_state.ts";
import type { DeepCheck } from "./deep_checks/read_deep_check.ts";

/** The fields of a submission that its learner may see. */
export type PublicSubmission = Omit<Submission, "learnerId" | "firstFailure" | "deepCheck"> & {
  /** The first check that has failed. Only until there is a verdict. */
  readonly firstFailure?: CheckResult;
  readonly deepCheck?: PublicDeepCheck;
};

interface PublicDeepCheck extends DeepCheckState {
  /** The checks that it has broken, each with its run. */
  readonly failures: readonly CheckResult[];
}

/**
 * Returns the fields of a submission that a learner may see. An allowlist: new fields stay private
 * until they are added here. All pages and JSON for learners use it. A counterexample shows the
 * relevant part of a hidden schedule, since learners learn from it. Seeds and hashes let anyone
 * with the repository repeat the grading; without the hidden suites they reveal nothing.
 *
 * @param names the checks whose names the learner's cohort shows: see `findHiddenNamesRule`.
 */
export function toPublicSubmission(
  submission: Submission,
  names: HiddenNamesRule,
): PublicSubmission {
  const { id, learnerName, slug, language, source, createdAt, state, verdict, firstFailure } =
    submission;
  return {
    id,
    learnerName,
    slug,
    language,
    source,
    createdAt,
    state,
    verdict: verdict === null ? null : toPublicVerdict(verdict, names),
    ...firstFailure && { firstFailure: showCheck(firstFailure.check, firstFailure.place, names) },
    ...submission.deepCheck && { deepCheck: toPublicDeepCheck(submission.deepCheck, names) },
  };
}

/** Leaves out the score of a finding, which does not count. */
function toPublicDeepCheck(
  { state, runs, finding }: DeepCheck,
  names: HiddenNamesRule,
): PublicDeepCheck {
  const failures = (finding?.checks ?? []).flatMap((check, place) =>
    check.verdict === "failed" ? [showCheck(check, place, names)] : []
  );
  return { state, runs, failures };
}

function toPublicVerdict(verdict: SubmissionVerdict, names: HiddenNamesRule): SubmissionVerdict {
  const { version, slug, reason, position, score, scoreReason, checks, hashes, seeds, stats } =
    verdict;
  const { submission, grader, engine } = hashes;
  const { schedules, events, states, milliseconds, times } = stats;
  return {
    version,
    slug,
    ...verdict.language && { language: verdict.language },
    verdict: verdict.verdict,
    reason,
    ...position && { position },
    score,
    ...scoreReason !== undefined && { scoreReason },
    ...verdict.isFromDeepCheck && { isFromDeepCheck: true },
    checks: checks.map((check, place) => showCheck(check, place, names)),
    ...verdict.warnings && { warnings: verdict.warnings.map(({ line, text }) => ({ line, text })) },
    hashes: { submission, grader, engine },
    seeds,
    stats: { schedules, events, states, milliseconds, ...times && { times: toPublicTimes(times) } },
  };
}

function showCheck(check: CheckResult, place: number, names: HiddenNamesRule): CheckResult {
  const isNamed = names === "all" || (names === "failed" && check.verdict === "failed");
  return isNamed ? toPublicCheck(check) : hideCheckName(toPublicCheck(check), place);
}

/** Description of a check whose name is hidden. */
export const HIDDEN_CHECK_PROMISE = "A hidden check.";

/**
 * Replaces the name of a check by its position. Keeps the explanation and the run, since learners
 * learn from them.
 */
function hideCheckName(check: CheckResult, place: number): CheckResult {
  const name = `hidden-${place + 1}`;
  const { counterexample } = check;
  return {
    ...check,
    name,
    promise: HIDDEN_CHECK_PROMISE,
    counterexample: counterexample === null ? null : { ...counterexample, check: name },
  };
}

/**
 * Removes the results of other checks from a replay. The requested check gets the name that the
 * learner sees.
 */
export function hideOtherChecks(answer: ReplayAnswer, shownCheckName: string): ReplayAnswer {
  if (answer.kind !== "played" || answer.played === null) return answer;
  const { counterexample, judgements } = answer.played;
  return {
    ...answer,
    played: {
      ...answer.played,
      counterexample: { ...counterexample, check: shownCheckName },
      judgements: judgements.slice(0, 1).map((each) => ({
        ...each,
        name: shownCheckName,
        promise: shownCheckName === each.name ? each.promise : HIDDEN_CHECK_PROMISE,
      })),
    },
  };
}

/** Returns the real name of a check, given the name that the learner sees. */
export function resolveCheckName(
  { verdict, firstFailure, deepCheck }: Pick<Submission, "verdict" | "firstFailure" | "deepCheck">,
  shownName: string,
): string {
  const place = Number(shownName.match(/^hidden-(\d{1,4})$/)?.[1]) - 1;
  const checks = (deepCheck?.finding ?? verdict)?.checks;
  const check = firstFailure?.place === place ? firstFailure.check : checks?.[place];
  return check?.name ?? shownName;
}

function toPublicTimes(times: NonNullable<SubmissionVerdict["stats"]["times"]>): typeof times {
  const { start, prepare, run, shrink, confirm } = times;
  return { start, prepare, run, shrink, confirm };
}

function toPublicCheck(check: CheckResult): CheckResult {
  const { name, promise, verdict, message, counterexample, coverage, position } = check;
  return {
    name,
    promise,
    verdict,
    message,
    counterexample: counterexample === null ? null : toPublicCounterexample(counterexample),
    coverage,
    ...position && { position },
    ...check.isUnreached && { isUnreached: true },
  };
}

/** Returns the public fields of a counterexample. */
export function toPublicCounterexample(counterexample: Counterexample): Counterexample {
  const { check, plan, seed, schedule, program, trace, culprit, slice, doomedFrom, isDoomProved } =
    counterexample;
  const { label, sentence, namedSteps, position, exception, stall, operations } = counterexample;
  const { firstNaN, start, output } = counterexample;
  const { version, slug, nodes, roles, hasLog, provided, events } = trace;
  return {
    check,
    plan,
    seed,
    schedule,
    program,
    trace: {
      version,
      slug,
      seed: trace.seed,
      nodes,
      ...roles && { roles },
      ...hasLog && { hasLog },
      ...provided && { provided },
      events,
    },
    culprit,
    slice,
    ...doomedFrom === undefined ? {} : { doomedFrom },
    ...isDoomProved ? { isDoomProved } : {},
    ...label !== undefined && { label },
    ...sentence && { sentence },
    ...namedSteps && { namedSteps },
    ...position && { position },
    ...exception && { exception },
    ...stall && { stall },
    ...operations && { operations },
    ...firstNaN && { firstNaN },
    ...start && { start },
    ...output && { output },
  };
}
