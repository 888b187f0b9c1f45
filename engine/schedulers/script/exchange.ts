import { digest } from "../../world/encode.ts";
import type { PendingEvent, World } from "../../world/world.ts";
import { deliverOrDrop, listSentSince, oldestMessage } from "./events.ts";
import { awaitMessage, giveTime, isSlow, markSlow } from "./patience.ts";

/**
 * Maximum number of messages that one `exchange` line delivers, since some nodes never stop
 * answering.
 */
export const EXCHANGED_MESSAGES_MAX = 300;

/** Time in which an `exchange` fires the timers that its messages set: less than a heartbeat's. */
const QUICK_MS_MAX = 30;

/** Maximum number of waits for one node: enough for a pre-vote, a vote, and a few refused entries. */
const WAITS_MAX = 12;

/** Delivers the messages among some nodes, including their responses, however late those may be. */
export function exchange(
  world: World,
  group: readonly number[],
  isLost: (message: PendingEvent) => boolean = () => false,
): void {
  new Exchange(world, group).run(isLost);
}

class Exchange {
  readonly #world: World;
  readonly #group: readonly number[];
  readonly #handledSteps = new Set<number>();
  /** The nodes that have got a message, and sent nothing since. Each may expect an answer or not. */
  readonly #silent = new Map<number, { readonly owesAnswer: boolean }>();
  readonly #waitCounts: number[];
  /** By sender: the last message to the first node. */
  readonly #lastToFirst = new Map<number, PendingEvent>();

  constructor(world: World, group: readonly number[]) {
    this.#world = world;
    this.#group = group;
    this.#waitCounts = world.nodes.map(() => 0);
  }

  run(isLost: (message: PendingEvent) => boolean): void {
    const world = this.#world;
    const isWithinGroup = ({ from, node }: PendingEvent): boolean =>
      this.#group.includes(from) && this.#group.includes(node);
    const quickUntilMs = world.nowMs + QUICK_MS_MAX;
    let messagesLeft = EXCHANGED_MESSAGES_MAX;
    while (!world.isOver && messagesLeft-- > 0) {
      const event = oldestMessage(world, isWithinGroup) ?? this.#findQuickTimer(quickUntilMs);
      if (event?.kind === "message" && isLost(event)) world.drop(event);
      else if (event !== undefined) this.#handle(event);
      else if (!this.#awaitSilentNode()) return;
    }
  }

  #findQuickTimer(untilMs: number): PendingEvent | undefined {
    const { states } = this.#world;
    return this.#group
      .filter((node) => !states[node].isPaused)
      .flatMap((node) => [...states[node].timers.values()])
      .filter(({ causeStep, atMs }) => this.#handledSteps.has(causeStep) && atMs <= untilMs)
      .sort((one, other) => one.atMs - other.atMs || one.order - other.order)[0];
  }

  #handle(event: PendingEvent): void {
    const world = this.#world;
    const { node } = event;
    if (event.kind === "timer") {
      world.advanceTo(event.atMs);
      world.fire(event);
    } else deliverOrDrop(world, event);
    this.#handledSteps.add(world.step);
    if (world.states[node].lastStep !== world.step) return;
    if (listSentSince(world, node, world.step).length > 0) this.#silent.delete(node);
    else if (event.kind === "message" && !this.#isRepeated(event)) {
      const owesAnswer = !event.isReply || this.#silent.get(node)?.owesAnswer === true;
      this.#silent.set(node, { owesAnswer });
    }
  }

  /** The first node's heartbeats never end. Once the answers repeat themselves, it gets no more time. */
  #isRepeated(message: PendingEvent): boolean {
    if (message.node !== this.#group[0] || !isSlow(this.#world)) return false;
    const last = this.#lastToFirst.get(message.from);
    this.#lastToFirst.set(message.from, message);
    return last !== undefined && digest(last.payload) === digest(message.payload);
  }

  /** Gives one of the silent nodes the time that it may need. Returns false if there is none. */
  #awaitSilentNode(): boolean {
    const world = this.#world;
    const [next] = this.#silent;
    if (next === undefined) return false;
    const [node, { owesAnswer }] = next;
    this.#silent.delete(node);
    if (this.#waitCounts[node]++ >= WAITS_MAX) return true;
    const { unsynced } = world.states[node].process;
    if (!owesAnswer && !isSlow(world)) giveTime(world, node, { isDone: () => unsynced.size === 0 });
    else if (awaitMessage(world, node)) markSlow(world);
    return true;
  }
}
