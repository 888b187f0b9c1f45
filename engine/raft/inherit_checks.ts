import { listMonitoredPlans, listPlans } from "../check_plans.ts";
import { allowsAction, type DeclaredWorld } from "../declared_world.ts";
import { parseScript, type ScenarioScript } from "../schedulers/script.ts";
import { scriptedPlan } from "../schedulers/scripted_plan.ts";
import type {
  Check,
  MonitoredPlan,
  MonitorFactory,
  Plan,
  Scenario,
  ScriptedPlan,
  Suite,
} from "../suite.ts";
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
  /** Adapts the inherited monitors of a check to the heir's programs. */
  readonly adaptMonitor?: (monitor: MonitorFactory, checkName: string) => MonitorFactory;
}

/**
 * Returns an exercise's own checks together with those of an earlier exercise, which keep their
 * monitors and scripts. Two checks with the same name become one, in which each monitor watches its
 * own plans. Other inherited checks come last.
 */
export function inheritChecks(
  own: readonly Check[],
  earlier: Pick<Suite, "slug" | "checks">,
  heir: Heir,
): Check[] {
  const { adaptMonitor = (monitor) => monitor } = heir;
  // Checks that share a plan must still share it, or it would run once for each of them.
  const scripts = new Map(
    listPlans(earlier.checks).map((plan) => [plan, inheritScript(plan, earlier.slug, heir)]),
  );
  const listScripts = (check: Check): MonitoredPlan[] =>
    listMonitoredPlans(check).flatMap(({ plan, monitor }) => {
      const script = scripts.get(plan);
      return script ? { plan: script, monitor: adaptMonitor(monitor, check.name) } : [];
    });
  const extendedChecks = own.map((check): Check => {
    const inherited = earlier.checks.find(({ name }) => name === check.name);
    return inherited ? { ...check, plans: [...check.plans, ...listScripts(inherited)] } : check;
  });
  const newChecks = earlier.checks
    .filter(({ name }) => !own.some((check) => check.name === name))
    .map((check): Check => {
      const hasSwarm = listPlans([check]).some(({ kind }) => kind === "swarm");
      const swarms = hasSwarm && heir.swarm ? [heir.swarm] : [];
      const monitor = adaptMonitor(check.monitor, check.name);
      return { ...check, monitor, plans: [...listScripts(check), ...swarms] };
    });
  return [...extendedChecks, ...newChecks.filter((check) => check.plans.length > 0)];
}

function inheritScript(plan: Plan, slug: string, heir: Heir): Plan | undefined {
  const { name, scenario, script } = plan as ScriptedPlan;
  if (script === undefined || !fitsWorld({ scenario, script }, heir.world)) return undefined;
  const { adapt = (run) => run } = heir;
  const run = adapt({ scenario, script });
  return run && scriptedPlan(`${name} (from ${slug})`, run.scenario, run.script);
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
