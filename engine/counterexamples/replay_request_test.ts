import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { suite as lamportSuite } from "@/exercises/lamport-clock/examples.ts";
import { NO_FAULTS_PLAN } from "@/exercises/raft-election/candidate_plans.ts";
import { suite } from "@/exercises/raft-election/examples.ts";
import { createGuest, openTypeScript } from "@/sandbox/inner/create_guest.ts";
import { createLineGuest } from "@/languages/create_line_guest.ts";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { listChecksOf } from "../check_plans.ts";
import { splitSchedule } from "./split_schedule.ts";
import { findPlan } from "./find_plan.ts";
import { listAlternativeActions, replayCounterexample } from "./replay_request.ts";
import { replayScenario } from "../schedulers/run_scenario.ts";
import { runSuite } from "../run_suite.ts";
import type { Suite } from "../suite.ts";
import type { Action, Counterexample } from "../types.ts";

const WRONG = await readMutant("raft-election", "forgets_vote_in_crash");
const RIGHT = await Deno.readTextFile("solutions/raft-election/solution.ts");
const wrong = createGuest(WRONG, suite.exports);
const right = createGuest(RIGHT, suite.exports);

const found = runSuite(suite, wrong, { seed: 1 }).checks
  .find(({ name }) => name === "one-vote-per-term")!;
const claim: Counterexample = found.counterexample!;
const seed = 1;

/** A long run without faults, which mostly consists of a settling phase. */
const CALM = {
  check: "progress",
  plan: "three nodes in calm",
  seed,
  schedule: [{ kind: "settle", forMs: 600, atMs: 0 }],
} as const;

Deno.test("replayCounterexample() repeats the events and the failure of the counterexample", () => {
  const { counterexample, judgements, isCut } = replayCounterexample({
    suite,
    guest: wrong,
    seed,
    claim,
  })!;

  assert.deepEqual(counterexample.trace.events, claim.trace.events);
  assert.equal(counterexample.culprit, claim.culprit);
  assert.deepEqual(counterexample.slice, claim.slice);
  assert.deepEqual(
    [judgements[0].name, judgements[0].failedAt],
    ["one-vote-per-term", claim.culprit],
  );
  assert.equal(isCut, false);
});

Deno.test("replayCounterexample() reports that all checks passed if the program is correct", () => {
  const { counterexample, judgements } = replayCounterexample({
    suite,
    guest: right,
    seed,
    claim,
  })!;

  assert.equal(counterexample.culprit, 0);
  assert.deepEqual(judgements.filter(({ failedAt }) => failedAt !== undefined), []);
  assert.equal(judgements.at(-1)!.name, "no-exception");
});

Deno.test("replayCounterexample() continues from another choice, after which the failed check may pass", () => {
  const turn = { step: claim.culprit, isInstead: true };
  const choices = listAlternativeActions({ suite, guest: wrong, seed, claim }, turn)!;
  const crash = choices.find(({ kind }) => kind === "crash")!;

  const { counterexample, judgements } = replayCounterexample({
    suite,
    guest: wrong,
    seed,
    claim,
    branching: { ...turn, choice: crash, then: "nothing" },
  })!;

  const { events } = counterexample.trace;
  const before = claim.culprit - 1;
  assert.deepEqual(events.slice(0, before), claim.trace.events.slice(0, before));
  assert.equal(events[before].kind, "crash");
  assert.equal(judgements[0].failedAt, undefined);
});

Deno.test("replayCounterexample() replays its own branches, and branches of branches", () => {
  const turn = { step: 1, isInstead: false };
  const [choice] = listAlternativeActions({ suite, guest: wrong, seed, claim }, turn)!;
  const options = { suite, guest: wrong, seed };
  const first = replayCounterexample({
    ...options,
    claim,
    branching: { ...turn, choice, then: "rest" },
  })!;

  const again = replayCounterexample({ ...options, claim: first.counterexample })!;

  assert.deepEqual(again.counterexample, first.counterexample);
});

Deno.test("replayCounterexample() returns the initial state of each node", () => {
  const { start } = replayCounterexample({ suite, guest: right, seed, claim: CALM })!;

  assert.deepEqual(start.map(({ node }) => node), ["n1", "n2", "n3"]);
  assert.ok(start.every(({ fields }) => (fields as { role: string }).role === "follower"));
  assert.ok(start.every(({ timers }) => timers[0].name === "election" && timers[0].atMs > 100));
});

Deno.test("replayCounterexample() returns nothing for a plan that the suite does not have", () => {
  const unknown = { ...claim, plan: "hidden" };

  assert.equal(replayCounterexample({ suite, guest: wrong, seed, claim: unknown }), undefined);
  assert.equal(
    listAlternativeActions(
      { suite, guest: wrong, seed, claim: unknown },
      { step: 1, isInstead: true },
    ),
    undefined,
  );
});

Deno.test("listAlternativeActions() lists possible events for every message in transit, timer and node", () => {
  const options = { suite, guest: right, seed, claim: CALM };
  const turn = { step: 8, isInstead: false };

  const choices = listAlternativeActions(options, turn)!;

  const kinds = new Set(choices.map(({ kind }) => kind));
  assert.ok(
    ["deliver", "fire", "drop", "duplicate", "crash", "pause"].every((kind) =>
      kinds.has(kind as Action["kind"])
    ),
  );
  for (const choice of choices) {
    const branching = { ...turn, choice, then: "nothing" } as const;
    const { events } = replayCounterexample({ ...options, branching })!.counterexample.trace;
    assert.deepEqual([events.length, events[8].kind], [9, choice.kind]);
  }
});

