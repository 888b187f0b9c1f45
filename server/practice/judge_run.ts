import { Simulation, type TimedAction } from "@/islands/figures/kit/scene/simulation.ts";
import type { BreakTaskName } from "@/islands/raft_lab/break_tasks.ts";
import { createLabSetup, createTaskLabState, LAB_SEED } from "@/islands/raft_lab/lab.ts";
import { createCourseProgramMonitors } from "@/islands/raft_lab/properties.ts";
import { decodeActions } from "@/islands/raft_lab/timed_actions.ts";
import { type HandlerCall, recordCluster, simulateCluster } from "@/islands/run/record_cluster.ts";
import type { RaftMistake } from "@/lib/raft_mistake.ts";
import { loadTaskProgram } from "./daily_task.ts";

/**
 * Maximum number of actions in a submitted run. Simulating a run blocks the server's other
 * requests.
 */
const ACTIONS_MAX = 60;
/** Latest time of an action in a submitted run. */
const ACTION_AT_MS_MAX = 10_000;
/** Time after the last action in which a broken property still counts. */
const JUDGED_AFTER_LAST_ACTION_MS = 1_000;
/** Simulated time between two checks of the properties. */
const JUDGE_INTERVAL_MS = 5;
/**
 * Maximum duration of a run that is recorded for the lab, which requests two seconds more than it
 * shows.
 */
const RECORDED_MS_MAX = ACTION_AT_MS_MAX + 2_000;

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
      simulateCluster(loadTaskProgram(task), { servers, seed: LAB_SEED, actions }, {
        monitors: () => createCourseProgramMonitors(servers),
        describe: () => "",
      }),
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

function readValidActions(actionsText: string): TimedAction[] | undefined {
  const actions = decodeActions(actionsText);
  const isWithinLimits = actions !== undefined && actions.length <= ACTIONS_MAX &&
    (actions.at(-1)?.atMs ?? 0) <= ACTION_AT_MS_MAX;
  return isWithinLimits ? actions : undefined;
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
  while (simulation.nowMs < endMs + JUDGED_AFTER_LAST_ACTION_MS && world.exception === undefined) {
    simulation.advanceTo(simulation.nowMs + JUDGE_INTERVAL_MS);
    if (world.violations.every((violation) => violation === undefined)) continue;
    return actions.filter(({ atMs }) => atMs <= simulation.nowMs).length;
  }
  return undefined;
}
