import assert from "node:assert/strict";
import { Simulation } from "../scene/simulation.ts";
import { addPropertyBrokenGoal } from "./bug_goals.ts";
import { createLabSetup, parseLabQuery } from "./lab.ts";
import { LAB_PROGRAMS } from "./programs.ts";
import { decodeActions } from "./timed_actions.ts";

/** For each bug: a tour, and the actions that its goal describes. */
const TOURS_BY_BUG: Readonly<Record<string, readonly [query: string, actions: string]>> = {
  "votes-twice": ["preset=crash", "150t2.150t3"],
  "half-is-enough": [
    "preset=crash&servers=4",
    "150c13.150c14.150c23.150c24.160m1.500m3.500m4.900m3.900m4",
  ],
  "forgets-vote": ["preset=crash&servers=3", "150c23.160t2.220x1.240r1"],
  "ignores-logs": [
    "preset=two-leaders",
    "150c15.150c25.150c35.150c45.160m1.600h15.600h25.600h35.600h45.630t5",
  ],
  "counts-old-entries": ["preset=figure-8", "500r5"],
  "drops-uncommitted": ["preset=crash", "150m1.185c14.250t4"],
  "skips-check": ["preset=crash", "150c14.160m1.220t2.290m2"],
  "keeps-conflicts": [
    "preset=lost-write",
    "250m1.600m2.600m3.600m4.600m5.800h12.800h13.800h14.800h15",
  ],
  "applies-early": ["preset=crash", "140c13.140c14.140c15.150m1.200t3"],
  "same-timeouts": ["preset=crash", "150x1"],
  "rare-heartbeats": ["preset=calm", ""],
};

function openTour(query: string, actions = ""): Simulation {
  const simulation = new Simulation(createLabSetup(parseLabQuery(new URLSearchParams(query))));
  simulation.load(decodeActions(actions)!, simulation.startMs);
  return simulation;
}

for (const program of Object.keys(LAB_PROGRAMS).filter((name) => name !== "raft")) {
  Deno.test(`in a tour with the bug ${program}, the reader can do what the task says`, () => {
    const [query, actions] = TOURS_BY_BUG[program];
    const simulation = openTour(`${query}&program=${program}`, actions);
    assert.equal(simulation.isDone, false);

    simulation.advanceTo(1_200);

    assert.equal(simulation.isDone, true, simulation.caption);
    const correct = openTour(query, actions);
    correct.advanceTo(1_200);
    assert.deepEqual(correct.world.violations.filter((each) => each !== undefined), []);
  });
}

Deno.test("a tour of a learner's program ends when a property breaks, and not before", () => {
  const { goals } = createLabSetup(parseLabQuery(new URLSearchParams("preset=crash")));
  const setup = createLabSetup(
    parseLabQuery(new URLSearchParams("preset=crash&program=votes-twice")),
  );
  const simulation = new Simulation({ ...setup, goals: addPropertyBrokenGoal(goals) });
  assert.equal(simulation.goal.text, "Crash the leader.");

  simulation.load(decodeActions("150x1.160t2.160t3")!, 400);
  assert.match(simulation.goal.text, /^The program broke a property/);

  simulation.seek(155);
  assert.equal(simulation.goal.text, "Whose timer runs out first?");
});
