import type { NodeId } from "@/engine/types.ts";
import type { PendingEvent, World } from "@/engine/world/world.ts";

/** Index of a node in the cluster, from 0. */
type NodeIndex = number;

/**
 * An action that readers can perform in a simulated cluster (a world). A message is identified by
 * its link and its position on that link, from 1, as in traces.
 */
export type Move =
  /** Performs the next event that is due: a message arrives or is lost, or a timer fires. */
  | { readonly kind: "step" }
  | {
    /** `fire`: fires the node's next timer now. */
    readonly kind: "crash" | "restart" | "pause" | "resume" | "fire" | "command";
    readonly node: NodeIndex;
  }
  | {
    /**
     * Cuts or heals the link between two nodes, in both directions. `mute` cuts only one direction.
     */
    readonly kind: "cut" | "heal" | "mute";
    readonly from: NodeIndex;
    readonly to: NodeIndex;
  }
  | {
    readonly kind: "deliver" | "drop";
    readonly from: NodeIndex;
    readonly to: NodeIndex;
    readonly ordinal: number;
  };

/** Maximum number of moves in a run. More would not fit into a URL. */
export const MOVES_MAX = 600;

/** Returns the body of the run's n-th command, from 1. */
export type CommandBody = (count: number) => unknown;

/**
 * Performs a move if it is possible. Returns whether it was.
 *
 * @param commandBody creates the bodies of `command` moves. Without it, there are none.
 */
export function makeMove(world: World, move: Move, commandBody?: CommandBody): boolean {
  switch (move.kind) {
    case "step":
      return stepWorld(world);
    case "deliver":
    case "drop":
      return deliverOrDropMessage(world, move);
    case "cut":
    case "heal":
    case "mute": {
      const [from, to] = [[move.from], [move.to]];
      if (move.from === move.to || !world.nodes[move.from] || !world.nodes[move.to]) return false;
      world[move.kind === "heal" ? "heal" : "cut"](from, to);
      if (move.kind !== "mute") world[move.kind](to, from);
      return true;
    }
    default:
      return changeNode(world, move, commandBody);
  }
}

function changeNode(
  world: World,
  { kind, node }: Extract<Move, { node: NodeIndex }>,
  commandBody: CommandBody | undefined,
): boolean {
  const state = world.states[node];
  if (state === undefined) return false;
  const { isRunning } = state.process;
  if (kind === "restart" ? isRunning : !isRunning) return false;
  if (kind === "crash") world.crash(node, false);
  else if (kind === "restart") world.restart(node);
  else if (kind === "resume" ? !state.isPaused : state.isPaused) return false;
  else if (kind === "pause" || kind === "resume") world[kind](node);
  else if (kind === "fire") {
    const [timer] = [...state.timers.values()].sort(compareTimes);
    if (timer === undefined) return false;
    world.fire(timer);
  } else {
    if (commandBody === undefined) return false;
    const id = `c${world.step + 1}`;
    world.command(node, { id, client: "reader", body: commandBody(world.step + 1) as never });
  }
  return true;
}

/** Performs the next event that is due and possible. Events of paused nodes wait. */
function stepWorld(world: World): boolean {
  const dueEvents = world.queue.items
    .filter((item) => !item.isGone && (item.kind === "message" || item.kind === "timer"))
    .sort(compareTimes);
  for (const item of dueEvents) {
    const isLost = item.kind === "message" &&
      (world.isCut(item.from, item.node) || !world.isRunning(item.node));
    if (!isLost && world.states[item.node].isPaused) continue;
    world.advanceTo(item.atMs);
    if (isLost) world.drop(item);
    else if (item.kind === "message") world.deliver(item);
    else world.fire(item);
    return true;
  }
  return false;
}

