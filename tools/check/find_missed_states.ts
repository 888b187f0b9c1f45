import { listPlans } from "@/engine/check_plans.ts";
import { createWorld } from "@/engine/schedulers/run_scenario.ts";
import { runScript, ScriptError } from "@/engine/schedulers/script.ts";
import type { RunContext, ScriptedPlan, Suite } from "@/engine/suite.ts";
import type { Moment, Monitor, Observation } from "@/engine/types.ts";
import type { Guest } from "@/engine/world/guest.ts";

/** A comment that says which state a script has reached: see "Scripts" in docs/suites.md. */
const EXPECTATION = /^\s*# @expect (?<node>\S+) (?<kind>\S+)(?: (?<fields>\{.*\}))?\s*$/;

/**
 * Runs a suite's scripts on the solution, and checks their `# @expect` comments. Returns an error
 * for each script that does not reach a state for which it was written.
 */
export function findMissedStates(suite: Suite, solution: Guest, seed: number): string[] {
  const { slug, checks } = suite;
  const stats = { schedules: 0, events: 0, states: 0 };
  const runContext = { guest: solution, seed, slug, stats };
  const plans = listPlans(checks) as ScriptedPlan[];
  return plans.filter(({ script }) => script !== undefined).flatMap((plan) => {
    const problem = findMissedState(plan, runContext);
    if (problem === undefined) return [];
    return [`with the solution, the script "${plan.name}" ${problem}. Fix the script`];
  });
}

function findMissedState(plan: ScriptedPlan, runContext: RunContext): string | undefined {
  const { scenario, script = "" } = plan;
  const observer = new LastObservations();
  const world = createWorld({
    runContext,
    scenario,
    seed: runContext.seed,
    monitors: [],
    observer,
  });
  for (const [index, line] of script.split("\n").entries()) {
    const problem = line.includes("@expect")
      ? observer.findDifference(line)
      : findScriptError(() => runScript(world, line));
    if (problem !== undefined) return `stops at line ${index + 1}, "${line.trim()}": ${problem}`;
  }
}

function findScriptError(run: () => void): string | undefined {
  try {
    run();
  } catch (error) {
    if (!(error instanceof ScriptError)) throw error;
    return "it cannot happen";
  }
}

/** Keeps each node's last observation of each kind, until an expectation has used it. */
class LastObservations implements Monitor {
  readonly #observations = new Map<string, Observation>();

  observe({ node }: Moment, observation: Observation): undefined {
    this.#observations.set(`${node} ${observation.kind}`, observation);
  }

  findDifference(comment: string): string | undefined {
    const { node, kind, fields = "{}" } = EXPECTATION.exec(comment)?.groups ?? {};
    if (node === undefined) return 'expected "# @expect NODE KIND", and then fields as JSON';
    const last = this.#observations.get(`${node} ${kind}`);
    this.#observations.delete(`${node} ${kind}`);
    if (last === undefined) return `${node} has no new ${kind}`;
    return hasFields(last, JSON.parse(fields)) ? undefined : `the last is ${JSON.stringify(last)}`;
  }
}

/** Returns whether a value has all the expected fields, at any depth. Arrays must be equally long. */
function hasFields(value: unknown, expected: unknown): boolean {
  if (typeof expected !== "object" || expected === null) return value === expected;
  if (typeof value !== "object" || value === null) return false;
  if (Array.isArray(expected) && (value as unknown[]).length !== expected.length) return false;
  return Object.entries(expected).every(([key, field]) =>
    hasFields((value as Record<string, unknown>)[key], field)
  );
}
