import { allowsAction, type DeclaredWorld } from "../declared_world.ts";
import { parseScript, type ScenarioScript } from "../schedulers/script.ts";
import { scriptedPlan } from "../schedulers/scripted_plan.ts";
import type { Check, Plan, Scenario, ScriptedPlan, Suite } from "../suite.ts";
import type { Action } from "../types.ts";

/** A script together with its cluster. */
export interface ScriptedRun {
  readonly scenario: Scenario;
  readonly script: ScenarioScript;
}

/** An exercise that inherits the checks of an earlier one. */
export interface Heir {
  /** Scripts with other cluster sizes or faults are left out. */
  readonly world: DeclaredWorld;
  /** Takes the place of the earlier exercise's swarms. Default: only scripts are inherited. */
  readonly swarm?: Plan;
  /** Adapts a script to the heir's programs, or returns undefined to leave it out. */
  readonly adapt?: (run: ScriptedRun) => ScriptedRun | undefined;
}

/** The cluster of an inherited script. */
interface InheritedScenario extends Scenario {
  readonly inheritedFrom?: string;
}

/**
 * Returns an exercise's own checks together with those of an earlier exercise, which keep their
 * monitors and scripts. Two checks with the same name become one, in which each monitor watches its
 * own plans. Other inherited checks come last, with a weight of 1.
 */
export function inheritChecks(
  own: readonly Check[],
  earlier: Pick<Suite, "slug" | "checks">,
  heir: Heir,
): Check[] {
  const plans = new Set(earlier.checks.flatMap((check) => check.plans));
  // Checks that share a plan must still share it, or it would run once for each of them.
  const scripts = new Map(
    [...plans].map((plan) => [plan, inheritScript(plan, earlier.slug, heir)]),
  );
  const listScripts = (check: Check): Plan[] =>
    check.plans.flatMap((plan) => scripts.get(plan) ?? []);
  const extendedChecks = own.map((check): Check => {
    const inherited = earlier.checks.find(({ name }) => name === check.name);
    if (inherited === undefined) return check;
    const monitor: Check["monitor"] = (runContext, scenario: InheritedScenario) =>
      (scenario.inheritedFrom === earlier.slug ? inherited : check).monitor(runContext, scenario);
    return { ...check, monitor, plans: [...check.plans, ...listScripts(inherited)] };
  });
  const newChecks = earlier.checks
    .filter(({ name }) => !own.some((check) => check.name === name))
    .map((check): Check => {
      const swarm = check.plans.some(({ kind }) => kind === "swarm") ? heir.swarm : undefined;
      return { ...check, weight: 1, plans: [...listScripts(check), ...swarm ? [swarm] : []] };
    });
  return [...extendedChecks, ...newChecks.filter((check) => check.plans.length > 0)];
}

function inheritScript(plan: Plan, slug: string, heir: Heir): Plan | undefined {
  const { name, scenario, script } = plan as ScriptedPlan;
  if (script === undefined || !fitsWorld({ scenario, script }, heir.world)) return undefined;
  const { adapt = (run) => run } = heir;
  const run = adapt({ scenario, script });
  if (run === undefined) return undefined;
  const inheritedScenario: InheritedScenario = { ...run.scenario, inheritedFrom: slug };
  return scriptedPlan(`${name} (from ${slug})`, inheritedScenario, run.script);
}

/** The verbs of scripts that cause a fault under another name. */
const ACTIONS_BY_VERB: Readonly<Record<string, Action["kind"]>> = {
  power: "crash",
  partition: "cut",
};

function fitsWorld({ scenario: { nodes }, script }: ScriptedRun, world: DeclaredWorld): boolean {
  return nodes.length >= world.nodes.min && nodes.length <= world.nodes.max &&
    parseScript(script).every(({ verb, torn }) =>
      allowsAction(world, { kind: ACTIONS_BY_VERB[verb] ?? verb, torn } as Action)
    );
}
