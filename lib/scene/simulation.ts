import type { Data, NodeId } from "@/engine/types.ts";
import type { Guest } from "@/engine/world/guest.ts";
import { Random } from "@/engine/world/random.ts";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import type { PendingEvent, World, WorldOptions } from "@/engine/world/world.ts";
import { listMessagesInFlight, makeMove, type Move } from "./moves.ts";
import type { RunSetup } from "./run_moves.ts";
import { SceneWorld } from "./scene_world.ts";

/**
 * An action of the reader: a `Move`, a command whose body the figure chooses, or a change of a
 * clock or the network.
 */
export type SceneAction =
  | Move
  | { readonly kind: "command"; readonly node: number; readonly body: Data }
  | { readonly kind: "skew"; readonly node: number; readonly byMs: number }
  /** Makes a link slow in both directions, or fast again. */
  | {
    readonly kind: "slow";
    readonly from: number;
    readonly to: number;
    readonly isSlow: boolean;
  }
  /** Changes the speed of a node's clock, and so of its timers. 1 is the true speed. */
  | { readonly kind: "rate"; readonly node: number; readonly rate: number }
  /** Loses this share of all messages that are sent from now on. */
  | { readonly kind: "loss"; readonly share: number };

export interface TimedAction {
  readonly atMs: number;
  readonly action: SceneAction;
}

/** One step of a figure's task. The next one starts as soon as it is reached. */
export interface Goal {
  /** Instruction for the reader; for the last goal, the conclusion. */
  readonly text: string;
  /** Returns whether the goal is reached. Called after every event. Absent for the last goal. */
  readonly isReached?: (simulation: Simulation) => boolean;
  /** True if an earlier goal's result is gone. The reader then starts again with the first goal. */
  readonly isUndone?: (simulation: Simulation) => boolean;
  /** True if the goal can no longer be reached without restarting or going back in time. */
  readonly isStuck?: (simulation: Simulation) => boolean;
  /** Returns the node to highlight, because the reader should click it. */
  readonly nodeToClick?: (world: World) => number | undefined;
}

export interface SimulationSetup extends Omit<RunSetup, "spawn"> {
  readonly spawn: WorldOptions["spawn"];
  /**
   * Creates the program under test for a new run. Default: `spawn` creates trusted nodes by itself.
   */
  readonly guest?: () => Guest;
  /** Returns the time up to which the run can be played. Default: no limit. */
  readonly knownUntilMs?: () => number;
  /** Virtual time at which the figure begins. Default: 0. */
  readonly startMs?: number;
  /** Actions that happen without the reader, most of them before the figure starts. */
  readonly opening?: readonly TimedAction[];
  readonly goals: readonly Goal[];
  /** Describes the current situation in one sentence. Must depend only on the simulation. */
  readonly describe: (simulation: Simulation) => string;
  /** Describes the sending of a message that belongs in the run's history, such as a vote. */
  readonly describeMessage?: (
    message: PendingEvent,
    nodes: readonly NodeId[],
  ) => string | undefined;
  /** True if the reader must act at the right moment. The scene then offers help with that. */
  readonly isAboutTiming?: boolean;
}

/** A message that has arrived or a timer that has run out, and what its node has sent in turn. */
export interface SceneEvent {
  readonly cause: PendingEvent;
  readonly sent: readonly PendingEvent[];
}

/** A message that was dropped. */
export interface LostMessage {
  readonly message: PendingEvent;
  readonly lostMs: number;
}

/** A sentence that describes the situation, and the time from which it is true. */
export interface Caption {
  readonly atMs: number;
  readonly text: string;
}

/** Maximum number of lost messages to keep. Each is shown only for a moment. */
const LOST_MESSAGES_MAX = 20;
/** Maximum number of captions to keep. */
export const CAPTIONS_MAX = 20;
/** Maximum number of events to keep: about four minutes of five Raft servers. */
export const EVENTS_MAX = 2_000;

/**
 * Time for which a conclusion stands even if the last task's result is gone, since some results last
 * only for a moment.
 */
const CONCLUSION_MS_MIN = 150;

/** Factor by which messages take longer on a slow link. */
const SLOW_LINK_FACTOR = 4;

/**
 * Runs an engine world in virtual time. It records the reader's actions with their times, so that
 * going back in time means replaying the run up to an earlier moment.
 */
