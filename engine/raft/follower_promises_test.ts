import assert from "node:assert/strict";
import type { Data, Observation } from "../types.ts";
import { CalmPeriod } from "../world/calm_period.ts";
import { followerPromises } from "./follower_promises.ts";

const gets = (message: Data): Observation => ({ kind: "deliver", from: "n2", message });
const sends = (message: Data): Observation => ({ kind: "send", to: "n2", message });
const reply = (success: boolean, term = 1) => sends({ type: "AppendEntriesReply", term, success });

function append(prevLogIndex: number, count: number, term = 1, leaderCommit = 0): Observation {
  const entries = Array(count).fill({ term: 1, command: "a" });
  const prevLogTerm = Math.min(prevLogIndex, 1);
  return gets({ type: "AppendEntries", term, prevLogIndex, prevLogTerm, entries, leaderCommit });
}

const START: Observation = { kind: "start", restarted: true };
const TIMER: Observation = { kind: "fire", timer: "tick" };
const APPLY: Observation = { kind: "apply", index: 2, command: "a" };
const CONFIRMS = [append(0, 2), reply(true)];
const COMMITS = [append(0, 2, 1, 2), reply(true)];
const REFUSES = [append(2, 0), reply(false)];
const SHORT_LOG = { type: "RequestVote", term: 3, lastLogIndex: 1, lastLogTerm: 1 };
const VOTES = [gets(SHORT_LOG), sends({ type: "RequestVoteReply", term: 3, voteGranted: true })];

/** Returns the checks that n1 fails. Each input is a step, and comes 25 ms after the one before. */
function judge(...run: Observation[]): string[] {
  const monitors = Object.entries(followerPromises())
    .map(([name, create]) => ({ name, monitor: create(undefined!, undefined!) }));
  let step = 0;
  return run.flatMap((seen) => {
    if (seen.kind !== "send" && seen.kind !== "apply") step++;
    const moment = { node: "n1", step, timeMs: 25 * step, calm: CalmPeriod.NONE };
    return monitors.filter(({ monitor }) => monitor.observe(moment, seen)).map(({ name }) => name);
  });
}

Deno.test("followerPromises() gives each broken promise to one check", () => {
  assert.deepEqual(judge(...CONFIRMS, ...REFUSES), ["consistency-check"]);
  assert.deepEqual(judge(...CONFIRMS, append(0, 1), reply(true), ...REFUSES), [
    "keeps-what-agrees",
  ]);
  assert.deepEqual(judge(...CONFIRMS, START, ...REFUSES), ["keeps-its-log"]);
  assert.deepEqual(judge(...CONFIRMS, ...VOTES), ["up-to-date"]);
  assert.deepEqual(judge(...CONFIRMS, sends(SHORT_LOG)), ["tells-own-log"]);
  const late = [...COMMITS, TIMER, TIMER, TIMER];
  assert.deepEqual(judge(APPLY, START, ...late), ["rebuilds-what-is-committed"]);
});

Deno.test("followerPromises() allows late replies, late applies and replaced entries", () => {
  assert.deepEqual(judge(append(0, 1), append(1, 1), reply(true), ...VOTES), []);
  assert.deepEqual(judge(...COMMITS, TIMER, TIMER, APPLY, TIMER), []);
  const commitsOneByOne = [append(0, 2, 1, 1), reply(true), TIMER, append(2, 0, 1, 2), reply(true)];
  const isKnown = [{ ...APPLY, index: 1 }, APPLY, START];
  assert.deepEqual(judge(...isKnown, ...commitsOneByOne, TIMER, TIMER, APPLY), []);
  assert.deepEqual(judge(...CONFIRMS, append(1, 0, 2), ...VOTES), []);
  assert.deepEqual(judge(...CONFIRMS, append(2, 0), reply(false, 2)), []);
});
