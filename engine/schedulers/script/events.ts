/** The steps from which the lines of scripts are made. */
import { perform } from "../../counterexamples/replay.ts";
import type { PendingEvent, World } from "../../world/world.ts";

/**
 * Maximum number of timer firings in one `urge` line: enough for a program that checks every
 * millisecond whether its election timeout (up to 600 ms) is over.
 */
export const TIMER_FIRINGS_MAX = 700;

/**
 * Lets time pass without ending any faults: cut links drop messages, crashed nodes miss them, and
 * paused nodes process them later.
 */
export function runFor(world: World, forMs: number): boolean {
  const untilMs = world.nowMs + forMs;
  const hasStepsLeft = world.limitSteps();
  const postponedEvents: PendingEvent[] = [];
  for (
    let nextEvent = peekNextEvent(world);
    nextEvent !== undefined && !world.isOver;
    nextEvent = peekNextEvent(world)
  ) {
    if (nextEvent.atMs > untilMs || !hasStepsLeft()) break;
    world.queue.pop();
    if (world.states[nextEvent.node]?.isPaused) {
      // A paused node handles its messages when it resumes.
      postponedEvents.push(nextEvent);
      continue;
    }
    world.advanceTo(nextEvent.atMs);
    if (nextEvent.kind === "message") deliverOrDrop(world, nextEvent);
    else if (nextEvent.kind === "timer") world.fire(nextEvent);
  }
  for (const item of postponedEvents) world.queue.push(item);
  world.advanceTo(untilMs);
  return true;
}

export function deliverOrDrop(world: World, message: PendingEvent): void {
  const { node, from } = message;
  if (world.isCut(from, node) || !world.isRunning(node)) {
    world.drop(message);
  } else world.deliver(message);
}

export function fireNextTimer(world: World, node: number, name?: string, torn?: number): boolean {
  const timers = [...world.states[node].timers.values()].sort((one, other) =>
    one.atMs - other.atMs
  );
  const timer = name === undefined ? timers[0] : timers.find((each) => each.name === name);
  if (timer === undefined) return false;
  const id = world.nodes[node];
  return perform(world, { kind: "fire", node: id, timer: timer.name, atMs: timer.atMs, torn });
}

/**
 * Fires a node's timers until it sends another a message. Programs differ: some use one timer, others
 * several, or polling.
 */
export function urge(world: World, from: number, to: number): boolean {
  const countMessages = () => messagesOnLink(world, from, to).length;
  const countBefore = countMessages();
  for (let count = 0; count < TIMER_FIRINGS_MAX && countMessages() === countBefore; count++) {
    if (world.isOver || !fireNextTimer(world, from)) return false;
  }
  return countMessages() > countBefore;
}

/** Returns the messages on a link that no scheduler holds back, oldest first. */
export function messagesOnLink(world: World, from: number, to: number): PendingEvent[] {
  return [...world.messagesOn(from, to).values()].filter(({ isQueued }) => isQueued);
}

/** Returns the messages in flight that a node has sent in this step or a later one. */
export function listSentSince(world: World, node: number, step: number): PendingEvent[] {
  return world.nodes.flatMap((_, to) => messagesOnLink(world, node, to))
    .filter(({ causeStep }) => causeStep >= step);
}

export function oldestMessage(
  world: World,
  isChosen: (message: PendingEvent) => boolean,
): PendingEvent | undefined {
  let oldest: PendingEvent | undefined;
  // This loop is the hot path of runs with many messages: copy and sort nothing.
  for (const item of world.queue.items) {
    if (item.kind !== "message" || item.isGone) continue;
    if (oldest !== undefined && oldest.order < item.order) continue;
    if (isChosen(item) && !world.states[item.node].isPaused) oldest = item;
  }
  return oldest;
}

function peekNextEvent(world: World): PendingEvent | undefined {
  while (world.queue.peek()?.isGone) world.queue.pop();
  return world.queue.peek();
}