export class Simulation {
  readonly startMs: number;
  world!: World;
  /** Virtual time with fractions, since messages also move between two events of the world. */
  nowMs = 0;
  /** Latest time that the reader has seen. It is later than `nowMs` after going back. */
  reachedMs = 0;
  goalIndex = 0;
  /** Time at which each goal was reached. */
  goalTimes: number[] = [];
  /**
   * True if the last goal's text may no longer fit the picture: the reader has acted since, or the
   * result of the last task is gone.
   */
  isConclusionOutdated = false;
  captions: readonly Caption[] = [];
  events: SceneEvent[] = [];
  lostMessages: LostMessage[] = [];
  /** Number of client commands so far. */
  commandCount = 0;
  /** Share of messages that are lost, from 0 to 1. */
  lossShare = 0;
  #actions: TimedAction[] = [];
  #performedActionCount = 0;
  #actionCountAtGoal = 0;
  /** Time at which each message was sent or timer was set. */
  #startsMs = new WeakMap<PendingEvent, number>();
  #slowLinks = new Set<string>();
  /** Messages that will be lost in the middle of their link, although it is not cut. */
  #messagesToLose = new WeakSet<PendingEvent>();
  #lossRandom!: Random;

  constructor(readonly setup: SimulationSetup) {
    this.startMs = setup.startMs ?? 0;
    this.restart();
  }

  get goal(): Goal {
    return this.setup.goals[this.goalIndex];
  }

  get isDone(): boolean {
    return this.goalIndex === this.setup.goals.length - 1;
  }

  /** Sentence that describes the current situation. */
  get caption(): string {
    return this.captions.at(-1)!.text;
  }

  /** All actions of the reader, including those after the current moment. */
  get actions(): readonly TimedAction[] {
    return this.#actions.filter((action) => !this.#isOpening(action));
  }

  /** The reader's actions up to the current moment. */
  get pastActions(): readonly TimedAction[] {
    return this.actions.filter(({ atMs }) => atMs <= this.nowMs);
  }

  /** The reader's actions before the latest goal was reached. */
  get actionsUntilGoal(): readonly TimedAction[] {
    return this.#actions.slice(0, this.#actionCountAtGoal).filter((each) => !this.#isOpening(each));
  }

  /** Number of the reader's actions after the current moment. They will happen again. */
  get laterActionCount(): number {
    return this.actionTimes.filter((atMs) => atMs > this.nowMs).length;
  }

  get actionTimes(): readonly number[] {
    return this.actions.map(({ atMs }) => atMs);
  }

  /**
   * Runs all events and actions up to a time. This includes actions that the reader made before
   * going back.
   */
  advanceTo(wantedMs: number): void {
    const timeMs = Math.min(wantedMs, this.setup.knownUntilMs?.() ?? Infinity);
    for (;;) {
      const action = this.#actions[this.#performedActionCount];
      const event = this.#nextEvent();
      if (event !== undefined && event.atMs <= Math.min(timeMs, action?.atMs ?? Infinity)) {
        this.world.advanceTo(event.atMs);
        event.happen();
      } else if (action !== undefined && action.atMs <= timeMs) {
        this.#performedActionCount++;
        this.world.advanceTo(action.atMs);
        this.#perform(action.action);
        if (this.#endsConclusion(action)) this.isConclusionOutdated = true;
      } else break;
      this.#updateAfterEvent();
    }
    this.nowMs = timeMs;
    this.reachedMs = Math.max(this.reachedMs, timeMs);
  }

  /** Performs an action now. The reader's later actions are discarded. */
  act(action: SceneAction): void {
    this.advanceTo(this.nowMs);
    const laterOpeningActions = this.#actions.splice(this.#performedActionCount).filter((each) =>
      this.#isOpening(each)
    );
    this.#actions.push({ atMs: Math.floor(this.nowMs), action }, ...laterOpeningActions);
    this.reachedMs = this.nowMs;
    this.advanceTo(this.nowMs);
  }

  /** Goes to a time, forward or back. */
  seek(timeMs: number): void {
    if (timeMs < this.nowMs) this.#start();
    this.advanceTo(Math.max(timeMs, this.startMs));
  }

  /** Discards the reader's actions and restarts. */
  restart(): void {
    this.load([], this.startMs);
  }

  /** Replaces the reader's actions, and goes to a time. */
  load(actions: readonly TimedAction[], timeMs: number): void {
    this.#actions = [...this.setup.opening ?? [], ...actions]
      .sort((one, other) => one.atMs - other.atMs);
    this.reachedMs = 0;
    this.#start();
    this.seek(timeMs);
  }

