/** The debugger's entry point. See `docs/contributing/debugger.md` for the design. */
import { findPlan } from "@/engine/counterexamples/find_plan.ts";
import { scenarioOfRun, type Suite } from "@/engine/suite.ts";
import { type Guest, LimitExceededError } from "@/engine/world/guest.ts";
import type { ProgramListeners } from "@/languages/language.ts";
import { answerQuestion } from "./answers/answer_question.ts";
import type { Fact } from "./answers/fact.ts";
import { History } from "./answers/history.ts";
import { buildAnswer, listStatements, listStepValues } from "./build_reply.ts";
import type { DebugQuestion, DebugReply, DebugRequest } from "./protocol.ts";
import { type ProbedRun, recordRun } from "./recording/record_run.ts";
import type { Recording } from "./recording/recording.ts";
import { ReportLog } from "./recording/report_log.ts";
import { surveyRun } from "./recording/survey_run.ts";

/** Number of steps before and after a step whose values come with it. */
const NEIGHBORS = 12;
/** Up to this many steps, a run is recorded once, with the contents of all objects. */
const SHORT_RUN_STEPS = 60;

export interface DebugOptions {
  readonly suite: Suite;
  /** The seed of the suite, as for any replay. */
  readonly seed: number;
  /** Loads the learner's program. */
  readonly load: (listeners?: ProgramListeners) => Guest;
}

/**
 * Replays a run, and answers a question about it. Returns undefined if the suite has no such plan.
 *
 * @throws GuestError if the program cannot be loaded.
 */
export function debugRun(
  { claim, stepCount, question }: DebugRequest,
  { suite, seed, load }: DebugOptions,
): DebugReply | undefined {
  const found = findPlan(suite, claim);
  if (found === undefined) return undefined;
  const log = new ReportLog();
  const stats = { schedules: 0, events: 0, states: 0 };
  try {
    const checkedRun = {
      runContext: { guest: load({ probe: log }), seed, slug: suite.slug, stats },
      scenario: scenarioOfRun(found.plan, claim.seed),
      seed: claim.seed,
      schedule: claim.schedule,
      monitor: found.check.monitor,
      exports: suite.exports,
    };
    const survey = surveyRun(checkedRun);
    const run = {
      ...checkedRun,
      log,
      survey,
      stepCount,
      lastStep: Math.max(survey.lastStep, stepCount),
    };
    const reply = question.kind === "values"
      ? showValues(run, question.step)
      : answer(run, question);
    return { statements: listStatements(log.tree), ...reply };
  } catch (error) {
    if (!(error instanceof LimitExceededError)) throw error;
    return { statements: [], steps: [], notice: "This run is too large to record." };
  }
}

type Reply = Omit<DebugReply, "statements">;

function showValues(run: ProbedRun, step: number, reach = NEIGHBORS): Reply {
  const distances = Array.from({ length: reach + 1 }, (_, distance) => distance);
  const steps = distances.flatMap((distance) => [step + distance, step - distance]);
  const recording = recordSteps(run, steps);
  const values = listStepValues(recording, steps);
  if (values[0]?.step === step) return { steps: values };
  if (step > recording.lastStep && !recording.isCut) return { steps: [] };
  if (reach > 0) return showValues(run, step, 0);
  return { steps: [], notice: `Step ${step} is too large to record.` };
}

function answer(
  run: ProbedRun,
  question: Exclude<DebugQuestion, { kind: "values" }>,
): Reply {
  const { survey } = run;
  const { awaited, harmStep } = survey.violation ?? {};
  if (question.kind === "stall" && (awaited === undefined || harmStep !== undefined)) {
    return { steps: [] };
  }

  const isField = question.kind === "field";
  if (isField && question.path.length === 0) return { steps: [] };
  const lastStep = isField ? Math.min(question.step, run.lastStep) : run.lastStep;
  const isShort = lastStep <= SHORT_RUN_STEPS;
  const recording = recordRun(run, {
    lastStep,
    wants: () => isShort ? "contents" : "identities",
    askedStep: question.kind === "value" || isField ? question.step : undefined,
    watchedPart: isField && (question.place ?? "field") === "field" ? question : undefined,
  });
  const notice = recording.isCut && {
    notice: "This run is too large to record in full. " +
      `Questions cover only the steps before step ${recording.lastStep + 1}.`,
  };
  const findings = answerQuestion(new History(recording), question, survey);
  const isStart = !recording.isCut &&
    recording.turns.some(({ step, input }) => step === lastStep && input.kind === "start");
  if (isField && isStart && findings === undefined) {
    // No line removes a part that a restart has lost, so ask about the object that lacks it.
    return answer(run, { ...question, path: question.path.slice(0, -1) });
  }
  if (!findings?.facts.length) return { steps: [], ...notice };
  const steps = [findings.focus, ...findings.facts].flatMap((fact) => fact?.turn?.step ?? []);
  const detailed = isShort ? recording : recordSteps(run, steps);
  const findShown = ({ shown, turn }: Fact) =>
    detailed.turns.filter(({ step }) => step === turn?.step).flatMap(({ reports }) => reports)
      .find(({ id, code }) => id === shown?.id && code === shown.code);
  return {
    steps: listStepValues(detailed, steps, findings.focus && findShown(findings.focus)),
    answer: buildAnswer(findings, findShown),
    ...notice,
  };
}

/** Records only some steps, with the contents of their objects. */
function recordSteps(run: ProbedRun, steps: readonly number[]): Recording {
  const wants = (step: number) => steps.includes(step) ? "contents" : "nothing";
  return recordRun(run, { lastStep: Math.min(run.lastStep, Math.max(0, ...steps)), wants });
}
