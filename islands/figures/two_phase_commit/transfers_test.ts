import assert from "node:assert/strict";
import { Random } from "@/engine/world/random.ts";
import { Simulation } from "@/lib/scene/simulation.ts";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import BlockedShards from "../BlockedShards.tsx";
import ImpatientShard from "../ImpatientShard.tsx";
import { describeTransfer } from "./describe_transfer.ts";
import {
  createTransferSetup,
  isTotalWrong,
  listParticipants,
  readCoordinatorDisk,
  type TimeoutRule,
} from "./transfers.ts";

/** A time at which both votes have arrived, and the coordinator has not saved the outcome yet. */
const AFTER_VOTES_MS = 110;

function startTransfers(timeoutRule: TimeoutRule, startMs = 0): Simulation {
  return new Simulation({
    ...createTransferSetup(timeoutRule),
    startMs,
    goals: [{ text: "Lose money.", isReached: ({ world }) => isTotalWrong(world) }, { text: "" }],
    describe: ({ world }) => describeTransfer(world),
  });
}

/** Cuts and mends links, and crashes and starts the coordinator. */
function playAtRandom(timeoutRule: TimeoutRule): Simulation {
  const simulation = startTransfers(timeoutRule);
  const { world } = simulation;
  const random = new Random(1, "clicks");
  for (let click = 0; click < 2_000; click++) {
    const from = random.between(0, 2);
    const to = (from + 1) % 3;
    if (random.chance(0.3)) {
      simulation.act({ kind: random.chance(0.3) ? "crash" : "restart", node: 0 });
    } else simulation.act({ kind: random.chance(0.3) ? "cut" : "heal", from, to });
    simulation.advanceTo(simulation.nowMs + random.between(1, 150));
  }
  assert.equal(world.exception, undefined);
  assert.ok(readCoordinatorDisk(world).commitCount > 10);
  return simulation;
}

const listStates = ({ world }: Simulation) => listParticipants(world).map(({ state }) => state);

Deno.test("participants that give up can lose money, and participants that ask cannot", () => {
  assert.ok(playAtRandom("give up").isDone);
  assert.ok(!playAtRandom("ask").isDone);
});

Deno.test("asking helps if the other participant knows the outcome, or has not voted", () => {
  for (const [cutMs, outcome] of [[AFTER_VOTES_MS, "commit"], [1, "abort"]] as const) {
    const simulation = startTransfers("ask", cutMs);
    simulation.act({ kind: "cut", from: 0, to: 2 });
    if (outcome === "abort") simulation.act({ kind: "crash", node: 0 });
    simulation.advanceTo(1_000);

    assert.deepEqual(listStates(simulation), [outcome, outcome]);
  }
});

Deno.test("two participants that voted yes stay locked until the coordinator is back", () => {
  const simulation = startTransfers("ask", AFTER_VOTES_MS);
  simulation.act({ kind: "crash", node: 0 });
  simulation.advanceTo(10_000);
  assert.deepEqual(listStates(simulation), ["locked", "locked"]);

  simulation.act({ kind: "restart", node: 0 });
  simulation.advanceTo(10_060);
  assert.deepEqual(listStates(simulation), ["abort", "abort"]);
});

Deno.test("money vanishes if a shard gives up after its vote", () => {
  const figure = new FigurePlayer(ImpatientShard);
  figure.stepUntilShown(/^Phase two/);
  figure.press(/^Cut .* and Madrid/);
  figure.reachGoal("broke its promise");
  assert.deepEqual(figure.findTexts("Total"), ["Total: €90"]);
});

Deno.test("no money vanishes if the shards wait for the coordinator", () => {
  const figure = new FigurePlayer(BlockedShards);
  figure.press(/^Paris.*Crash/);
  figure.reachGoal("both are stuck");
  figure.press(/^Paris.*Start/);
  figure.reachGoal("only the coordinator could end the wait");
  assert.deepEqual(figure.findTexts("Total"), ["Total: €100"]);
});
