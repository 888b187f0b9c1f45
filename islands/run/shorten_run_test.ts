import assert from "node:assert/strict";
import { createLabSetup, type LabState, parseLabQuery } from "@/lib/raft_lab/lab.ts";
import { decodeActions, encodeActions } from "@/lib/raft_lab/timed_actions.ts";
import { Simulation, type TimedAction } from "@/lib/scene/simulation.ts";
import { type FindViolationTime, shortenRun } from "./shorten_run.ts";

/** Plays actions in a cluster of the lab, until any property breaks. */
function createViolationFinder(lab: LabState): FindViolationTime {
  return (opening, untilMs) => {
    const simulation = new Simulation({ ...createLabSetup(lab), opening, startMs: 0 });
    const isBroken = () => simulation.world.violations.some((each) => each !== undefined);
    while (!isBroken() && simulation.nowMs < untilMs) simulation.advanceTo(simulation.nowMs + 5);
    return isBroken() ? simulation.nowMs : undefined;
  };
}

function shorten(program: string, text: string, isTimeUp = () => false) {
  const findViolationTime = createViolationFinder(
    parseLabQuery(new URLSearchParams({ program, preset: "calm" })),
  );
  const actions = decodeActions(text)!;
  const atMs = findViolationTime(actions, 5_000)!;
  const run = shortenRun({ actions, atMs }, findViolationTime, isTimeUp);
  assert.equal(findViolationTime(run.actions, run.atMs), run.atMs);
  return { before: atMs, ...run, text: encodeActions(run.actions) };
}

const kinds = (actions: readonly TimedAction[]) => actions.map(({ action }) => action.kind);

Deno.test("shortenRun() leaves out actions and pauses that the failure does not need", () => {
  const run = shorten("votes-twice", "40c12.90h12.400x3.600r3.900p4.950u4.1500t1.1500t2.1502t5");

  assert.ok(run.actions.length <= 2, run.text);
  assert.ok(run.atMs < run.before / 2, run.text);
});

Deno.test("shortenRun() keeps actions that only work together", () => {
  const run = shorten("ignores-logs", "5t1.100p5.150u5.200c12.205m1.270t2");

  assert.deepEqual(kinds(run.actions).filter((kind) => kind === "pause"), []);
  assert.ok(kinds(run.actions).includes("command"), run.text);
  assert.ok(run.atMs <= run.before);
});

Deno.test("shortenRun() returns the run itself if there is no time", () => {
  const text = "5t1.100p5.150u5.200c12.205m1.270t2";
  const run = shorten("ignores-logs", text, () => true);

  assert.equal(run.text, text);
});
