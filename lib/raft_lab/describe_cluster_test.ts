import assert from "node:assert/strict";
import { Simulation } from "../scene/simulation.ts";
import { createLabSetup, createTaskLabState, parseLabQuery } from "./lab.ts";
import { decodeActions } from "./timed_actions.ts";

/** n1 leads term 3 and copies A, which is from term 1. Then n5 leads term 4, and has only B. */
const RUN = "240t5.260m1.290t1.290c15.310m5.440t5";

/** Runs the task about figure 8 of the Raft paper, with this program. */
function playFigure8(program: string, untilMs: number): Simulation {
  const simulation = new Simulation(createLabSetup({ ...createTaskLabState("figure-8"), program }));
  simulation.load(decodeActions(RUN)!, untilMs);
  return simulation;
}

Deno.test("the text does not say that a program with a mistake follows Raft's rules", () => {
  assert.match(playFigure8("raft", 420).caption, /It commits older entries only together with one/);
  assert.equal(playFigure8("figure-8", 420).caption, "n1 leads term 3. A is not committed yet.");
  assert.deepEqual(
    playFigure8("figure-8", 430).world.violations.filter((each) => each !== undefined),
    [],
  );
});

Deno.test("a new leader with another entry than the committed one is reported at its election", () => {
  const simulation = playFigure8("figure-8", 490);

  assert.equal(
    simulation.caption,
    'Leader Completeness is broken. n5, the leader of term 4, has "B" as entry 1, ' +
      'but n1 had applied "A" as entry 1.',
  );
});

function captionAfter(actions: string, untilMs: number): string {
  const simulation = new Simulation(
    createLabSetup(parseLabQuery(new URLSearchParams("preset=crash"))),
  );
  simulation.load(decodeActions(actions)!, untilMs);
  return simulation.caption;
}

Deno.test("the caption says that servers are frozen, and how to resume them", () => {
  assert.match(
    captionAfter("150p1.150p2.150p3.150p4.150p5", 400),
    /^All servers are frozen, so nothing happens. To resume a server, choose “Freeze”/,
  );
  assert.match(
    captionAfter("150p3.150p4.150p5", 400),
    /^n3, n4, n5 are frozen, and the other servers are not a majority/,
  );
  assert.match(captionAfter("150p1", 160), /^n1 leads term 1, but is frozen/);
  assert.match(captionAfter("150p1.150p2.150p3.160u1.160u2.160u3", 170), /^n1 leads term 1\. /);
});

Deno.test("the caption says that a server wants to replace the leader", () => {
  assert.equal(captionAfter("150t2", 160), "n1 leads term 1, but n2 asks for votes for term 2.");
});

Deno.test("heartbeats are not said to reach a server behind a cut link", () => {
  const simulation = new Simulation(createLabSetup(createTaskLabState("vote-after-restart")));
  simulation.load(decodeActions("0c12")!, 250);

  assert.match(simulation.caption, /reset the timers of the servers that it reaches\.$/);
});
