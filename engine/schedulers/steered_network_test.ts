import { deepEqual, equal, ok } from "node:assert/strict";
import { Random } from "../world/random.ts";
import { trustedGuest } from "../world/trusted_guest.ts";
import { World } from "../world/world.ts";
import { SteeredNetwork } from "./steered_network.ts";

/** Creates a network in which nodes pass their commands on to n2, and a list of what n2 got. */
function createNetwork(): [SteeredNetwork, unknown[]] {
  const arrivals: unknown[] = [];
  const world = new World({
    nodes: ["n1", "n2"],
    guest: trustedGuest(() => ({})),
    seed: 1,
    spawn: (context) => ({
      onCommand: ({ body }) => context.send("n2", body),
      onMessage: (_from, message) => void arrivals.push(message),
    }),
  });
  return [new SteeredNetwork(world, new Random(1)), arrivals];
}

Deno.test("messages at a blocked link arrive when it opens, or when the faults end, or never", () => {
  for (const [fate, counts] of Object.entries({ arrive: [1, 1], late: [0, 1], lost: [0, 0] })) {
    const [network, arrivals] = createNetwork();
    network.block("n1", "n2");
    network.command("n1", "a");
    network.run(100);
    network.unblock(fate as "late");
    const countBefore = arrivals.length;
    network.settle(100);

    deepEqual([countBefore, arrivals.length], counts, fate);
  }
});

Deno.test("copies wait for deliverLate, and the oldest ones survive a flood", () => {
  const [network, arrivals] = createNetwork();
  network.shares = { copied: 1 };
  for (let number = 0; number < 200; number++) {
    network.command("n1", number);
    network.run(100);
  }
  equal(arrivals.splice(0).length, 200);
  network.deliverLate("n2");

  equal(arrivals.length, network.lateMax);
  ok(arrivals.includes(0) && arrivals.some((number) => Number(number) > 100));
});

Deno.test("blockAfter lets some messages through, and holds the next", () => {
  const [network, arrivals] = createNetwork();
  network.command("n1", "a");
  network.blockAfter("n1", "n2", { count: 1, withinMs: 100 });
  network.command("n1", "b");
  network.run(100);

  deepEqual(arrivals, ["a"]);
});
