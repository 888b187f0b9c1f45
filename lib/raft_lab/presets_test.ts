import assert from "node:assert/strict";
import { Simulation } from "../scene/simulation.ts";
import { createLabSetup, parseLabQuery, SERVER_COUNTS } from "./lab.ts";
import { LAB_PRESETS, type Preset } from "./presets.ts";
import { findLeader, findLeaders } from "./raft_cluster.ts";

/** An action of a reader who tries to reach a goal. It is repeated until the goal is reached. */
type ReaderAction = (simulation: Simulation) => void;

const wait: ReaderAction = () => {};
const crashLeader: ReaderAction = (simulation) => {
  const node = findLeader(simulation.world);
  if (node !== undefined) simulation.act({ kind: "crash", node });
};
const startAll: ReaderAction = (simulation) =>
  simulation.world.nodes.forEach((_, node) => simulation.act({ kind: "restart", node }));
const fireAll: ReaderAction = (simulation) =>
  simulation.world.nodes.forEach((_, node) => simulation.act({ kind: "fire", node }));
const setLinks = (kind: "cut" | "heal"): ReaderAction => (simulation) =>
  simulation.world.nodes.slice(1).forEach((_, index) =>
    simulation.act({ kind, from: 0, to: index + 1 })
  );
const write = (findNode: typeof findLeader): ReaderAction => (simulation) => {
  const node = findNode(simulation.world);
  if (node !== undefined) simulation.act({ kind: "command", node });
};
const writeToNewest = write(findLeader);
const writeToOldest = write((world) => findLeaders(world)[0]);
const findFollower = ({ world }: Simulation) =>
  world.nodes.findIndex((_, node) => node !== findLeader(world));

/** The reader's action for each goal of a tour but the last, by the name of its preset. */
const ACTIONS_BY_TOUR: Readonly<Record<string, readonly ReaderAction[]>> = {
  "calm": [wait, writeToNewest, wait],
  "crash": [crashLeader, wait, crashLeader, startAll],
  "two-leaders": [setLinks("cut"), writeToOldest, setLinks("heal")],
  "split-vote": [wait, fireAll, wait],
  "lost-write": [
    writeToOldest,
    (simulation) => findLeaders(simulation.world).length > 1 && writeToNewest(simulation),
    setLinks("heal"),
  ],
  "log-repair": [
    setLinks("heal"),
    wait,
    (simulation) => {
      const areAllRunning = simulation.world.nodes.every((_, node) =>
        simulation.world.isRunning(node)
      );
      if (areAllRunning) simulation.act({ kind: "crash", node: findFollower(simulation) });
      writeToNewest(simulation);
    },
    startAll,
  ],
  "figure-8": [wait, (simulation) => simulation.act({ kind: "restart", node: 4 }), wait],
};

/** Plays a tour to its end, and returns its last text. */
function playTour(simulation: Simulation, readerActions: readonly ReaderAction[]): string {
  while (!simulation.isDone && simulation.nowMs < 8_000) {
    readerActions[simulation.goalIndex](simulation);
    simulation.advanceTo(simulation.nowMs + 60);
  }
  return simulation.goal.text;
}

Deno.test("in the tour lost-write, two writes to the old leader do not count for the new one", () => {
  const simulation = new Simulation(
    createLabSetup(parseLabQuery(new URLSearchParams("preset=lost-write"))),
  );
  writeToOldest(simulation);
  writeToOldest(simulation);

  simulation.advanceTo(800);

  assert.equal(findLeaders(simulation.world).length, 2);
  assert.match(simulation.goal.text, /write to that one too/);
});

Deno.test("in the tour split-vote, a tie counts only once all votes are there", () => {
  const simulation = new Simulation(
    createLabSetup(parseLabQuery(new URLSearchParams("preset=split-vote"))),
  );
  simulation.advanceTo(100);
  fireAll(simulation);
  assert.match(simulation.goal.text, /Make another tie/);

  simulation.advanceTo(160);

  assert.match(simulation.goal.text, /A tie again/);
});

Deno.test("in the tour two-leaders, mending the links too early does not finish it", () => {
  const simulation = new Simulation(
    createLabSetup(parseLabQuery(new URLSearchParams("preset=two-leaders"))),
  );
  setLinks("cut")(simulation);
  simulation.advanceTo(600);
  assert.match(simulation.goal.text, /Write to the old one/);

  setLinks("heal")(simulation);
  simulation.advanceTo(800);
  writeToNewest(simulation);
  simulation.advanceTo(900);

  assert.match(simulation.goal.text, /^Get two leaders/);
});

Deno.test("the caption says when a tour cannot continue", () => {
  const simulation = new Simulation(
    createLabSetup(parseLabQuery(new URLSearchParams("preset=lost-write"))),
  );
  simulation.advanceTo(600);
  assert.doesNotMatch(simulation.caption, /cannot continue/);

  setLinks("heal")(simulation);
  simulation.advanceTo(700);

  assert.match(simulation.caption, /^n\d leads term 2.* The tour cannot continue from here/);
});

for (const [name, { title, goals, hasFixedServerCount }] of Object.entries<Preset>(LAB_PRESETS)) {
  if (title === "") continue;
  Deno.test(`the tour ${name} can be finished with any number of servers`, () => {
    for (const servers of hasFixedServerCount ? [5] : SERVER_COUNTS) {
      const lab = parseLabQuery(new URLSearchParams({ preset: name, servers: String(servers) }));
      const simulation = new Simulation(createLabSetup(lab));

      assert.equal(
        playTour(simulation, ACTIONS_BY_TOUR[name]),
        goals.at(-1)!.text,
        `${servers} servers`,
      );
      assert.deepEqual(simulation.world.violations.filter((each) => each !== undefined), []);
    }
  });
}
