import type { RepeatableRun } from "@/engine/counterexamples/find_stall.ts";
import { replay } from "@/engine/counterexamples/replay.ts";
import { createWorld } from "@/engine/schedulers/run_scenario.ts";
import type { MonitorFactory } from "@/engine/suite.ts";
import type { Monitor, NodeId, Violation } from "@/engine/types.ts";
import { runsProgram } from "@/engine/world/provided_code.ts";

/** A run with the monitor of its check. */
export interface CheckedRun extends RepeatableRun {
  readonly monitor: MonitorFactory | undefined;
}

/** What must be known about a run before it is recorded. */
export interface Survey {
  /** The nodes that run the program. */
  readonly nodes: readonly NodeId[];
  readonly lastStep: number;
  readonly violation?: Violation;
  /** Number of calls of the monitor. The last one has found the violation, if there is one. */
  readonly monitorCallCount: number;
  /** The last step whose effects the monitor has seen. */
  readonly lastJudgedStep: number;
}

/** Replays a run until its check fails. */
export function surveyRun(run: CheckedRun): Survey {
  const monitor = run.monitor?.(run.runContext, run.scenario);
  let monitorCallCount = 0;
  let lastJudgedStep = 0;
  const counter: Monitor = {
    observe(moment, observation) {
      monitorCallCount++;
      const isInput = ["deliver", "fire", "command"].includes(observation.kind);
      lastJudgedStep = moment.step - Number(isInput);
      return monitor?.observe(moment, observation);
    },
    finish() {
      monitorCallCount++;
      lastJudgedStep = world.step;
      return monitor?.finish?.();
    },
  };
  const world = createWorld({ ...run, monitors: [counter] });
  replay(world, run.schedule);
  const nodes = world.nodes.filter((_, index) => {
    const { provided } = world.states[index];
    return runsProgram(provided) && !provided?.staysDown;
  });
  const [violation] = world.violations;
  return { nodes, lastStep: world.step, violation, monitorCallCount, lastJudgedStep };
}