function deliverOrDropMessage(
  world: World,
  { kind, from, to, ordinal }: Extract<Move, { ordinal: number }>,
): boolean {
  const message = listMessagesInFlight(world).find((item) =>
    item.from === from && item.node === to && item.ordinal === ordinal
  );
  if (message === undefined) return false;
  if (kind === "drop") {
    world.drop(message);
    return true;
  }
  if (world.isCut(from, to) || !world.isRunning(to) || world.states[to].isPaused) return false;
  // Readers may deliver messages in any order. A message that would arrive later arrives after 1
  // ms.
  world.advanceTo(Math.min(message.atMs, world.nowMs + 1));
  world.deliver(message);
  return true;
}

/** Returns the messages in flight, sorted by arrival. */
export function listMessagesInFlight(world: World): PendingEvent[] {
  return world.queue.items.filter((item) => item.kind === "message" && !item.isGone).sort(
    compareTimes,
  );
}

function compareTimes(one: PendingEvent, other: PendingEvent): number {
  return one.atMs - other.atMs || one.order - other.order;
}

/**
 * Returns the object that a node runs, such as a `RaftNode`. Use this only for trusted programs.
 */
export function findProgram<Program>(world: World, id: NodeId): Program | undefined {
  return world.states[world.indexOf(id)]?.process.node as Program | undefined;
}

const URL_LETTERS = {
  crash: "x",
  restart: "r",
  pause: "p",
  resume: "u",
  fire: "t",
  command: "m",
  cut: "c",
  heal: "h",
  mute: "o",
  deliver: "d",
  drop: "l",
} as const;
const KINDS_BY_URL_LETTER = Object.fromEntries(
  Object.entries(URL_LETTERS).map(([kind, letter]) => [letter, kind]),
);

/** Encodes moves for the URL: `12.x1.5` means 12 steps, a crash of the first node, and 5 steps. */
export function encodeMoves(moves: readonly Move[]): string {
  const words: string[] = [];
  let steps = 0;
  const flushSteps = () => {
    if (steps > 0) words.push(String(steps));
    steps = 0;
  };
  for (const move of moves) {
    if (move.kind === "step") {
      steps++;
      continue;
    }
    flushSteps();
    const letter = URL_LETTERS[move.kind];
    if ("node" in move) words.push(`${letter}${move.node + 1}`);
    else {
      const ordinal = "ordinal" in move ? `-${move.ordinal}` : "";
      words.push(`${letter}${move.from + 1}${move.to + 1}${ordinal}`);
    }
  }
  flushSteps();
  return words.join(".");
}

/**
 * Decodes the output of `encodeMoves`. Returns undefined if it is invalid or has more than
 * `MOVES_MAX` moves.
 */
export function decodeMoves(text: string): Move[] | undefined {
  const moves: Move[] = [];
  for (const word of text === "" ? [] : text.split(".")) {
    const steps = /^[1-9]\d{0,2}$/.test(word) ? Number(word) : 0;
    for (let step = 0; step < steps; step++) moves.push({ kind: "step" });
    if (steps > 0) continue;
    const move = decodeMove(word);
    if (move === undefined) return undefined;
    moves.push(move);
  }
  return moves.length <= MOVES_MAX ? moves : undefined;
}

function decodeMove(word: string): Move | undefined {
  const [, letter, first, second, ordinal] =
    word.match(/^([a-z])([1-9])([1-9])?(?:-([1-9]\d*))?$/) ??
      [];
  if (letter === undefined || !Object.hasOwn(KINDS_BY_URL_LETTER, letter)) return undefined;
  const kind = KINDS_BY_URL_LETTER[letter] as keyof typeof URL_LETTERS;
  const [from, to] = [Number(first) - 1, Number(second) - 1];
  if (kind === "deliver" || kind === "drop") {
    return ordinal === undefined || second === undefined
      ? undefined
      : { kind, from, to, ordinal: Number(ordinal) };
  }
  if (ordinal !== undefined) return undefined;
  if (kind === "cut" || kind === "heal" || kind === "mute") {
    return second === undefined ? undefined : { kind, from, to };
  }
  return second === undefined ? { kind, node: from } : undefined;
}
