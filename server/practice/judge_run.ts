import { createRaftNode } from "@/engine/raft/create_raft_node.ts";
import type { BreakTaskName } from "@/lib/raft_lab/break_tasks.ts";
import {
  createDailyLabState,
  createLabSetup,
  createTaskLabState,
  LAB_SEED,
} from "@/lib/raft_lab/lab.ts";
import { type HandlerCall, recordCluster } from "@/lib/raft_lab/record_cluster.ts";
import { DAILY_RUN_END_MS, findTaskOutcome, TASK_RUN_LIMITS } from "@/lib/raft_lab/task_outcome.ts";
import { decodeActions } from "@/lib/raft_lab/timed_actions.ts";
import { Simulation, type SimulationSetup, type TimedAction } from "@/lib/scene/simulation.ts";
import { giveWay } from "@/server/give_way.ts";
import { loadTaskProgram } from "./daily_task.ts";
import type { RaftMistake } from "./raft_mistake.ts";

/** Simulated time between checks of the outcome. */
const JUDGE_INTERVAL_MS = 100;

/**
 * Simulates a learner's run of a "Break it" task. Returns the number of actions until a property
 * broke, or undefined if none breaks within the limits, or the run is invalid.
 *
 * @param actionsText Actions in the format of the lab's links.
 */
export function judgeTaskRun(
  task: BreakTaskName,
  actionsText: string,
): Promise<number | undefined> {
  return countStepsToFailure(createLabSetup(createTaskLabState(task)), actionsText);
}

/** Like `judgeTaskRun`, for the task of a day. */
export function judgeDailyRun(
  task: Pick<RaftMistake, "servers" | "code">,
  actionsText: string,
): Promise<number | undefined> {
  const setup = createLabSetup(createDailyLabState({ date: "", servers: task.servers }));
  const guest = () => loadTaskProgram(task);
  return countStepsToFailure({ ...setup, spawn: createRaftNode, guest }, actionsText);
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
  const isValidDuration = Number.isInteger(untilMs) && untilMs >= 0 && untilMs <= DAILY_RUN_END_MS;
  if (actions === undefined || !isValidDuration) return undefined;
  const { servers } = task;
  return recordCluster(loadTaskProgram(task), { servers, seed: LAB_SEED, actions, untilMs });
}

/** Returns undefined if the text is not a run, or has too many steps. */
export function readValidActions(actionsText: string): TimedAction[] | undefined {
  const actions = decodeActions(actionsText);
  return actions !== undefined && actions.length <= TASK_RUN_LIMITS.steps ? actions : undefined;
}

async function countStepsToFailure(
  setup: SimulationSetup,
  actionsText: string,
): Promise<number | undefined> {
  const actions = readValidActions(actionsText);
  if (actions === undefined) return undefined;
  const simulation = new Simulation({ ...setup, describe: () => "" });
  simulation.load(actions, 0);
  while (findTaskOutcome(simulation).kind === "open") {
    simulation.advanceTo(simulation.nowMs + JUDGE_INTERVAL_MS);
    await giveWay();
  }
  const outcome = findTaskOutcome(simulation);
  return outcome.kind === "won" ? outcome.actions.length : undefined;
}
