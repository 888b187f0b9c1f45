import { perform } from "../counterexamples/replay.ts";
import { createWorld } from "../schedulers/run_scenario.ts";
import type { FailingRun } from "../suite.ts";
import type { Action, TraceEvent } from "../types.ts";
import { enabledActions } from "../world/enabled_actions.ts";
import { deriveSeed, Random } from "../world/random.ts";
import { Recorder } from "../world/recorder.ts";
import type { World } from "../world/world.ts";
import type { FaultLimits, Settings } from "./options.ts";
import { PropertyMonitor } from "./property_monitor.ts";
import type { Protocol } from "./protocol.ts";

/** Probabilities of a fault in one step. Each run has one, so that faults come early or late. */
const FAULT_CHANCES = [0.01, 0.05, 0.3];

/** Number and length of the runs that `sampleRuns` describes. */
const SAMPLE = { runs: 8, steps: 50 };

/** Number and length of the runs that confirm a search. */
const CONFIRMATION = { runs: 50, steps: 100, seed: 1 };

const LIMIT_BY_KIND: Partial<Record<Action["kind"], keyof FaultLimits>> = {
  crash: "crashes",
  drop: "losses",
  duplicate: "duplicates",
  fire: "timeouts",
};

/** Returns the first of the protocol's random runs that fails. */
export function runAtRandom(protocol: Protocol): FailingRun | undefined {
  return findFailingRun(protocol, protocol.settings.random, true);
}

/**
 * Checks the states of a few random runs, in which no node is copied. One can only fail if the search
 * has missed state outside the fields, such as entries of a WeakMap.
 */
export function confirmSearch(protocol: Protocol): FailingRun | undefined {
  return findFailingRun(protocol, CONFIRMATION, false);
}

function findFailingRun(
  protocol: Protocol,
  random: Settings["random"],
  endsFaults: boolean,
): FailingRun | undefined {
  const { runContext, scenario, settings: { faults } } = protocol;
  for (let run = 0; run < random.runs; run++) {
    const seed = deriveSeed(random.seed, "check", run);
    const monitor = new PropertyMonitor(protocol);
    const world = createWorld({ runContext, scenario, seed, monitors: [monitor] });
    const actions = walk(world, new Random(seed, "walk"), { faults, steps: random.steps });
    if (!endsFaults) world.finish();
    const end = endsFaults || world.isOver ? monitor.finishRun(world) : undefined;
    if (end !== undefined) return { seed, schedule: [...actions, ...end] };
  }
}

/**
 * Describes a few random runs. The events must be the same each time, whether properties are
 * evaluated or not, and so must the properties' results.
 */
export function sampleRuns(
  protocol: Protocol,
  evaluates: boolean,
): { readonly events: readonly TraceEvent[]; readonly results: readonly unknown[] } {
  const { runContext, scenario, settings: { faults } } = protocol;
  const events: TraceEvent[] = [];
  const results: unknown[] = [];
  for (let seed = 0; seed < SAMPLE.runs; seed++) {
    const monitor = new PropertyMonitor(protocol);
    const observe: PropertyMonitor["observe"] = (moment, observation) =>
      void results.push(monitor.observe(moment, observation)?.message);
    const observer = evaluates ? { observe } : undefined;
    const recorder = new Recorder(runContext.guest);
    const world = createWorld({ runContext, scenario, seed, monitors: [], observer, recorder });
    walk(world, new Random(seed, "walk"), { faults, steps: SAMPLE.steps });
    events.push(...recorder.events);
  }
  return { events, results };
}

/** Performs random actions, of the same kinds as in a search, and returns them. */
function walk(
  world: World,
  random: Random,
  { faults, steps }: Pick<Settings, "faults"> & { readonly steps: number },
): Action[] {
  const left = { ...faults };
  const faultChance = random.pick(FAULT_CHANCES);
  const actions: Action[] = [];
  while (actions.length < steps && !world.isOver) {
    const allowed = enabledActions(world).filter(({ kind }) => {
      const limit = LIMIT_BY_KIND[kind];
      return limit === undefined ? kind !== "pause" : left[limit] > 0;
    });
    const ordinary = allowed.filter(({ kind }) => ["deliver", "fire", "restart"].includes(kind));
    const isFault = random.chance(ordinary.length === 0 ? 0.5 : faultChance);
    const choices = isFault ? allowed : ordinary;
    if (choices.length === 0) break;
    let action = random.pick(choices);
    // Restarts are rare, so a crash in one needs a chance of its own.
    const mayTear = isFault || (action.kind === "restart" && random.chance(0.5));
    if (mayTear && left.crashes > 0 && ordinary.includes(action)) {
      // Most handlers have few effects, so prefer small numbers.
      const torn = random.between(0, random.between(1, world.nodes.length + 2));
      action = { ...action, torn } as Action;
      left.crashes--;
    }
    const limit = LIMIT_BY_KIND[action.kind];
    if (limit !== undefined) left[limit]--;
    perform(world, action);
    actions.push(action);
  }
  return actions;
}
