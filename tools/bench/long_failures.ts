import { shrink } from "@/engine/counterexamples/shrink.ts";
import { walkScenario } from "@/engine/schedulers/run_scenario.ts";
import { PROFILES } from "@/engine/world/fault_profile.ts";
import { Recorder } from "@/engine/world/recorder.ts";
import { evaluateRaft } from "@/tests/rafts/evaluate_raft.ts";
import { RAFT_CHECKS, type RaftCheck } from "@/tests/rafts/raft_checks.ts";
import { createRaftScenario, createRunContext } from "@/tests/rafts/create_raft_scenario.ts";
import { WRONG_RAFTS } from "@/tests/rafts/wrong_rafts.ts";

/**
 * Number of seeds tried for each incorrect Raft program, to find its longest failing random walk.
 */
const SEED_COUNT = 25;

export interface ShrunkWalk {
  readonly actionsAfter: number;
  readonly milliseconds: number;
}

/**
 * Shrinks the longest failing random walk, of up to 1,000 actions, of each incorrect Raft program.
 */
export function shrinkLongFailures(): ShrunkWalk[] {
  return WRONG_RAFTS.flatMap(({ fails, mutations, nodeCount = 3, script }) => {
    if (script !== undefined || fails === "no-exception") return [];
    const context = createRunContext(evaluateRaft(mutations));
    const monitor = () => RAFT_CHECKS[fails as RaftCheck](nodeCount);
    const scenario = createRaftScenario(nodeCount, PROFILES.chaos);
    let longestFailure: { seed: number; schedule: Recorder["schedule"] } | undefined;
    for (let seed = 0; seed < SEED_COUNT; seed++) {
      const recorder = new Recorder(context.guest);
      const world = walkScenario({
        runContext: context,
        scenario,
        seed,
        monitors: [monitor()],
        recorder,
      });
      const { schedule } = recorder;
      if (world.violations[0] === undefined) continue;
      if (schedule.length > (longestFailure?.schedule.length ?? 0)) {
        longestFailure = { seed, schedule };
      }
    }
    if (longestFailure === undefined) return [];
    const startMs = performance.now();
    const shrunk = shrink({ runContext: context, scenario, monitor, ...longestFailure });
    return [{
      actionsAfter: shrunk?.schedule.length ?? Infinity,
      milliseconds: performance.now() - startMs,
    }];
  });
}
