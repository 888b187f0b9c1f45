import type { Command, Context, Node, NodeId } from "@/engine/mod.ts";

/** A change to the shopping list. */
export interface Update {
  /** Label of the message in diagrams. */
  readonly type: string;
  readonly id: string;
  /**
   * The node where a user made the update. Together with `time`, a Lamport timestamp, it gives all
   * updates the same order everywhere.
   */
  readonly node: NodeId;
  readonly time: number;
  readonly op: "add" | "remove";
  readonly item: string;
}

/**
 * A node with a copy of a shopping list, which sends its updates to all others. Programs with a
 * mistake override one of the protected methods.
 */
export class Replica implements Node {
  /** All updates that have arrived, in order of arrival. */
  protected readonly updates: Update[];

  constructor(protected readonly context: Context) {
    this.updates = (context.load("updates") ?? []) as Update[];
  }

  onStart(): void {
    this.showList();
  }

  onCommand({ id, body }: Command): void {
    const { op, item }: Pick<Update, "op" | "item"> = body;
    const time = 1 + Math.max(0, ...this.updates.map((update) => update.time));
    const update = { type: `${op} ${item}`, id, node: this.context.id, time, op, item };
    this.receive(update);
    for (const peer of this.context.peers) this.context.send(peer, update);
  }

  onMessage(_from: NodeId, update: Update): void {
    this.receive(update);
  }

  protected receive(update: Update): void {
    if (this.updates.some(({ id }) => id === update.id)) return;
    this.updates.push(update);
    this.context.save("updates", this.updates);
    this.showList();
  }

  /** Returns the updates in the order in which they take effect. */
  protected sort(): readonly Update[] {
    return this.updates.toSorted((one, other) =>
      one.time - other.time || (one.node < other.node ? -1 : 1)
    );
  }

  protected showList(): void {
    const items = new Set<string>();
    for (const { op, item } of this.sort()) {
      if (op === "add") items.add(item);
      else items.delete(item);
    }
    const updates = this.updates.map(({ id }) => id);
    this.context.note("shows", { items: [...items].sort(), updates });
  }
}

/** A replica with a mistake: it applies updates in the order in which they arrive. */
export class ArrivalOrderReplica extends Replica {
  protected override sort(): readonly Update[] {
    return this.updates;
  }
}

/** A replica with a mistake: it applies an update again if the network duplicates its message. */
export class RepeatingReplica extends Replica {
  /** Updates that have arrived again. Traces show the field by this name, so do not rename it. */
  private readonly again: Update[] = [];

  protected override receive(update: Update): void {
    if (!this.updates.some(({ id }) => id === update.id)) return super.receive(update);
    this.again.push(update);
    this.showList();
  }

  protected override sort(): readonly Update[] {
    return [...super.sort(), ...this.again];
  }
}
