import { deepEqual, equal } from "node:assert/strict";
import * as fc from "fast-check";
import { EventQueue, type ScheduledItem } from "./event_queue.ts";

const times = fc.array(fc.integer({ min: 0, max: 20 }), { maxLength: 60 });

function fill(atMs: readonly number[]): EventQueue<ScheduledItem> {
  const queue = new EventQueue<ScheduledItem>();
  atMs.forEach((time, order) => queue.push({ atMs: time, order }));
  return queue;
}

function drain(queue: EventQueue<ScheduledItem>): ScheduledItem[] {
  const items: ScheduledItem[] = [];
  for (let item = queue.pop(); item !== undefined; item = queue.pop()) items.push(item);
  return items;
}

const asTaken = (atMs: number, order: number): ScheduledItem => ({ atMs, order, isQueued: false });

const sorted = (items: readonly ScheduledItem[]) =>
  items.toSorted((one, other) => one.atMs - other.atMs || one.order - other.order);

Deno.test("EventQueue returns the earliest event first, and the older one of two at the same time", async () => {
  await fc.assert(fc.property(times, (atMs) => {
    const queue = fill(atMs);

    equal(queue.size, atMs.length);
    equal(queue.peek(), sorted(queue.items)[0]);
    deepEqual(drain(queue), sorted(atMs.map(asTaken)));
    equal(queue.peek(), undefined);
  }));
});

Deno.test("EventQueue.remove() removes an event and keeps the order of the others", async () => {
  await fc.assert(fc.property(times, fc.nat(), (atMs, which) => {
    fc.pre(atMs.length > 0);
    const queue = fill(atMs);
    const item = queue.items[which % atMs.length];
    const rest = sorted(queue.items.filter((other) => other !== item));

    equal(item.isQueued, true);
    equal(queue.remove(item), true);
    equal(item.isQueued, false);
    equal(queue.remove(item), false);
    deepEqual(drain(queue), rest);
  }));
});

Deno.test("EventQueue.rebuild() sorts the events again after their times have changed", async () => {
  await fc.assert(fc.property(times, (atMs) => {
    const queue = fill(atMs);

    queue.rebuild((item) => item.atMs = 20 - item.atMs);

    deepEqual(
      drain(queue),
      sorted(atMs.map((time, order) => asTaken(20 - time, order))),
    );
  }));
});
