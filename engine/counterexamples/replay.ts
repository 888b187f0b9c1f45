import type { Action, MessageName, Schedule } from "../types.ts";
import { digestOf } from "../world/pending_event.ts";
import type { PendingEvent, World } from "../world/world.ts";

/**
 * Performs a schedule, action by action, until every monitor has reported a violation. Skips
 * actions that cannot happen (the message was never sent, the node is down), so that shrinking can
 * remove any action. The world's recorder, if there is one, records the actions that did happen.
 */
export function replay(world: World, schedule: Schedule): void {
  for (const action of schedule) {
    if (world.isOver) break;
    perform(world, action);
  }
  world.finish();
}

/** Performs one action if it is possible now. Returns whether it was. */
export function perform(world: World, action: Action): boolean {
  switch (action.kind) {
    case "deliver":
    case "drop":
    case "duplicate": {
      const message = findMessage(world, action.message);
      return message !== undefined && performOnMessage(world, action, message);
    }
    case "fire":
    case "command":
      return performOnRunningNode(world, action);
    case "crash":
    case "restart":
    case "pause":
    case "resume":
    case "skew":
      return performOnNode(world, action);
    case "cut":
    case "heal":
      world.advanceTo(action.atMs);
      world[action.kind](nodeIndexes(world, action.from), nodeIndexes(world, action.to));
      return true;
    case "settle":
      world.advanceTo(action.atMs);
      world.settle(action.forMs);
      return true;
  }
}

/** An action on a message, without the message's name. */
type MessageAction =
  & Pick<Extract<Action, { message: MessageName }>, "kind" | "atMs">
  & { readonly torn?: number };

/** Delivers, drops or duplicates a message in flight if that is possible. Returns whether it was. */
export function performOnMessage(
  world: World,
  action: MessageAction,
  message: PendingEvent,
): boolean {
  if (action.kind === "deliver" && !canReceive(world, message)) return false;
  world.advanceTo(action.atMs);
  if (action.kind === "deliver") world.deliver(message, action.torn);
  else world[action.kind](message);
  return true;
}

/** Returns whether a message can arrive now: its receiver runs, and its link is not cut. */
export function canReceive(world: World, message: PendingEvent): boolean {
  return world.isRunning(message.node) && !world.states[message.node].isPaused &&
    !world.isCut(message.from, message.node);
}

function performOnRunningNode(
  world: World,
  action: Extract<Action, { kind: "fire" | "command" }>,
): boolean {
  const node = world.indexOf(action.node);
  if (node < 0 || !world.isRunning(node) || world.states[node].isPaused) return false;
  if (action.kind === "command") {
    world.advanceTo(action.atMs);
    world.command(node, action.command, action.torn);
    return true;
  }
  const timer = world.states[node].timers.get(action.timer);
  if (timer === undefined) return false;
  // Wait until the timer is due: it never fires early in a real run.
  world.advanceTo(Math.max(action.atMs, timer.atMs));
  world.fire(timer, action.torn);
  return true;
}

function performOnNode(
  world: World,
  action: Extract<Action, { kind: "crash" | "restart" | "pause" | "resume" | "skew" }>,
): boolean {
  const node = world.indexOf(action.node);
  if (node < 0) return false;
  const isRunning = world.isRunning(node);
  if (action.kind === "restart" ? isRunning : !isRunning) return false;
  const { isPaused } = world.states[node];
  if ((action.kind === "pause" && isPaused) || (action.kind === "resume" && !isPaused)) {
    return false;
  }
  world.advanceTo(action.atMs);
  if (action.kind === "crash") world.crash(node, action.losesUnsynced ?? false);
  else if (action.kind === "skew") world.skew(node, action.byMs);
  else if (action.kind === "restart") world.restart(node, action.torn);
  else world[action.kind](node);
  return true;
}

/**
 * Finds the in-flight message that a name refers to: the one with its ordinal and payload. Ordinals
 * change when a schedule is shrunk, so otherwise it returns the oldest message on the link with the
 * same payload, or the one with the same ordinal.
 */
export function findMessage(world: World, name: MessageName): PendingEvent | undefined {
  const from = world.indexOf(name.from);
  const to = world.indexOf(name.to);
  if (from < 0 || to < 0) return undefined;
  const messages = world.messagesOn(from, to);
  const messageWithOrdinal = messages.get(name.ordinal);
  if (messageWithOrdinal !== undefined && digestOf(messageWithOrdinal) === name.digest) {
    return messageWithOrdinal;
  }
  for (const message of messages.values()) if (digestOf(message) === name.digest) return message;
  return messageWithOrdinal;
}

function nodeIndexes(world: World, ids: readonly string[]): number[] {
  return ids.map((id) => world.indexOf(id)).filter((index) => index >= 0);
}
