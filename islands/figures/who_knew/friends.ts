import type { Command, Context, Data, Node, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import { type SceneAction, Simulation, type TimedAction } from "@/lib/scene/simulation.ts";

export const FRIENDS = ["Ana", "Ben", "Cem"];
/** The reader, who selects events. */
const READER_ID = "you";

/** For each friend, the number of their events that are known: a vector clock. */
export type VectorClock = readonly number[];

export interface FriendEvent {
  /** The friend and the number of the event, such as "Ana 2". */
  readonly name: string;
  /** Index of the friend. */
  readonly friend: number;
  readonly atMs: number;
  /** Place in a diagram, from 0. Each event is to the right of its causes. */
  readonly column: number;
  readonly clock: VectorClock;
  /** Description of the event, for screen readers and the caption. */
  readonly text: string;
  /** The same friend's event before this one. */
  readonly previous?: FriendEvent;
  /** The event in which the received message was sent. */
  readonly sending?: FriendEvent;
}

export const EMPTY_CLOCK: VectorClock = FRIENDS.map(() => 0);

export function mergeClocks(one: VectorClock, other: VectorClock): VectorClock {
  return one.map((count, friend) => Math.max(count, other[friend]));
}

/** A friend with a vector clock. Each message names the event in which it was sent. */
class FriendNode implements Node {
  /** @param events the events of all friends, oldest first. The node adds its own. */
  constructor(private readonly context: Context, readonly events: FriendEvent[]) {}

  /** Writes to the friend in the command's body, or has an idea if the body is "". */
  onCommand({ body }: Command): void {
    const { id, send } = this.context;
    const to = body as NodeId;
    if (to === "") this.addEvent(`${id} has an idea, and tells nobody.`);
    else send(to, this.addEvent(`${id} writes to ${to}.`).name);
  }

  onMessage(from: NodeId, sentIn: Data): void {
    const sending = this.events.find(({ name }) => name === sentIn);
    this.addEvent(`${this.context.id} reads the message from ${from}.`, sending);
  }

  private addEvent(text: string, sending?: FriendEvent): FriendEvent {
    const { id, now } = this.context;
    const friend = FRIENDS.indexOf(id);
    const previous = findLastEvent(this.events, friend);
    const merged = mergeClocks(previous?.clock ?? EMPTY_CLOCK, sending?.clock ?? EMPTY_CLOCK);
    const clock = merged.with(friend, merged[friend] + 1);
    const column = Math.max(previous?.column ?? -1, sending?.column ?? -1) + 1;
    const name = `${id} ${clock[friend]}`;
    const event = { name, friend, atMs: now(), column, clock, text, previous, sending };
    this.events.push(event);
    return event;
  }
}

/** Keeps the names of the events that the reader selected. */
class ReaderNode implements Node {
  readonly picks: string[] = [];

  onCommand({ body }: Command): void {
    const name = body as string;
    const isNewPair = this.picks.length % 2 === 0;
    if (isNewPair || this.picks.at(-1) !== name) this.picks.push(name);
  }
}

/** Returns what the scenes about the three friends have in common. */
export function createFriendsSetup(): Omit<SceneSetup, "goals" | "describe"> {
  let events: FriendEvent[] = [];
  return {
    nodes: [...FRIENDS, READER_ID],
    spawn(context) {
      // The first node begins a new run.
      if (context.id === FRIENDS[0]) events = [];
      return context.id === READER_ID ? new ReaderNode() : new FriendNode(context, events);
    },
    seed: 1,
    faults: { delayMs: [45, 45] },
    places: [],
  };
}

/** Returns the action with which a friend writes to another, or has an idea if `to` is "". */
export const write = (friend: number, to: NodeId): SceneAction => ({
  kind: "command",
  node: friend,
  body: to,
});

export const select = ({ name }: FriendEvent): SceneAction => ({
  kind: "command",
  node: FRIENDS.length,
  body: name,
});

/** Time by which all of `STORY` has happened, in virtual milliseconds. */
export const STORY_MS = 300;

/** Ana writes to Ben, Ben to Cem, and Cem to Ana. In between, each of them has an idea. */
export const STORY: readonly TimedAction[] = ([
  [20, 0, "Ben"],
  [40, 2, ""],
  [120, 1, "Cem"],
  [135, 0, ""],
  [190, 1, ""],
  [228, 2, "Ana"],
] as const).map(([atMs, friend, to]) => ({ atMs, action: write(friend, to) }));

/** Returns the events of all friends, oldest first. */
export function listEvents(world: World): readonly FriendEvent[] {
  return findProgram<FriendNode>(world, FRIENDS[0])!.events;
}

/** Plays `STORY`, and returns its events. */
export function listStoryEvents(): readonly FriendEvent[] {
  const setup = { ...createFriendsSetup(), opening: STORY, startMs: STORY_MS };
  return listEvents(new Simulation({ ...setup, goals: [{ text: "" }], describe: () => "" }).world);
}

export function findLastEvent(events: readonly FriendEvent[], friend: number) {
  return events.findLast((event) => event.friend === friend);
}

/** Returns the events that the reader has selected, in that order. */
export function listPicks(world: World): FriendEvent[] {
  const events = listEvents(world);
  return findProgram<ReaderNode>(world, READER_ID)!.picks
    .flatMap((pick) => events.filter(({ name }) => name === pick));
}

/**
 * Returns a chain of events through which news could get from one event to another, or undefined
 * if there is none. It does not look at clocks, so it can judge them.
 */
export function findChain(from: FriendEvent, to: FriendEvent): FriendEvent[] | undefined {
  for (const cause of [to.previous, to.sending]) {
    if (cause === undefined || cause.column < from.column) continue;
    const chain = cause === from ? [from] : findChain(from, cause);
    if (chain !== undefined) return [...chain, to];
  }
  return undefined;
}

/** Says how two events are related, by the messages alone. */
export function describeRelation(one: FriendEvent, other: FriendEvent): string {
  if (one === other) return "No event happened before itself.";
  const chain = findChain(one, other) ?? findChain(other, one);
  if (chain === undefined) return `No chain of messages connects ${one.name} and ${other.name}.`;
  const [first, last] = [chain[0].name, chain.at(-1)!.name];
  const names = chain.filter((event, index) => event.friend !== chain[index - 1]?.friend)
    .map(({ friend }) => FRIENDS[friend]);
  return names.length === 1
    ? `${names[0]} did both, so ${last} knew of ${first}.`
    : `${last} could have known of ${first}: the news went from ${names.join(" to ")}.`;
}
