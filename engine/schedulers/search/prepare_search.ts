import { perform } from "../../counterexamples/replay.ts";
import type { RunContext, Scenario } from "../../suite.ts";
import type { Action, Monitor, NodeId, Schedule } from "../../types.ts";
import type { Guest } from "../../world/guest.ts";
import { Process } from "../../world/process.ts";
import { Random } from "../../world/random.ts";
import { Recorder } from "../../world/recorder.ts";
import type { World } from "../../world/world.ts";
import { createWorld } from "../run_scenario.ts";
import type { PlannedCommand } from "../walk.ts";
import { InputLog } from "./input_log.ts";
import {
  ClockReadError,
  HiddenStateError,
  type NodeComparison,
  NotCopyableError,
} from "./local_store.ts";
import { OrderReadError } from "./reordered_states.ts";
import { decodeAction, type SearchBounds, Space, STEP_KIND } from "./space.ts";

/** How nodes are copied and compared. */
export interface NodeCopyMode {
  /** False: nodes are built again by replaying their inputs. */
  readonly canCopy: boolean;
  /** Only if `canCopy` is false. Default: "inputs". */
  readonly comparison?: NodeComparison;
  /** True: a node's own clock is part of its state. */
  readonly hasClock: boolean;
  /** True: the order in which a node filled a Map or Set is part of its state. */
  readonly hasOrder?: boolean;
  /** True: the order in which a monitor filled a Map or Set is part of its state. */
  readonly hasMonitorOrder?: boolean;
}

/** Starting point and bounds of a search. */
export interface SearchStartOptions {
  readonly runContext: RunContext;
  readonly scenario: Scenario;
  /** Actions before the search. Empty: the nodes have just started. */
  readonly schedule: Schedule;
  /** Monitors for the search. They also see the events before it. */
  readonly monitors: readonly Monitor[];
  readonly bounds: SearchBounds;
  readonly commands?: readonly PlannedCommand[];
  readonly symmetricNodes?: readonly NodeId[];
  readonly symmetry?: "exact" | "sorted";
  /** Constant result of `random()` during the search. Default: 0.5. */
  readonly dice?: number;
  readonly seed?: number;
}

/** The state from which a search starts. */
export interface SearchStart {
  readonly space: Space;
  readonly start: Int32Array;
  /**
   * For each monitor, whether it has already reported a violation. If so, the search does not use
   * it.
   */
  readonly hasFailed: readonly boolean[];
  /** True if the program threw an exception before the search began. */
  readonly hasThrown: boolean;
  /** The actions before the search, including those that heal links and resume nodes. */
  readonly before: Schedule;
}

/** Performs a schedule in the simulator, and creates the state space for a search from there. */
export function prepareSearch(options: SearchStartOptions, mode: NodeCopyMode): SearchStart {
  const { scenario, schedule, monitors } = options;
  const { nodes } = scenario;
  if (schedule.length === 0) {
    const processes = nodes.map((id) => new Process(id, nodes, new Random(0)));
    const space = createSpace(options, mode, monitors, processes);
    const hasFailed = monitors.map(() => false);
    return { space, start: space.start(), hasFailed, hasThrown: false, before: [] };
  }
  const { runContext, seed = runContext.seed } = options;
  const log = new InputLog();
  const recorder = new Recorder(runContext.guest, { eventsMax: 0 });
  const world = createWorld({ runContext, scenario, seed, monitors: [...monitors, log], recorder });
  log.attach(world);
  for (const action of schedule) {
    if (world.exception === undefined) perform(world, action);
  }
  removeCutsAndPauses(world);
  const hasFailed = monitors.map((_, index) => world.violations[index] !== undefined);
  const passingMonitors = monitors.filter((_, index) => !hasFailed[index]);
  const space = createSpace(
    options,
    mode,
    passingMonitors,
    world.states.map(({ process }) => process),
  );
  const hasThrown = world.exception !== undefined;
  const start = hasThrown ? new Int32Array(0) : captureState(space, world, log, seed);
  return { space, start, hasFailed, hasThrown, before: recorder.schedule };
}

/** A search may deliver any message, so cuts and pauses must not block it later. */
export function removeCutsAndPauses(world: World): void {
  const all = world.nodes.map((_, index) => index);
  const isCut = all.some((from) => all.some((to) => world.isCut(from, to)));
  if (isCut) world.heal(all, all);
  for (const node of all) {
    if (world.isRunning(node) && world.states[node].isPaused) world.resume(node);
  }
}

