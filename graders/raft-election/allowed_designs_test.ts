// hidden: truthlab-hidden-7f3a
import assert from "node:assert/strict";
import type { Monitor, Observation } from "@/engine/mod.ts";
import { cluster } from "@/exercises/raft-election/cluster.ts";
import { LATE_VOTES_IGNORED } from "@/exercises/raft-election/late_votes_ignored.ts";
import { withCalmPeriods } from "@/tests/support/with_calm_periods.ts";
import { LEADER_COMPLETENESS } from "./leader_completeness.ts";
import { STABLE_LEADER } from "@/exercises/raft-election/stable_leader.ts";

type Event = readonly [timeMs: number, node: string, observation: Observation];

function isViolated(watched: Monitor, events: readonly Event[]): boolean {
  const monitor = withCalmPeriods(watched);
  return events.some(([timeMs, node, observation], index) =>
    monitor.observe({ node, step: index + 1, timeMs, overdueMs: -Infinity }, observation) !==
    undefined
  );
}

function createHeartbeat(timeMs: number, leaderId: string, prevLogIndex = 0): Event[] {
  const fields = { term: 1, leaderId, prevLogIndex, prevLogTerm: 1, entries: [], leaderCommit: 0 };
  const message = { type: "AppendEntries", ...fields };
  return [
    [timeMs, leaderId, { kind: "send", to: "n2", message }],
    [timeMs, "n2", { kind: "deliver", from: leaderId, message }],
  ];
}

Deno.test("only a leader elected during the faults may resign, and only soon after they end", () => {
  const settle: Event = [0, "", { kind: "settle", forMs: 1_000 }];
  const endsInSilence = (...events: Event[]) =>
    isViolated(STABLE_LEADER.watch(cluster(2)), [
      ...events,
      [events.at(-1)![0] + 200, "n2", { kind: "fire", timer: "election" }],
    ]);
  const heartbeatsAt = (...timesMs: number[]) => timesMs.flatMap((ms) => createHeartbeat(ms, "n1"));

  assert.equal(endsInSilence(...heartbeatsAt(0), settle, ...heartbeatsAt(5)), false);
  assert.equal(endsInSilence(...heartbeatsAt(0), settle, ...heartbeatsAt(100, 200, 300)), true);
  assert.equal(endsInSilence(settle, ...heartbeatsAt(5)), true);
});

Deno.test("a leader may vary the time between heartbeats, unless a late vote adds a timer", () => {
  const vote = { type: "RequestVoteReply", term: 1, voteGranted: true };
  const rejectsTimer = (name: string) => {
    const monitor = LATE_VOTES_IGNORED.watch(cluster(3));
    isViolated(monitor, [
      [0, "", { kind: "settle", forMs: 500 }],
      [0, "n1", { kind: "setTimer", name: "heartbeat", delayMs: 100 }],
      ...[0, 100, 200].flatMap((ms) => createHeartbeat(ms, "n1")),
      [250, "n1", { kind: "deliver", from: "n3", message: vote }],
      [250, "n1", { kind: "setTimer", name, delayMs: 40 }],
      ...[290, 330, 370, 410, 450, 490].flatMap((ms) => createHeartbeat(ms, "n1")),
    ]);
    return monitor.finish!() !== undefined;
  };

  assert.deepEqual([rejectsTimer("heartbeat"), rejectsTimer("another")], [false, true]);
});

Deno.test("the initial logs prove nothing once a leader refers to an entry that it has added", () => {
  const rejectsN1 = (lastIndexOfN3: number) =>
    isViolated(LEADER_COMPLETENESS.watch(cluster(3, { logs: [[3], [3, 3], [3, 3]] })), [
      ...createHeartbeat(0, "n3", lastIndexOfN3),
      ...createHeartbeat(500, "n1", 1),
    ]);

  assert.deepEqual([rejectsN1(2), rejectsN1(3)], [true, false]);
});
