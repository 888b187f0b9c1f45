import { runScript, type ScenarioScript } from "@/engine/schedulers/script.ts";
import type { Context } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { type RunSetup, startRun } from "@/lib/scene/run_moves.ts";

/**
 * A run that tests a claim: the events, what the nodes observed, and whether the claim was true.
 */
export interface ClaimRun {
  readonly name: string;
  readonly lines: readonly string[];
  readonly holds: boolean;
}

/** Returns a small cluster that runs the given program, on a network without faults. */
export function createRunSetup<Program>(
  create: (context: Context) => Program,
  ...nodes: readonly string[]
): RunSetup {
  return { nodes, spawn: (context) => create(context) as never, seed: 1 };
}

/** Runs a script on a new cluster. */
export function runScriptOnNewCluster(setup: RunSetup, script: ScenarioScript): World {
  const { world } = startRun(setup);
  runScript(world, script);
  return world;
}