/** Converts the current state of a world to a row of the state space. */
function captureState(space: Space, world: World, log: InputLog, seed: number): Int32Array {
  const locals = world.states.map(({ timers, process }, node) => {
    const { durable, unsynced, isRunning, id } = process;
    if (!isRunning) return space.locals.down(node, new Map(durable), new Map(unsynced));
    const clockMs = world.localNowMs(node);
    const dueTimes = [...timers].map(([name, timer]) =>
      [name, clockMs + Math.max(0, timer.atMs - world.nowMs)] as const
    );
    const timersAndClock = { timers: new Map(dueTimes), clockMs };
    return space.locals.capture(
      node,
      timersAndClock,
      log.inputsOf(id),
      new Random(seed, `node ${id}`),
    );
  });
  const messages = world.queue.items
    .filter(({ kind, isGone }) => kind === "message" && !isGone)
    .map(({ from, node, payload }) => space.messages.intern(from, node, payload));
  return space.stateOf(locals, messages);
}

function createSpace(
  options: SearchStartOptions,
  mode: NodeCopyMode,
  monitors: readonly Monitor[],
  processes: readonly Process[],
): Space {
  const { runContext, scenario, dice = 0.5 } = options;
  const { nodes, spawn } = scenario;
  const { guest }: { guest: Guest } = runContext;
  const programs = processes.map(({ context }) => guest.instantiate(context.random));
  // Symmetry reduction needs the state of a node.
  const symmetricNodes = comparesInputs(mode) ? [] : options.symmetricNodes;
  return new Space({
    ...options,
    ...mode,
    symmetricNodes,
    nodes,
    spawn,
    guest,
    processes,
    programs,
    monitors,
    dice,
  });
}

/**
 * Runs `explore` in the fastest mode that works for the program.
 *
 * @throws errors of `explore` that no other mode can avoid.
 */
export function exploreInFastestMode<Result>(
  options: () => SearchStartOptions,
  explore: (searchStart: SearchStart, mode: NodeCopyMode) => Result,
  first: NodeCopyMode = { canCopy: true, hasClock: false },
): Result {
  let mode = first;
  for (;;) {
    const startOptions = options();
    const { guest } = startOptions.runContext;
    if (mode.canCopy && (guest.stateAccess ?? "copy") !== "copy") mode = fallBack(mode, guest);
    try {
      return explore(prepareSearch(startOptions, mode), mode);
    } catch (error) {
      if (error instanceof ClockReadError) mode = { ...mode, hasClock: true };
      else if (error instanceof OrderReadError) {
        mode = { ...mode, [error.reader === "node" ? "hasOrder" : "hasMonitorOrder"]: true };
      } else if (
        !comparesInputs(mode) &&
        (error instanceof HiddenStateError || error instanceof NotCopyableError)
      ) {
        mode = fallBack(mode, guest);
      } else throw error;
    }
  }
}

/** Returns the next mode for a program that hides some of its state from this one. */
function fallBack(mode: NodeCopyMode, { stateAccess = "none" }: Guest): NodeCopyMode {
  const comparison = mode.canCopy && stateAccess !== "none" ? "whole state" : "inputs";
  return { ...mode, canCopy: false, comparison };
}

/** Returns whether a mode knows nothing of a node but its inputs. */
export function comparesInputs({ canCopy, comparison = "inputs" }: NodeCopyMode): boolean {
  return !canCopy && comparison === "inputs";
}

/** Converts an action of the state space to an action of a schedule. */
export function toScheduleAction(
  space: Space,
  code: number,
  { scenario: { nodes }, commands }: Pick<SearchStartOptions, "scenario" | "commands">,
): Action {
  const { kind, torn, argument } = decodeAction(code);
  const timing = torn < 0 ? { atMs: 0 } : { atMs: 0, torn };
  const count = nodes.length;
  switch (kind) {
    case STEP_KIND.fire:
      return {
        kind: "fire",
        node: nodes[argument % count],
        timer: space.timerName(argument),
        ...timing,
      };
    case STEP_KIND.crash: {
      const losesUnsynced = argument % 2 === 1;
      return { kind: "crash", node: nodes[argument >> 1], losesUnsynced, atMs: 0 };
    }
    case STEP_KIND.restart:
      return { kind: "restart", node: nodes[argument], ...timing };
    case STEP_KIND.command: {
      const { command } = commands![Math.floor(argument / count)];
      return { kind: "command", node: nodes[argument % count], command, ...timing };
    }
    default: {
      const { from, to, digest } = space.messages.get(argument);
      // The ordinal is unknown here, so the payload's digest identifies the message.
      const message = { from: nodes[from], to: nodes[to], ordinal: 0, digest };
      return { kind: kind === STEP_KIND.deliver ? "deliver" : "duplicate", message, ...timing };
    }
  }
}
