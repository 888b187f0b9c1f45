/**
 * Tasks promise an answer within some time, not within a handler. So a script waits for a node whenever
 * a line needs its reaction, and never otherwise: it can still interrupt work that a node has put off.
 */
import { EndlessRunError } from "../../world/guest.ts";
import type { CrashChooser, PendingEvent, World } from "../../world/world.ts";
import { deliverOrDrop, listSentSince, messagesOnLink } from "./events.ts";

/** Maximum time that a node gets to answer a message. Some nodes first write to their disk. */
export const ANSWER_MS_MAX = 50;

/**
 * The runs in which a node has answered late. There, any silent node may still have work to do.
 * Elsewhere, waiting for one would only fire its heartbeats.
 */
const slowRuns = new WeakSet<World>();

export function markSlow(world: World): void {
  slowRuns.add(world);
}

export function isSlow(world: World): boolean {
  return slowRuns.has(world);
}

/** Gives a node time to react to its last step. Returns whether it has sent a message by then. */
export function awaitMessage(world: World, node: number): boolean {
  const { lastStep } = world.states[node];
  const isDone = (): boolean => listSentSince(world, node, lastStep).length > 0;
  return giveTime(world, node, { isDone });
}

/** Gives a node time to answer the message that has just arrived from another. */
export function awaitAnswer(world: World, node: number, asker: number): void {
  const { lastStep } = world.states[node];
  const untilMs = world.nowMs + ANSWER_MS_MAX;
  const isDone = (): boolean =>
    messagesOnLink(world, node, asker).some(({ causeStep }) => causeStep >= lastStep);
  if (!giveTime(world, node, { isDone, firesAllTimers: true })) world.advanceTo(untilMs);
}

/**
 * Lets a node that collects its work in batches begin with it, unless its last step has sent something.
 * A node that is known to be slow gets all of its time.
 */
export function awaitReaction(world: World, node: number): void {
  if (isSlow(world)) giveTime(world, node, { isDone: () => false });
  else awaitMessage(world, node);
}

/**
 * Delivers a message, and crashes its receiver after some effects of its reaction. If the handler
 * sends nothing, the reaction goes on in the node's timers, and setting a timer is not counted.
 */
export function deliverAndCrash(world: World, message: PendingEvent, effectCount: number): void {
  const { node } = message;
  const firstStep = world.step + 1;
  let workLeft = effectCount;
  let hasSent = false;
  const crash: CrashChooser = (effects) => {
    hasSent = effects.some(({ kind }) => kind === "send");
    if (world.step === firstStep && (hasSent || effectCount === 0)) return effectCount;
    const last = effects.findIndex(({ kind }) => !kind.endsWith("Timer") && --workLeft === 0);
    return last < 0 ? undefined : last + 1;
  };
  world.deliver(message, crash);
  giveTime(world, node, { isDone: () => hasSent, crash });
  if (!world.isOver && world.isRunning(node)) world.crash(node, !world.faults.tornKeepsCache);
}

interface Wait {
  readonly isDone: () => boolean;
  /** Default: only timers that are as short as an answer. Others, such as a timeout, may be overdue. */
  readonly firesAllTimers?: boolean;
  readonly crash?: CrashChooser;
}

/**
 * Handles a node's timers and its messages to itself for as long as an answer may take. Returns whether
 * it got done.
 */
export function giveTime(world: World, node: number, wait: Wait): boolean {
  const { isDone, firesAllTimers, crash } = wait;
  const state = world.states[node];
  const untilMs = world.nowMs + ANSWER_MS_MAX;
  const hasStepsLeft = world.limitSteps();
  while (!isDone() && !world.isOver && world.isRunning(node) && !state.isPaused) {
    const [next] = [...state.timers.values(), ...messagesOnLink(world, node, node)]
      .filter(({ atMs, delayMs }) =>
        atMs <= untilMs && (firesAllTimers || delayMs <= ANSWER_MS_MAX)
      )
      .sort((one, other) => one.atMs - other.atMs || one.order - other.order);
    if (next === undefined) break;
    // Timers without a delay keep the time from passing.
    if (!hasStepsLeft()) throw new EndlessRunError("fuel", world.cutOff!);
    world.advanceTo(next.atMs);
    if (next.kind === "timer") world.fire(next, crash);
    else deliverOrDrop(world, next);
  }
  return isDone();
}
