import { listChecksOf } from "@/engine/check_plans.ts";
import { shrink } from "@/engine/counterexamples/shrink.ts";
import { NO_EXCEPTION } from "@/engine/no_exception.ts";
import { createWorld, replayScenario } from "@/engine/schedulers/run_scenario.ts";
import type { ScenarioScript } from "@/engine/schedulers/script.ts";
import { scriptedPlan } from "@/engine/schedulers/scripted_plan.ts";
import { type RunContext, type Scenario, scenarioOfRun, type Suite } from "@/engine/suite.ts";
import type { Failure } from "./find_failure.ts";
import { type ScriptDetails, writeScript } from "./write_script.ts";

/** A failure, as a script for the grader. */
export interface Finding {
  /** Name of the check that fails. */
  readonly check: string;
  readonly message: string;
  readonly scenario: Scenario;
  /** Where the grader gets this scenario. */
  readonly scenarioInWords: string;
  readonly script: ScenarioScript;
  /** False if the script passes with the site's seed, as it may if the program uses `random()`. */
  readonly isReproduced: boolean;
}

/** Simplest first. */
const SCRIPT_DETAILS: readonly ScriptDetails[] = [
  { hasTimes: false, hasNames: false },
  { hasTimes: false, hasNames: true },
  { hasTimes: true, hasNames: false },
  { hasTimes: true, hasNames: true },
];

/** Shrinks a failure, and finds the simplest script that repeats it with the seed of `runContext`. */
export function explainFailure(suite: Suite, failure: Failure, runContext: RunContext): Finding {
  const { plan } = failure;
  const scenario = scenarioOfRun(plan, failure.seed);
  const options = { ...failure, runContext, scenario };
  const check = listChecksOf(suite.checks, plan).find(({ monitor }) =>
    replayScenario({ ...options, monitor: monitor(runContext, scenario), eventsMax: 0 }).violation
  );
  const allowedFaults = suite.world?.faults;
  const shrunk = shrink({ ...options, keepsSeed: true, monitor: check?.monitor, allowedFaults });
  if (shrunk === undefined) throw new Error(`Cannot reproduce a failure in plan ${plan.name}`);
  const scripts = SCRIPT_DETAILS.map((details) =>
    writeScript(createWorld({ ...options, monitors: [] }), shrunk.schedule, details)
  );
  const script = scripts.find((script) => {
    const result = scriptedPlan("found", scenario, script)
      .run(runContext, check === undefined ? [] : [check.monitor]);
    return (check === undefined ? result.exception : result.found[0]) !== undefined;
  });
  const access = plan.scenarioOf ? `scenarioOfRun(plan, ${failure.seed})` : "plan.scenario";
  return {
    check: (check ?? NO_EXCEPTION).name,
    message: shrunk.violation.message,
    scenario,
    scenarioInWords: `${scenario.nodes.join(" ")}; ${access} of the plan "${plan.name}"`,
    script: script ?? scripts.at(-1)!,
    isReproduced: script !== undefined,
  };
}
