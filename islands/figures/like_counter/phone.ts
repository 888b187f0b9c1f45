import type { Context, Data, Node, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import { addLike, type Counts, PHONES, sumLikes } from "./counts.ts";

/** One phone's copy of the number of likes. */
export interface Counter {
  readonly total: number;
  /** The count for each phone, if the counter has them. */
  readonly counts?: Counts;
  /** Data that the phone sends to the others. */
  readonly state: Data;
  /** True if the last change is incomplete, because the learner's code has not answered yet. */
  readonly isWaiting?: boolean;
  like(): void;
  merge(state: Data): void;
}

export interface LikesMessage extends Pick<Counter, "total" | "counts" | "state"> {
  readonly heardLikes: Counts;
}

const SYNC_INTERVAL_MS = 60;

/** A phone that counts the likes of a photo, and sends its counter to the other phones in turn. */
export class PhoneNode implements Node {
  /** The likes that have really reached this phone. The figure compares the counter with them. */
  heardLikes: Counts = {};
  private syncCount = 0;

  constructor(private readonly context: Context, readonly counter: Counter) {}

  get name(): string {
    return this.context.id;
  }

  get isWrong(): boolean {
    return !this.counter.isWaiting && this.counter.total !== sumLikes(this.heardLikes);
  }

  onStart(): void {
    this.context.setTimer("sync", SYNC_INTERVAL_MS);
  }

  onCommand(): void {
    this.counter.like();
    this.heardLikes = addLike(this.heardLikes, this.name);
  }

  onTimer(): void {
    const { context: { peers, send, setTimer }, counter: { total, counts, state } } = this;
    const message: LikesMessage = { total, counts, state, heardLikes: this.heardLikes };
    send(peers[this.syncCount++ % peers.length], message);
    setTimer("sync", SYNC_INTERVAL_MS);
  }

  onMessage(_from: NodeId, { state, heardLikes }: LikesMessage): void {
    this.counter.merge(state);
    this.heardLikes = Object.fromEntries(
      PHONES.map((name) => [name, Math.max(this.heardLikes[name] ?? 0, heardLikes[name] ?? 0)]),
    );
  }
}

/** Creates the part of a scene's setup that all figures with these phones share. */
export function createPhonesSetup(
  createCounter: (phone: string) => Counter,
): Omit<SceneSetup, "goals" | "describe"> {
  return {
    nodes: PHONES,
    spawn: (context) => new PhoneNode(context, createCounter(context.id)),
    seed: 1,
    faults: { delayMs: [26, 44] },
    places: [{ x: 60, y: 58 }, { x: 300, y: 58 }, { x: 180, y: 226 }],
  };
}

export function listPhones(world: World): PhoneNode[] {
  return PHONES.map((id) => findProgram<PhoneNode>(world, id)!);
}

export function countGivenLikes(world: World): number {
  return listPhones(world).reduce((sum, { name, heardLikes }) => sum + (heardLikes[name] ?? 0), 0);
}