Deno.test("splitSchedule() splits a settling phase in two without changing the run", () => {
  const { plan } = findPlan(suite, CALM)!;
  const stats = { schedules: 0, events: 0, states: 0 };
  const runContext = { guest: right, seed, slug: suite.slug, stats };
  const run = replayScenario({ runContext, scenario: plan.scenario, ...CALM });
  const outcomeOf = ({ events }: Pick<typeof run, "events">) =>
    // The first event starts the settling phase or heals all links, which has the same effect.
    JSON.stringify(
      events.slice(1).filter(({ kind }) => kind !== "settle").map((event) => ({
        ...event,
        step: 0,
        causes: [],
      })),
    );

  for (const step of [1, 2, 9, run.events.length - 1]) {
    const { before, after } = splitSchedule(run, { step, isInstead: false });
    const again = replayScenario({
      runContext,
      scenario: plan.scenario,
      seed,
      schedule: [...before, ...after],
    });
    assert.equal(outcomeOf(again), outcomeOf(run), `cut after step ${step}`);
    const half = replayScenario({ runContext, scenario: plan.scenario, seed, schedule: before });
    assert.equal(half.events.length, step);
  }
});

Deno.test("replayCounterexample() returns the lines of the program that ran in each step, in order", () => {
  const lineGuest = createLineGuest(openTypeScript(), { source: WRONG, exports: suite.exports });

  const { lines, counterexample } = replayCounterexample({
    suite,
    guest: wrong,
    seed,
    claim,
    lineGuest,
  })!;

  const text = WRONG.split("\n");
  const ranIn = (step: number) => (lines[step] ?? []).map((line) => text[line - 1].trim());
  const { events } = counterexample.trace;
  const [asked, again] = events.filter(({ kind, node }) => kind === "deliver" && node === "n1");
  assert.match(ranIn(asked.step)[0], /^if \(message.term > this.term\) this.followTerm/);
  assert.match(ranIn(asked.step).at(-1)!, /^this.context.send\(from, \{ type: "RequestVoteReply"/);
  assert.ok(ranIn(asked.step).includes("this.votedFor = from;"));
  assert.ok(!ranIn(again.step).includes("this.votedFor = null;"), "the term is no news");
  const crash = events.find(({ kind }) => kind === "crash")!;
  assert.deepEqual(ranIn(crash.step), []);
  const restart = events.find(({ kind }) => kind === "restart")!;
  assert.ok(ranIn(restart.step).some((line) => line.startsWith("const saved = context.load")));
});

Deno.test("replayCounterexample() includes the program's log of each step without changing the run", () => {
  const logging = WRONG.replace(
    "onMessage(from: NodeId, message: Message): void {",
    (head) => `${head} console.log("from", from, { term: this.term });`,
  );
  assert.notEqual(logging, WRONG);
  const play = (source: string) =>
    replayCounterexample({
      suite,
      guest: createGuest(source, suite.exports),
      seed,
      claim,
      lineGuest: createLineGuest(openTypeScript(), { source, exports: suite.exports }),
    })!;

  const silent = play(WRONG);
  const { logs, counterexample, judgements } = play(logging);

  const asked = counterexample.trace.events.find(({ kind }) => kind === "deliver")!;
  assert.deepEqual(logs![asked.step], [["from", asked.from, { term: 0 }]]);
  assert.deepEqual(counterexample.trace, silent.counterexample.trace);
  assert.deepEqual(judgements, silent.judgements);
  assert.ok(silent.logs!.every((each) => each.length === 0));
});

Deno.test("replayCounterexample() ends a branch at a wrong event, and shows what follows a missing one", async () => {
  /** Branches after the first step, and continues without faults. */
  const branch = (suite: Suite, source: string, check: string, choice: Action) => {
    const guest = createGuest(source, suite.exports);
    const claim = runSuite(suite, guest, { seed }).checks
      .find(({ name }) => name === check)!.counterexample!;
    const branching = { step: 1, isInstead: false, choice, then: "calm" } as const;
    const options = { suite, guest, seed, claim, branching };
    const { trace, culprit } = replayCounterexample(options)!.counterexample;
    return [culprit, trace.events.length];
  };
  const alwaysTied = (await Deno.readTextFile("solutions/lamport-clock/solution.ts"))
    .replace(/(export function compare\(.*?\{\n)/s, "$1  return 0;\n");
  const body = { op: "send", to: ["n2"] } as never;
  const command = { id: "c9", client: "user", body };
  const sending = { kind: "command", node: "n1", command, atMs: 0 } as const;
  const silentLeader = await readMutant("raft-election", "one_heartbeat");
  const clockJump = { kind: "skew", node: "n3", byMs: 1, atMs: 0 } as const;

  // The check fails at step 2, so the run ends there, although a message is still in flight.
  assert.deepEqual(branch(lamportSuite, alwaysTied, "one-node", sending), [2, 2]);
  // Scripted peers would not vote in the branch.
  const checks = listChecksOf(suite.checks, NO_FAULTS_PLAN)
    .map((check) => ({ ...check, plans: [NO_FAULTS_PLAN] }));
  const [culprit, count] = branch(
    { ...suite, checks },
    silentLeader,
    "heartbeats-go-on",
    clockJump,
  );
  assert.ok(culprit > 0 && count > culprit);
});
