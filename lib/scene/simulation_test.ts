import assert from "node:assert/strict";
import type { Context } from "@/engine/types.ts";
import { createRaftClusterSetup, findLeader } from "../raft_lab/raft_cluster.ts";
import { Simulation, type SimulationSetup } from "./simulation.ts";

const ELECTION: SimulationSetup = {
  ...createRaftClusterSetup(3),
  seed: 7,
  goals: [
    { text: "elect", isReached: ({ world }) => findLeader(world) !== undefined },
    { text: "crash", isReached: ({ world }) => findLeader(world) === undefined },
    { text: "done" },
  ],
  describe: ({ world }) => `leader: ${findLeader(world)}`,
};

/** Every 100 ms, one node sends a message that takes 20 ms. */
const PINGS: SimulationSetup = {
  nodes: ["a", "b"],
  spawn: (context: Context) => ({
    onStart: () => context.id === "a" && context.setTimer("ping", 100),
    onTimer() {
      context.send("b", "ping");
      context.setTimer("ping", 100);
    },
    onMessage: () => context.save("count", (context.load("count") as number ?? 0) + 1),
  }),
  seed: 1,
  faults: { delayMs: [20, 20] },
  goals: [{ text: "done" }],
  describe: ({ world }) => `${world.states[1].process.read("count") ?? 0} received`,
};

Deno.test("a simulation repeats all actions after going back", () => {
  const simulation = new Simulation(ELECTION);
  simulation.advanceTo(400.5);
  simulation.act({ kind: "crash", node: findLeader(simulation.world)! });
  simulation.advanceTo(900);
  const { captions, goalIndex, world } = simulation;

  simulation.seek(300);
  assert.equal(simulation.goalIndex, 1);
  assert.equal(simulation.reachedMs, 900);
  simulation.seek(900);

  assert.deepEqual(simulation.captions, captions);
  assert.equal(simulation.goalIndex, goalIndex);
  assert.equal(simulation.world.step, world.step);
  assert.equal(captions.length, 4);
});

Deno.test("a task starts again when the result of an earlier goal is gone", () => {
  const [elect, crash] = ELECTION.goals;
  const isUndone = ({ world }: Simulation) => findLeader(world) !== undefined;
  const last = { text: "start both", isReached: () => false, isUndone };
  const simulation = new Simulation({ ...ELECTION, goals: [elect, crash, last, { text: "done" }] });
  simulation.advanceTo(400);
  simulation.act({ kind: "crash", node: findLeader(simulation.world)! });
  assert.equal(simulation.goal.text, "start both");

  simulation.advanceTo(900);

  assert.equal(simulation.goal.text, "crash");
});

Deno.test("the conclusion is outdated by the next action, but not by the one that led to it", () => {
  const simulation = new Simulation(ELECTION);
  simulation.advanceTo(400);
  simulation.act({ kind: "crash", node: findLeader(simulation.world)! });
  simulation.act({ kind: "skew", node: 1, byMs: 5 });
  assert.deepEqual([simulation.isDone, simulation.isConclusionOutdated], [true, false]);

  simulation.advanceTo(410);
  simulation.act({ kind: "cut", from: 0, to: 1 });
  assert.equal(simulation.isConclusionOutdated, true);

  simulation.seek(405);
  assert.deepEqual([simulation.isDone, simulation.isConclusionOutdated], [true, false]);
});

Deno.test("the conclusion is outdated once the last task's result is gone", () => {
  const playUntilCountIs = (isWanted: (count: number) => boolean, untilMs: number) => {
    const isReached = ({ world }: Simulation) =>
      isWanted(world.states[1].process.read("count") as number);
    const simulation = new Simulation({ ...PINGS, goals: [{ text: "", isReached }, { text: "" }] });
    simulation.advanceTo(untilMs);
    return simulation.isConclusionOutdated;
  };

  assert.equal(playUntilCountIs((count) => count >= 1, 900), false);
  assert.equal(playUntilCountIs((count) => count === 1, 250), false, "too early to have been read");
  assert.equal(playUntilCountIs((count) => count === 1, 300), true);
});

Deno.test("a scene's only goal is never outdated", () => {
  const simulation = new Simulation(PINGS);

  simulation.act({ kind: "cut", from: 0, to: 1 });

  assert.equal(simulation.isConclusionOutdated, false);
});

Deno.test("an action in the past deletes the later ones", () => {
  const simulation = new Simulation(ELECTION);
  simulation.advanceTo(400);
  simulation.act({ kind: "crash", node: findLeader(simulation.world)! });
  simulation.seek(300);
  simulation.act({ kind: "cut", from: 0, to: 1 });

  simulation.advanceTo(500);

  assert.equal(simulation.goalIndex, 1);
  assert.notEqual(findLeader(simulation.world), undefined);
});

Deno.test("a cut link loses messages that have not arrived yet", () => {
  const simulation = new Simulation(PINGS);
  simulation.seek(109);
  simulation.act({ kind: "cut", from: 0, to: 1 });
  simulation.advanceTo(130);
  assert.deepEqual(simulation.lostMessages.map(({ lostMs }) => lostMs), [110]);

  simulation.seek(112);
  assert.equal(simulation.lostMessages.length, 1);
  simulation.seek(108);
  simulation.act({ kind: "restart", node: 0 });
  simulation.seek(112);
  simulation.act({ kind: "cut", from: 0, to: 1 });
  simulation.advanceTo(130);

  assert.deepEqual(simulation.lostMessages, []);
  assert.equal(simulation.caption, "1 received");
});

Deno.test("messages take four times as long on a slow link", () => {
  const simulation = new Simulation(PINGS);
  simulation.act({ kind: "slow", from: 1, to: 0, isSlow: true });
  simulation.advanceTo(179);
  assert.equal(simulation.caption, "0 received");

  simulation.advanceTo(180);
  simulation.act({ kind: "slow", from: 0, to: 1, isSlow: false });
  simulation.advanceTo(220);

  assert.equal(simulation.caption, "2 received");
});

Deno.test("a paused node receives its messages afterwards", () => {
  const simulation = new Simulation(PINGS);
  simulation.act({ kind: "pause", node: 1 });
  simulation.advanceTo(150);
  assert.equal(simulation.caption, "0 received");

  simulation.act({ kind: "resume", node: 1 });
  simulation.advanceTo(152);

  assert.equal(simulation.caption, "1 received");
});

Deno.test("step() advances to the next caption, up to a limit", () => {
  const simulation = new Simulation(PINGS);
  simulation.step(1_000);
  assert.deepEqual([simulation.caption, simulation.nowMs], ["1 received", 120]);

  simulation.step(50);

  assert.equal(simulation.nowMs, 170);
});

Deno.test("stepBack() returns to the previous step, even from between two steps", () => {
  const simulation = new Simulation(PINGS);
  simulation.advanceTo(210);

  const times = [1, 2, 3, 4, 5].map(() => {
    simulation.stepBack(() => simulation.stepToMessage(600));
    return simulation.nowMs;
  });

  assert.deepEqual(times, [200, 120, 100, 0, 0]);
  assert.equal(simulation.reachedMs, 210);
});

Deno.test("a step ends where the run is not known yet", () => {
  const simulation = new Simulation({ ...PINGS, knownUntilMs: () => 30 });

  simulation.step(50);

  assert.equal(simulation.nowMs, 30);
});
