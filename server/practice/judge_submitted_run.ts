import { TASK_RUN_LIMITS, TASK_RUN_LIMITS_TEXT } from "@/lib/raft_lab/task_outcome.ts";
import type { Learner } from "@/server/learners/request_context.ts";
import type { PracticeContext } from "./task_runs.ts";
import { readJsonBody } from "@/server/http/read_body.ts";
import { explainTooLarge } from "@/server/http/explain_too_large.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { readValidActions } from "./judge_run.ts";
import { type BreakSolution, findFewestSteps } from "./solutions.ts";

/** A "Break it" task with its solution, for judging a learner's run. */
interface JudgedTask extends BreakSolution {
  /** Name under which results are stored. */
  readonly name: string;
  /** Returns the number of actions until a property broke; undefined if none did. */
  readonly countStepsToFailure: (actions: string) => Promise<number | undefined>;
}

/**
 * Judges and stores the run in a request's body, `{ actions }`. The response explains the mistake,
 * and compares numbers of steps: of this run, of the learner's best (`own`), and of the best of all
 * known runs with this one (`fewest`) and before it (`previous`).
 */
export async function judgeSubmittedRun(
  ctx: PracticeContext,
  { name, countStepsToFailure, run, mistake }: JudgedTask,
  ensureLearner: () => Promise<{ learner: Learner; headers: Headers }>,
): Promise<Response> {
  const { taskRuns } = ctx.state.services;
  const { actions } = await readJsonBody(ctx.req).catch(explainTooLarge(TASK_RUN_LIMITS_TEXT));
  const { learner, headers } = await ensureLearner();
  await taskRuns.countRequest(learner.id);
  const steps = await countStepsToFailure(String(actions));
  if (steps === undefined) throw explainRejectedRun(String(actions));
  const previous = findFewestSteps({ name, run }, await taskRuns.records());
  await taskRuns.add(learner, { task: name, steps, actions: String(actions) });
  const ownSteps = (await taskRuns.list(learner.id)).find(({ task }) => task === name)!.steps;
  const fewest = Math.min(steps, previous);
  headers.set("Cache-Control", "no-store");
  return ctx.json({ steps, own: ownSteps, fewest, previous, mistake }, { headers });
}

/** Matches a step in the lab's links, however late it is. */
const STEP_PATTERN = /^\d+[a-z]/;

function explainRejectedRun(actions: string): RequestError {
  const words = actions.split(".");
  const isTooLong = words.length > TASK_RUN_LIMITS.steps ||
    parseInt(words.at(-1)!) > TASK_RUN_LIMITS.durationMs;
  if (isTooLong && words.every((word) => STEP_PATTERN.test(word))) {
    return new RequestError(422, "run-too-long", TASK_RUN_LIMITS_TEXT);
  }
  return readValidActions(actions) === undefined
    ? new RequestError(422, "invalid-run", "Send { actions } as in the lab's links: 240x1.300c12.")
    : new RequestError(422, "nothing-breaks", `Nothing breaks in time. ${TASK_RUN_LIMITS_TEXT}`);
}
