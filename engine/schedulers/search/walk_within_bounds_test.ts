import assert from "node:assert/strict";
import type { Context } from "../../types.ts";
import { Random } from "../../world/random.ts";
import { Recorder } from "../../world/recorder.ts";
import { trustedGuest } from "../../world/trusted_guest.ts";
import { World } from "../../world/world.ts";
import type { SearchBounds } from "./space.ts";
import { walkWithinBounds } from "./walk_within_bounds.ts";

/** Always has a timer, and answers each message with the next number. */
const spawn = (context: Context) => ({
  onStart() {
    context.setTimer("tick", 10);
    context.send(context.peers[0], 1);
  },
  onTimer: () => context.setTimer("tick", 10),
  onMessage: (from, count) => context.send(from, count + 1),
});

function walk(bounds: SearchBounds, seed: number) {
  const guest = trustedGuest(() => ({}));
  const recorder = new Recorder(guest);
  const world = new World({ nodes: ["n1", "n2"], spawn, guest, seed, recorder });
  walkWithinBounds(world, new Random(seed, "walk"), bounds);
  return recorder.events;
}

Deno.test("walks use up each bound of a search, and exceed none", () => {
  const bounds = { timeouts: 3, crashes: 2, duplicates: 1, isTorn: true };
  const runs = Array.from(
    { length: 40 },
    (_, seed) => walk({ ...bounds, isWithin: (count) => count <= 9 }, seed),
  );
  const countMost = (isCounted) => Math.max(...runs.map((run) => run.filter(isCounted).length));

  assert.deepEqual({
    timeouts: countMost(({ kind }) => kind === "fire"),
    crashes: countMost(({ kind, torn }) => kind === "crash" || torn),
    duplicates: countMost(({ kind }) => kind === "duplicate"),
    isTorn: countMost(({ torn }) => torn) > 0,
  }, bounds);
  const delivered = runs.flat().filter(({ kind }) => kind === "deliver");
  assert.equal(Math.max(...delivered.map(({ payload }) => payload)), 9);
});
