import { listPlans } from "@/engine/check_plans.ts";
import { type DeclaredWorld, OUTAGE_MS_MAX } from "@/engine/declared_world.ts";
import { findEnding } from "@/engine/schedulers/find_ending.ts";
import { isRandomPlan } from "@/engine/schedulers/sort_plans_by_cost.ts";
import { OUTAGES } from "@/engine/schedulers/swarm/outages.ts";
import { isService } from "@/engine/service/service_suite.ts";
import type { Plan, RunContext, Suite } from "@/engine/suite.ts";
import { RunMeter } from "./run_meter.ts";

interface MeasuredRun {
  readonly plan: Plan;
  readonly meter: RunMeter;
}

/** One thing that a task's "Limits" allow. */
interface Limit {
  /** Completes "a run has": "9 nodes". */
  readonly what: string;
  readonly isReached: (run: MeasuredRun) => boolean;
  /** Returns what a run has instead, if that is more than the limit allows. */
  readonly findExcess?: (run: MeasuredRun) => string | false;
}

/**
 * Makes all runs of a hidden suite, and compares them with its world. Some run must reach each
 * limit, and none may exceed it. Searches are left out, since they have no single runs.
 */
export function checkLimits(suite: Suite, runContext: RunContext): string[] {
  const { slug, world, checks } = suite;
  if (world === undefined) return [];
  const runs = listPlans(checks).filter(({ kind }) => kind !== "search")
    .flatMap((plan) =>
      measureRuns(plan, { ...runContext, ending: findEnding(suite, plan, runContext) })
    );
  // The author of a service chooses neither its runs nor its largest numbers.
  const missed = (isService(suite) ? [] : listLimits(world)).filter(({ isReached }) =>
    !runs.some(isReached)
  )
    .map(({ what }) => `no run has ${what}: add one, or change the world`);
  const exceeded = runs.flatMap((run) =>
    listExcesses(world, run).map((excess) =>
      `a run of "${run.plan.name}" has ${excess}, which the world excludes`
    )
  );
  return [...missed, ...new Set(exceeded)].map((complaint) => `graders/${slug}: ${complaint}`);
}

/** Returns what a run has although its world excludes it: "clock jump", "more than 9 nodes". */
export function listExcesses(world: DeclaredWorld, run: MeasuredRun): string[] {
  return [
    ...listLimits(world).flatMap(({ findExcess }) => findExcess?.(run) || []),
    ...[...run.meter.faults].filter((fault) =>
      !world.faults.includes(fault) && !(fault === "crash" && world.lostNodes !== undefined)
    ),
  ];
}

function measureRuns(plan: Plan, runContext: RunContext): MeasuredRun[] {
  const runs: MeasuredRun[] = [];
  const createRecorder = (): RunMeter => {
    const meter = new RunMeter(runContext.guest);
    runs.push({ plan, meter });
    return meter;
  };
  plan.run({ ...runContext, createRecorder }, [() => ({ observe: () => undefined })]);
  return runs;
}

function listLimits(world: DeclaredWorld): Limit[] {
  const { nodes, faults, commands, outageMsMax = OUTAGE_MS_MAX } = world;
  const { countMax, backlogMax } = commands ?? {};
  return [
    ...faults.map((fault): Limit => ({
      what: fault,
      isReached: ({ meter }) => meter.faults.has(fault),
    })),
    {
      what: `only ${nodes.min} nodes`,
      isReached: ({ meter }) => meter.nodeCount === nodes.min,
      findExcess: ({ meter }) => meter.nodeCount < nodes.min && `only ${meter.nodeCount} nodes`,
    },
    ...limitCount("nodes", nodes.max, (meter) => meter.nodeCount),
    ...limitCount("commands", countMax, (meter) => meter.commandIds.size),
    ...limitCount("open commands", backlogMax, (meter) => meter.backlog).map((limit): Limit => ({
      ...limit,
      // A swarm keeps this limit itself, and its clients may give up on a command.
      findExcess: (run) => run.plan.kind !== "swarm" && limit.findExcess!(run),
    })),
    ...OUTAGES.filter((kind) => faults.includes(kind)).flatMap((kind) =>
      limitCount(`ms of one ${kind}`, outageMsMax, (meter) => meter.outagesMs.get(kind) ?? 0)
    ).map((limit): Limit => ({
      ...limit,
      what: `${limit.what} at random`,
      isReached: (run) => isRandomPlan(run.plan) && limit.isReached(run),
    })),
  ];
}

function limitCount(
  unit: string,
  max: number | undefined,
  measure: (meter: RunMeter) => number,
): Limit[] {
  if (max === undefined) return [];
  return [{
    what: `${max} ${unit}`,
    isReached: ({ meter }) => measure(meter) >= max,
    findExcess: ({ meter }) => measure(meter) > max && `more than ${max} ${unit}`,
  }];
}
