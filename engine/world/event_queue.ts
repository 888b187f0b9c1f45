/**
 * An item of the queue, due at `atMs`. If two items are due at the same time, the one with the
 * lower `order` comes first.
 */
export interface ScheduledItem {
  atMs: number;
  order: number;
  /** Set by the queue: true while the item is in it. */
  isQueued?: boolean;
}

/**
 * A binary heap, sorted by time and then by age. The order is total, so it is the same on every
 * machine.
 */
export class EventQueue<Item extends ScheduledItem> {
  readonly #heap: Item[] = [];

  get size(): number {
    return this.#heap.length;
  }

  /** All items, in no particular order. */
  get items(): readonly Item[] {
    return this.#heap;
  }

  peek(): Item | undefined {
    return this.#heap[0];
  }

  push(item: Item): void {
    const heap = this.#heap;
    let index = heap.length;
    heap.push(item);
    item.isQueued = true;
    while (index > 0) {
      const parent = (index - 1) >> 1;
      if (!isBefore(item, heap[parent])) break;
      heap[index] = heap[parent];
      index = parent;
    }
    heap[index] = item;
  }

  pop(): Item | undefined {
    const heap = this.#heap;
    const first = heap[0];
    const last = heap.pop();
    if (last === undefined) return undefined;
    if (heap.length > 0) this.#sink(last);
    first.isQueued = false;
    return first;
  }

  /** Changes items in place, then restores the order. */
  rebuild(change: (item: Item) => void): void {
    for (const item of this.#heap.splice(0)) {
      change(item);
      this.push(item);
    }
  }

  /** Removes an item. Takes linear time, so use it only in replays. */
  remove(item: Item): boolean {
    const index = this.#heap.indexOf(item);
    if (index < 0) return false;
    item.isQueued = false;
    const rest = this.#heap.splice(0).filter((other) => other !== item);
    for (const other of rest) this.push(other);
    return true;
  }

  #sink(item: Item): void {
    const heap = this.#heap;
    const size = heap.length;
    let index = 0;
    for (;;) {
      let child = 2 * index + 1;
      if (child >= size) break;
      if (child + 1 < size && isBefore(heap[child + 1], heap[child])) child++;
      if (!isBefore(heap[child], item)) break;
      heap[index] = heap[child];
      index = child;
    }
    heap[index] = item;
  }
}

function isBefore(one: ScheduledItem, other: ScheduledItem): boolean {
  return one.atMs < other.atMs || (one.atMs === other.atMs && one.order < other.order);
}
