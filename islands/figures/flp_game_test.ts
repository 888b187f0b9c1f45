import assert from "node:assert/strict";
import * as fc from "fast-check";
import { findProgram } from "@/lib/scene/moves.ts";
import { Simulation } from "@/lib/scene/simulation.ts";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import FlpGame from "./FlpGame.tsx";
import { INITIAL_OPINIONS, VotingNode } from "./flp_game.ts";

const NODES = Object.keys(INITIAL_OPINIONS);

function startVote(seed: number): Simulation {
  return new Simulation({
    nodes: NODES,
    spawn: (context) => new VotingNode(context),
    seed,
    faults: { delayMs: [14, 30] },
    goals: [{ text: "" }],
    describe: () => "",
  });
}

const listVoters = ({ world }: Simulation) =>
  NODES.map((id) => findProgram<VotingNode>(world, id)!);

Deno.test("nodes never decide differently, whichever links are slow", async () => {
  const link = fc.constantFrom([0, 1], [0, 2], [1, 2]);
  await fc.assert(
    fc.property(fc.nat(), fc.array(link, { maxLength: 3 }), (seed, links) => {
      const simulation = startVote(seed);
      for (const [from, to] of links) simulation.act({ kind: "slow", from, to, isSlow: true });
      for (let timeMs = 0; timeMs < 1_500; timeMs += 10) {
        simulation.advanceTo(timeMs);
        const decisions = listVoters(simulation)
          .filter(({ decision }) => decision !== undefined)
          .map(({ voteNumber, decision }) => `${voteNumber} ${decision}`);
        const votes = new Set(decisions.map((each) => each.split(" ")[0]));
        assert.equal(new Set(decisions).size, votes.size);
      }
    }),
    { numRuns: 25 },
  );
});

Deno.test("a slow link between the two that agree keeps a vote open, until one has a coin", () => {
  for (let seed = 1; seed <= 10; seed++) {
    const simulation = startVote(seed);
    simulation.act({ kind: "slow", from: 1, to: 2, isSlow: true });
    simulation.advanceTo(5_000);
    const { voteNumber, round } = listVoters(simulation)[0];
    assert.ok(round > 80, `round ${round}`);

    simulation.act({ kind: "command", node: 1, body: "coin" });
    simulation.advanceTo(7_000);
    assert.ok(listVoters(simulation)[0].voteNumber > voteNumber);
  }
});

Deno.test("only one of the links keeps the vote undecided, until a node tosses a coin", () => {
  const figure = new FigurePlayer(FlpGame);
  figure.stepUntilShown(/^decided$/);
  assert.match(figure.caption, /^All have decided: no/);
  figure.press("Slow down the link between n1 and n2");
  figure.stepUntilShown("still hear each other in time");
  figure.press("Speed up the link between n1 and n2", "Slow down the link between n2 and n3");
  figure.reachGoal("This can go on forever", /^Nobody sees a majority/);
  figure.press(/^n1/);
  figure.reachGoal("A coin ended the vote");
});
