import type { BreakTaskName } from "@/lib/raft_lab/break_tasks.ts";
import { createLabSetup, createTaskLabState, LAB_SEED } from "@/lib/raft_lab/lab.ts";
import { createCourseProgramMonitors } from "@/lib/raft_lab/properties.ts";
import { type HandlerCall, recordCluster, simulateCluster } from "@/lib/raft_lab/record_cluster.ts";
import { decodeActions } from "@/lib/raft_lab/timed_actions.ts";
import { Simulation, type TimedAction } from "@/lib/scene/simulation.ts";
import { fitsTaskRunLimits, TASK_RUN_LIMITS } from "@/lib/task_run_limits.ts";
import { loadTaskProgram } from "./daily_task.ts";
import type { RaftMistake } from "./raft_mistake.ts";

/** Simulated time between two checks of the properties. */
const JUDGE_INTERVAL_MS = 5;
/**
 * Maximum duration of a run that is recorded for the lab, which requests two seconds more than it
 * shows.
 */
const RECORDED_MS_MAX = TASK_RUN_LIMITS.stepAtMs + 2_000;

/**
 * Simulates a learner's run of a "Break it" task. Returns the number of actions until a property
 * broke, or undefined if all properties hold or the run is invalid.
 *
 * @param actionsText Actions in the format of the lab's links.
 */
export function judgeTaskRun(task: BreakTaskName, actionsText: string): number | undefined {
  return countStepsToFailure(actionsText, (opening) =>
    new Simulation({
      ...createLabSetup(createTaskLabState(task)),
      opening,
      goals: [{ text: "" }],
      describe: () => "",
    }));
}

/** Like `judgeTaskRun`, for the task of a day. */
export function judgeDailyRun(
  task: Pick<RaftMistake, "servers" | "code">,
  actionsText: string,
): number | undefined {
  const { servers } = task;
  return countStepsToFailure(
    actionsText,
    (actions) =>
      simulateCluster(
        loadTaskProgram(task),
        { servers, seed: LAB_SEED, actions },
        { monitors: () => createCourseProgramMonitors(servers), describe: () => "" },
      ),
  );
}

/**
 * Returns what the program of a day's task did in a run; undefined if the run is invalid. The lab
 * shows this without knowing the program, which would give the mistake away.
 */
export function recordDailyRun(
  task: Pick<RaftMistake, "servers" | "code">,
  { actions: actionsText, untilMs }: { readonly actions: string; readonly untilMs: number },
): readonly HandlerCall[] | undefined {
  const actions = readValidActions(actionsText);
  const isValidDuration = Number.isInteger(untilMs) && untilMs >= 0 && untilMs <= RECORDED_MS_MAX;
  if (actions === undefined || !isValidDuration) return undefined;
  const { servers } = task;
  return recordCluster(loadTaskProgram(task), { servers, seed: LAB_SEED, actions, untilMs });
}

/** Returns undefined if the text is not a run, or the run is too long. */
export function readValidActions(actionsText: string): TimedAction[] | undefined {
  const actions = decodeActions(actionsText);
  return actions !== undefined && fitsTaskRunLimits(actions) ? actions : undefined;
}

function countStepsToFailure(
  actionsText: string,
  simulate: (actions: readonly TimedAction[]) => Simulation,
): number | undefined {
  const actions = readValidActions(actionsText);
  if (actions === undefined) return undefined;
  const endMs = actions.at(-1)?.atMs ?? 0;
  const simulation = simulate(actions);
  const { world } = simulation;
  while (
    simulation.nowMs < endMs + TASK_RUN_LIMITS.afterLastStepMs && world.exception === undefined
  ) {
    simulation.advanceTo(simulation.nowMs + JUDGE_INTERVAL_MS);
    if (world.violations.every((violation) => violation === undefined)) continue;
    return actions.filter(({ atMs }) => atMs <= simulation.nowMs).length;
  }
  return undefined;
}
