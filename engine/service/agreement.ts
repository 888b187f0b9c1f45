import type { Moment, NodeId, Observation } from "../types.ts";
import { CalmPeriod } from "../world/calm_period.ts";
import type { Body, ServiceDescription } from "./description.ts";
import type { Update } from "./explore_orders.ts";
import type { Call } from "./report_answers.ts";
import { isRead } from "./single_copy.ts";

/** An update that some nodes may not know of yet. */
export interface RecentUpdate extends Update, Call {
  readonly id: string;
}

/**
 * Follows a run, and knows when its copies must agree: after a whole deadline without a fault or an
 * update.
 *
 * Only as long as all recent updates come one by one from the same node, they must keep their order.
 * A stricter rule would reject an add-wins set: if n1 adds x and removes y, while n2 adds y and
 * removes x, both stay.
 */
export class Agreement {
  /** The updates since the copies last had to agree. */
  recent: RecentUpdate[] = [];
  /** True from the time at which they must agree until the next update or crash. */
  isDue = false;
  /** The nodes that have crashed since an agreement. They may still have to learn it again. */
  readonly forgetfulNodes = new Set<NodeId>();
  #hasAgreedOnUpdates = false;
  #lastChangeMs = 0;
  #calm = CalmPeriod.NONE;

  /** @param onDue gets the recent updates each time that the copies must agree. */
  constructor(
    readonly description: ServiceDescription,
    readonly onDue?: (updates: readonly RecentUpdate[]) => void,
  ) {}

  observe({ node, step, timeMs, calm }: Moment, observation: Observation): void {
    const { kind } = observation;
    if (kind === "command" || kind === "crash" || kind === "settle") this.catchUp();
    if (kind === "settle") this.#calm = calm;
    else if (kind === "reply") {
      const update = this.recent.findLast(({ id }) => id === observation.id);
      if (update !== undefined) update.answeredStep ??= step;
    } else if (kind === "crash") {
      if (this.#hasAgreedOnUpdates) this.forgetfulNodes.add(node);
      this.#recordChange(timeMs);
    } else if (kind === "command") {
      const { id } = observation.command;
      const body: Body = observation.command.body;
      if (isRead(this.description, body.op)) return;
      const bit = 1n << BigInt(this.recent.length);
      this.recent.push({ id, body, node, step, bit, after: this.isInOrder(node) ? bit - 1n : 0n });
      this.#recordChange(timeMs);
    }
  }

  /** Accounts for the last `settle`. Call it only between two actions, when that is over. */
  catchUp(): void {
    if (this.isDue || this.#calm.countMs(this.#lastChangeMs) < this.description.answersWithinMs) {
      return;
    }
    this.isDue = true;
    this.#hasAgreedOnUpdates ||= this.recent.length > 0;
    this.forgetfulNodes.clear();
    this.onDue?.(this.recent);
    this.recent = [];
  }

  /** Returns whether an update at this node would have to come after all recent ones. */
  isInOrder(node: NodeId): boolean {
    return this.recent.every((update) => update.node === node && "answeredStep" in update);
  }

  #recordChange(timeMs: number): void {
    this.isDue = false;
    this.#lastChangeMs = timeMs;
  }
}