  /** Advances until the caption or the goal changes, but at most by `maxMs`. */
  step(maxMs: number): void {
    const { caption, goalIndex } = this;
    this.#advanceWhile(() => this.caption === caption && this.goalIndex === goalIndex, maxMs);
  }

  /** Advances until a message is sent, arrives or is lost, but at most by `maxMs`. */
  stepToMessage(maxMs: number): void {
    const before = new Set(this.messages());
    const isUnchanged = () =>
      this.messages().length === before.size && this.messages().every((each) => before.has(each));
    this.#advanceWhile(isUnchanged, maxMs);
  }

  /** Goes back to the last moment at which `step` stops, when it is repeated from the start. */
  stepBack(step: () => void): void {
    const { nowMs, reachedMs } = this;
    this.seek(this.startMs);
    let previousMs = -Infinity;
    // A step makes no progress beyond the known part of the run.
    while (previousMs < this.nowMs && this.nowMs < nowMs) {
      previousMs = this.nowMs;
      step();
    }
    this.seek(previousMs);
    this.reachedMs = reachedMs;
  }

  /** Advances from event to event, and only as far as the run is known. */
  #advanceWhile(isUnchanged: () => boolean, maxMs: number): void {
    const untilMs = Math.floor(this.nowMs) + maxMs;
    while (this.nowMs < untilMs && isUnchanged()) {
      const eventMs = this.#nextEvent()?.atMs ?? untilMs;
      const nextMs = Math.max(eventMs, Math.floor(this.nowMs) + 1);
      this.advanceTo(Math.min(untilMs, nextMs));
      if (this.nowMs < Math.min(untilMs, nextMs)) return;
    }
  }

  /** Returns the time at which a message was sent or a timer was set. */
  findStartMs(pending: PendingEvent): number {
    return this.#startsMs.get(pending) ?? 0;
  }

  messages(): PendingEvent[] {
    return listMessagesInFlight(this.world);
  }

  isLinkSlow(one: number, other: number): boolean {
    return this.#slowLinks.has(nameLink(one, other));
  }

  #isOpening(action: TimedAction): boolean {
    return this.setup.opening?.includes(action) === true;
  }

  /** Changes of clocks do not count: the reader may still be dragging the one that met the goal. */
  #endsConclusion(timed: TimedAction): boolean {
    return this.#hasConclusion() && !this.#isOpening(timed) && timed.action.kind !== "skew";
  }

  /** False if the only goal is an invitation to play. */
  #hasConclusion(): boolean {
    return this.isDone && this.goalIndex > 0;
  }

  #start(): void {
    const { setup } = this;
    const guest = setup.guest?.() ?? trustedGuest(() => ({}));
    this.world = new SceneWorld({ ...setup, guest, monitors: setup.monitors?.() });
    this.#lossRandom = new Random(setup.seed, "loss");
    this.lossShare = 0;
    this.events = [];
    this.lostMessages = [];
    this.#slowLinks.clear();
    this.commandCount = 0;
    this.#performedActionCount = 0;
    this.goalIndex = 0;
    this.advanceTo(this.startMs);
    // Forget goals and captions from before the start.
    this.goalIndex = 0;
    this.goalTimes = [];
    this.captions = [];
    this.#updateAfterEvent();
  }

  #perform(action: SceneAction): void {
    if (action.kind === "skew") this.world.skew(action.node, action.byMs);
    else if (action.kind === "slow") {
      this.#slowLinks[action.isSlow ? "add" : "delete"](nameLink(action.from, action.to));
    } else if (action.kind === "rate") this.#setClockRate(action.node, action.rate);
    else if (action.kind === "loss") this.lossShare = action.share;
    else if (action.kind === "drop") {
      const { from, to, ordinal } = action;
      const message = this.messages().find((each) =>
        each.from === from && each.node === to && each.ordinal === ordinal
      );
      if (message !== undefined) this.#loseMessage(message);
    } else makeMove(this.world, action, () => this.#commandBody(action));
  }

  #commandBody(action: SceneAction): unknown {
    return "body" in action ? action.body : this.setup.commandBody?.(++this.commandCount);
  }

  /** Changes the speed of a node's clock from now on. Timers that are already set do not change. */
  #setClockRate(node: number, clockRate: number): void {
    const state = this.world.states[node];
    if (state === undefined) return;
    const clockOffsetMs = state.clockOffsetMs + (state.clockRate - clockRate) * this.world.nowMs;
    Object.assign(state, { clockRate, clockOffsetMs });
  }

  /**
   * Returns the next event: a timer fires, or a message arrives or is lost in the middle of its
   * link.
   */
  #nextEvent(): { readonly atMs: number; readonly happen: () => void } | undefined {
    const { world } = this;
    const { queue } = world;
    while (queue.peek()?.isGone) queue.pop();
    let nextItem = queue.peek();
    if (nextItem === undefined || world.exception !== undefined) return undefined;
    let { atMs } = nextItem;
    let isLost = nextItem.kind === "message" && !world.isRunning(nextItem.node);
    for (const item of queue.items) {
      if (item.kind !== "message" || item.isGone) continue;
      if (!world.isCut(item.from, item.node) && !this.#messagesToLose.has(item)) continue;
      const middleMs = Math.round((this.findStartMs(item) + item.atMs) / 2);
      if (middleMs < world.nowMs || middleMs > atMs) continue;
      [nextItem, atMs, isLost] = [item, middleMs, true];
    }
    const event = nextItem;
    const performEvent = () => {
      if (isLost) this.#loseMessage(event);
      else if (world.states[event.node].isPaused) this.#postpone();
      else this.#handle(event);
    };
    return { atMs, happen: performEvent };
  }

  /**
   * Delays the events that are due at paused nodes by a millisecond. They move one by one, since
   * the layout of the queue decides which messages get lost, and links must keep their runs.
   */
  #postpone(): void {
    const { world } = this;
    const { queue } = world;
    const { atMs } = queue.peek()!;
    const mustWait = ({ node, isGone, atMs: dueMs }: PendingEvent) =>
      dueMs === atMs && !isGone && world.isRunning(node) && world.states[node].isPaused;
    do {
      const item = queue.pop()!;
      item.atMs++;
      queue.push(item);
    } while (mustWait(queue.peek()!));
  }

  #handle(cause: PendingEvent): void {
    if (cause.kind === "message") this.world.deliver(cause);
    else this.world.fire(cause);
    this.events.push({ cause, sent: this.messages().filter((each) => !this.#startsMs.has(each)) });
    if (this.events.length > EVENTS_MAX) this.events.shift();
  }

  #loseMessage(message: PendingEvent): void {
    this.world.drop(message);
    this.lostMessages = [...this.lostMessages.slice(1 - LOST_MESSAGES_MAX), {
      message,
      lostMs: this.world.nowMs,
    }];
  }

  /**
   * Updates start times, goals and captions after an event or action. Also delays new messages on
   * slow links, and chooses the ones that will be lost.
   */
  #updateAfterEvent(): void {
    const { nowMs, queue } = this.world;
    const newItems = queue.items.filter((item) => !this.#startsMs.has(item));
    for (const item of newItems) {
      this.#startsMs.set(item, nowMs);
      const mayGetLost = item.kind === "message" && this.lossShare > 0;
      if (mayGetLost && this.#lossRandom.chance(this.lossShare)) this.#messagesToLose.add(item);
    }
    const slowMessages = newItems.filter(({ kind, from, node }) =>
      kind === "message" && this.isLinkSlow(from, node)
    );
    if (slowMessages.length > 0) {
      queue.rebuild((item) => {
        if (slowMessages.includes(item)) {
          item.atMs = nowMs + SLOW_LINK_FACTOR * (item.dueMs - nowMs);
        }
      });
    }
    const atMs = Math.max(nowMs, this.startMs);
    this.#updateGoal(atMs);
    const text = this.setup.describe(this);
    if (text === this.captions.at(-1)?.text) return;
    this.captions = [...this.captions.slice(1 - CAPTIONS_MAX), { atMs, text }];
  }

  #updateGoal(atMs: number): void {
    const { isUndone, isReached } = this.goal;
    if (isUndone?.(this) && !isReached?.(this)) this.goalIndex = 0;
    if (!this.#hasConclusion()) this.isConclusionOutdated = false;
    else if (atMs >= this.goalTimes.at(-1)! + CONCLUSION_MS_MIN) {
      this.isConclusionOutdated ||= !this.setup.goals[this.goalIndex - 1].isReached!(this);
    }
    while (this.goal.isReached?.(this)) {
      this.goalIndex++;
      this.goalTimes.push(atMs);
      this.#actionCountAtGoal = this.#performedActionCount;
    }
  }
}

/** Returns a name for the link between two nodes, the same in both directions. */
export function nameLink(one: number, other: number): string {
  return [one, other].sort().join();
}
