import assert from "node:assert/strict";
import { Random } from "@/engine/world/random.ts";
import { Simulation } from "@/lib/scene/simulation.ts";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import DeposedPrimary from "../DeposedPrimary.tsx";
import {
  BIDDER,
  createClientCommand,
  NODES,
  readClient,
  READER,
  readServer,
  readService,
} from "./auction.ts";
import { AUCTION_SCENE } from "./auction_scene.ts";

const [VIEWS, BERLIN, MADRID] = [0, 1, 2];

/** Clicks a random client, link or server, as the figure allows, and lets some time pass. */
function clickAtRandom(simulation: Simulation, random: Random): void {
  const { world } = simulation;
  const node = random.between(VIEWS, MADRID);
  const to = (node + 1) % 3;
  const client = random.chance(0.5) ? READER : BIDDER;
  if (random.chance(0.6) && readClient(world, client).request === undefined) {
    const body = createClientCommand(world, client);
    simulation.act({ kind: "command", node: NODES.indexOf(client), body });
  } else if (!world.isRunning(node)) simulation.act({ kind: "restart", node });
  else if (world.isCut(node, to)) simulation.act({ kind: "heal", from: node, to });
  else if (random.chance(0.4)) simulation.act({ kind: "cut", from: node, to });
  else if (random.chance(0.2)) simulation.act({ kind: "crash", node });
  simulation.advanceTo(simulation.nowMs + random.between(0, 200));
}

/** Plays as 30 readers who click at random. Fails if a confirmed bid gets lost. */
function countStaleAnswers(checksReads: boolean): number {
  const staleAnswers = new Set();
  for (let seed = 0; seed < 30; seed++) {
    const simulation = new Simulation(AUCTION_SCENE);
    const { world } = simulation;
    const random = new Random(seed, "clicks");
    if (checksReads) {
      simulation.act({ kind: "command", node: NODES.indexOf(READER), body: { type: "switch" } });
    }
    simulation.advanceTo(200);
    for (let click = 0; click < 80; click++) {
      clickAtRandom(simulation, random);
      const { bid } = readServer(world, readService(world).view.primary);
      assert.ok(bid >= readClient(world, BIDDER).answer!.bid, `seed ${seed} lost a bid`);
      const { answer } = readClient(world, READER);
      if (answer?.isStale) staleAnswers.add(answer);
    }
    assert.equal(world.exception, undefined);
  }
  return staleAnswers.size;
}

Deno.test("no confirmed bid is lost, and reads are stale only without the backup's OK", () => {
  assert.ok(countStaleAnswers(false) > 0);
  assert.equal(countStaleAnswers(true), 0);
});

Deno.test("a backup that has not received its full copy is not promoted", () => {
  const simulation = new Simulation(AUCTION_SCENE);
  simulation.act({ kind: "cut", from: BERLIN, to: MADRID });
  simulation.act({ kind: "crash", node: MADRID });
  simulation.advanceTo(500);
  simulation.act({ kind: "restart", node: MADRID });
  simulation.advanceTo(1_000);
  simulation.act({ kind: "crash", node: BERLIN });
  simulation.advanceTo(2_000);

  assert.deepEqual(readService(simulation.world), {
    view: { number: 3, primary: "Berlin", backup: "Madrid" },
    isAcknowledged: false,
  });
});

Deno.test("a replaced primary gives a stale answer, unless it has to ask its backup", () => {
  const figure = new FigurePlayer(DeposedPrimary);
  figure.press("Cut the link between Views and Berlin");
  figure.reachGoal("outdated bid");
  figure.stepUntilShown(/^€10 confirmed$/);
  figure.press(/^Ben/);
  figure.stepUntilShown(/^€20 confirmed$/);
  figure.press(/^Ana/);
  figure.reachGoal("A stale read", /^Berlin told Ana €10/);
  figure.press("Turn it on", /^Ana/);
  figure.stepUntilShown("€20 from Madrid");
  figure.press(/^Mend/);
  figure.reachGoal("Berlin is the backup now");
});
