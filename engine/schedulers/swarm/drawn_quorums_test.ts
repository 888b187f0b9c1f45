import { deepEqual, equal } from "node:assert/strict";
import type { Fault } from "../../declared_world.ts";
import { Random } from "../../world/random.ts";
import { trustedGuest } from "../../world/trusted_guest.ts";
import { World } from "../../world/world.ts";
import { drawFaultMix } from "./fault_mix.ts";
import { HostileNetwork } from "./hostile_network.ts";

const declare = (...faults: Fault[]) => ({ nodes: { min: 5, usual: 5, max: 5 }, faults });

Deno.test("a broadcast and its retry reach the same bare majority", () => {
  const world = new World({
    nodes: ["n1", "n2", "n3", "n4", "n5"],
    guest: trustedGuest(() => ({})),
    seed: 1,
    spawn: ({ peers, send }) => ({ onCommand: () => peers.forEach((peer) => send(peer, "ask")) }),
  });
  const random = new Random(1);
  const mix = { ...drawFaultMix(declare(), 5, random), quorums: 1 };
  const network = new HostileNetwork(world, declare("loss"), mix, random);

  const [first, retry] = ["c1", "c2"].map((id) => {
    world.command(0, { id, client: "client", body: null as never });
    return network.listMessages([0], network.nodes)
      .filter((each) => each.causeStep === world.states[0].lastStep && network.admit(each, 0))
      .map(({ node }) => node);
  });

  equal(first.length, 2);
  deepEqual(retry, first);
});

Deno.test("only worlds with loss or delay have drawn quorums", () => {
  const random = new Random(1);
  const hasQuorums = (fault: Fault) =>
    Array.from({ length: 50 }, () => drawFaultMix(declare(fault), 5, random))
      .some(({ quorums }) => quorums > 0);

  deepEqual((["loss", "delay", "partition"] as const).map(hasQuorums), [true, true, false]);
});
