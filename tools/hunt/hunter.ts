import { listPlans } from "@/engine/check_plans.ts";
import { isRandomPlan, sortPlansByCost } from "@/engine/schedulers/sort_plans_by_cost.ts";
import type { Plan, RunContext, Suite } from "@/engine/suite.ts";
import { type Guest, GuestError } from "@/engine/world/guest.ts";
import { deriveSeed } from "@/engine/world/random.ts";
import type { Workload } from "./calm_run.ts";
import { explainFailure, type Finding } from "./explain_failure.ts";
import { combineChecks, type Failure, findFailure, type RanOut } from "./find_failure.ts";
import { findWorkloads } from "./find_workloads.ts";
import { placeFaults, type PlacementCounts } from "./place_faults.ts";

export interface HunterOptions {
  readonly suite: Suite;
  /** The site's seed. */
  readonly seed: number;
  /** Number of other seeds, and factor for the budget of placed faults. */
  readonly effort: number;
  /** Loads a program. Throws `GuestError`. */
  readonly load: (source: string) => Guest;
  /** Source code of the solution. */
  readonly solution: string;
}

/** Factor for the budgets of swarms with other seeds. */
const SWARM_EFFORT = 2;
/** Budget of one program for placed faults, at an effort of 1: see `World.work`. */
const PLACEMENT_WORK = 400_000;

/** Tests programs of one exercise: like the site, and then much harder. */
export class Hunter {
  readonly #options: HunterOptions;
  readonly #plans: readonly Plan[];
  readonly #workloads: readonly { readonly plan: Plan; readonly workload: Workload }[];
  readonly #counts: PlacementCounts = { singlesTried: 0, singles: 0, pairsTried: 0, pairs: 0 };
  #attackCount = 0;

  constructor(options: HunterOptions) {
    this.#options = options;
    this.#plans = sortPlansByCost(listPlans(options.suite.checks));
    this.#workloads = this.#plans.flatMap((plan) =>
      options.effort === 0 || !plan.world?.faults.length
        ? []
        : findWorkloads(plan, plan.world, this.#createContext(options.solution))
          .map((workload) => ({ plan, workload }))
    );
  }

  /** Returns whether a program passes the hidden suite with the site's seed. */
  passes(source: string): boolean {
    try {
      const runContext = this.#createContext(source);
      runContext.guest.instantiate();
      return findFailure(this.#options.suite, this.#plans, runContext) === undefined;
    } catch (error) {
      if (!(error instanceof GuestError)) throw error;
      return false;
    }
  }

  /** Looks for a failure with placed faults, other seeds and larger budgets. */
  attack(source: string): Finding | RanOut | undefined {
    const { suite, seed, effort } = this.#options;
    const runContext = this.#createContext(source);
    const randomPlans = this.#plans.filter(isRandomPlan);
    this.#attackCount++;
    let result: Failure | RanOut | undefined = this.#placeFaults(runContext);
    for (let number = 0; number < effort && result === undefined; number++) {
      const other = { ...runContext, seed: deriveSeed(seed, "hunt", number), effort: SWARM_EFFORT };
      result = findFailure(suite, randomPlans, other);
    }
    return result && "schedule" in result ? explainFailure(suite, result, runContext) : result;
  }

  /** Describes the work of all calls of `attack`. */
  describeAttacks(): string {
    const { effort } = this.#options;
    if (effort === 0) return "No other seeds and no placed faults, since the effort is 0.";
    const { singlesTried, singles, pairsTried, pairs } = this.#counts;
    const placement = this.#workloads.length === 0
      ? "no placed faults, which need a swarm with faults"
      : `together ${singlesTried} of ${singles} single faults and ${pairsTried} of ${pairs} ` +
        `pairs in ${this.#workloads.length} calm runs each`;
    return `${this.#attackCount} programs got the random plans with ${effort} more ` +
      `${effort === 1 ? "seed" : "seeds"} and ${SWARM_EFFORT} times the swarm's budget, ` +
      `and ${placement}.`;
  }

  #placeFaults(runContext: RunContext): Failure | undefined {
    const { suite, effort } = this.#options;
    for (const { plan, workload } of this.#workloads) {
      const run = placeFaults({
        runContext,
        workload,
        allowed: plan.world!.faults,
        monitor: combineChecks(suite, plan),
        workMax: effort * PLACEMENT_WORK / this.#workloads.length,
        counts: this.#counts,
      });
      if (run !== undefined) return { ...run, plan };
    }
  }

  #createContext(source: string): RunContext {
    const { suite: { slug }, seed, load } = this.#options;
    return { guest: load(source), seed, slug, stats: { schedules: 0, events: 0, states: 0 } };
  }
}
