import { hasFailingCalls, selectFailingCalls } from "@/engine/counterexamples/add_calls.ts";
import type { RepeatableRun } from "@/engine/counterexamples/find_stall.ts";
import { interceptCalls, type InterceptedCall } from "@/engine/counterexamples/intercept_calls.ts";
import { replay } from "@/engine/counterexamples/replay.ts";
import { createWorld } from "@/engine/schedulers/run_scenario.ts";
import type { MonitorFactory, Suite } from "@/engine/suite.ts";
import type { Monitor, NodeId, Violation } from "@/engine/types.ts";
import { runsProgram } from "@/engine/world/provided_code.ts";

/** A run with the monitor of its check. */
export interface CheckedRun extends RepeatableRun {
  readonly monitor: MonitorFactory | undefined;
  readonly exports: Suite["exports"];
}

/** What must be known about a run before it is recorded. */
export interface Survey {
  /** The nodes that run the program. */
  readonly nodes: readonly NodeId[];
  /** The same, without those that crash and never come back. */
  readonly survivors: readonly NodeId[];
  readonly lastStep: number;
  readonly violation?: Violation;
  /** The node of the step that the violation blames, or "". */
  readonly failedNode: NodeId;
  /**
   * The check's own calls of the program that show its failure, counted from 0. The others stay
   * unrecorded, since they would reveal what the grader tries.
   */
  readonly failingCalls: ReadonlySet<number>;
  /** The last step whose effects the monitor has seen. */
  readonly lastJudgedStep: number;
}

/** Replays a run until its check fails. */
export function surveyRun(run: CheckedRun): Survey {
  const monitor = run.monitor?.(run.runContext, run.scenario);
  const nodesByStep: NodeId[] = [];
  let lastJudgedStep = 0;
  const watcher: Monitor = {
    observe(moment, observation) {
      nodesByStep[moment.step] = moment.node;
      const isInput = ["deliver", "fire", "command"].includes(observation.kind);
      lastJudgedStep = moment.step - Number(isInput);
      return monitor?.observe(moment, observation);
    },
    finish() {
      lastJudgedStep = world.step;
      return monitor?.finish?.();
    },
  };
  const world = createWorld({ ...run, monitors: [watcher] });
  replay(world, run.schedule);
  const nodes = world.nodes.filter((_, index) => runsProgram(world.states[index].provided));
  const survivors = nodes.filter((node) => !world.states[world.indexOf(node)].provided?.staysDown);
  const [violation] = world.violations;
  const failingCalls = new Set(violation && listFailingCalls(run, violation));
  const failedNode = nodesByStep[violation?.steps.at(-1) ?? world.step] ?? "";
  const lastStep = world.step;
  return { nodes, survivors, lastStep, violation, failedNode, failingCalls, lastJudgedStep };
}

function listFailingCalls(run: CheckedRun, violation: Violation): number[] {
  if (!hasFailingCalls(violation)) return [];
  const calls: { name: string; object?: number; index: number }[] = [];
  const monitor = createMonitor(run, ({ name, object, proceed }) => {
    calls.push({ name, object, index: calls.length });
    return proceed();
  });
  const world = createWorld({ ...run, monitors: [monitor!] });
  replay(world, run.schedule);
  if (world.violations[0]?.message !== violation.message) return [];
  return selectFailingCalls(calls, violation).map(({ index }) => index);
}

/**
 * Creates the check's monitor, whose own calls of the program go through `onCall`. It no longer sees
 * the fields of the program's objects, so it may judge differently.
 */
export function createMonitor(
  { monitor, runContext, scenario, exports }: CheckedRun,
  onCall: (call: InterceptedCall) => unknown,
): Monitor | undefined {
  return monitor?.(
    { ...runContext, guest: interceptCalls(runContext.guest, exports, onCall) },
    scenario,
  );
}
