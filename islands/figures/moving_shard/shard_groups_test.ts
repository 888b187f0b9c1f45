import assert from "node:assert/strict";
import { Random } from "@/engine/world/random.ts";
import { Simulation } from "@/lib/scene/simulation.ts";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import MovingShard from "../MovingShard.tsx";
import {
  GROUPS,
  isMoving,
  listDoubleCharges,
  readCustomer,
  readGroup,
  SHARD_GROUPS,
  type ShardMessage,
} from "./shard_groups.ts";

/** Moves the shard and loses receipts at random, and returns the world after the last move. */
function playAtRandom(movesRecord: boolean) {
  const simulation = new Simulation({ ...SHARD_GROUPS, goals: [{ text: "" }], describe: () => "" });
  const { world } = simulation;
  const random = new Random(1, "clicks");
  if (movesRecord) simulation.act({ kind: "command", node: 0, body: "move the record too" });
  for (let click = 0; click < 1_000; click++) {
    const receipt = simulation.messages()
      .find(({ payload }) => (payload as ShardMessage).type === "receipt");
    if (receipt !== undefined && random.chance(0.3)) {
      const { from, node: to, ordinal } = receipt;
      simulation.act({ kind: "drop", from, to, ordinal });
    } else if (!isMoving(world) && random.chance(0.1)) {
      simulation.act({ kind: "command", node: 0, body: "move" });
    }
    simulation.advanceTo(simulation.nowMs + random.between(1, 60));
    assert.ok(GROUPS.some((id) => readGroup(world, id).shard === undefined), "two groups serve");
  }
  simulation.advanceTo(simulation.nowMs + 100);
  assert.equal(world.exception, undefined);
  assert.ok(readCustomer(world).coffee > 20);
  return world;
}

Deno.test("a shard that moves without its record lets a retry take effect twice", () => {
  assert.ok(listDoubleCharges(playAtRandom(false)).length > 0);
});

Deno.test("a shard that moves with its record charges every coffee once", () => {
  const world = playAtRandom(true);

  const bill = GROUPS.flatMap((id) => readGroup(world, id).shard?.bill ?? []);
  assert.deepEqual(bill.map(({ coffee }) => coffee), bill.map((_, index) => index + 1));
  assert.ok(bill.length >= readCustomer(world).coffee - 1);
  assert.ok(GROUPS.some((id) => readGroup(world, id).hasUsedMovedRecord));
});

Deno.test("a lost receipt and a move charge Ana twice, unless the record moves too", () => {
  const figure = new FigurePlayer(MovingShard);
  figure.stepUntilShown("Click the receipt");
  figure.press(/^receipt/, "Move the shard");
  figure.reachGoal("She paid twice");
  figure.press("Move the record too");
  figure.stepUntilShown("Click the receipt");
  figure.press(/^receipt/, "Move the shard");
  figure.reachGoal("didn't charge again");
});
