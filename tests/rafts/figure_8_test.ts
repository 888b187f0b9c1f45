import { equal, match, ok } from "node:assert/strict";
import { createWaypoint, type WaypointLimits } from "@/engine/schedulers/waypoint.ts";
import { planSearch } from "@/engine/schedulers/plan_search.ts";
import { runSuite } from "@/engine/run_suite.ts";
import type { Observation } from "@/engine/types.ts";
import type { Guest } from "@/engine/world/guest.ts";
import { evaluateRaft } from "./evaluate_raft.ts";
import { RAFT_CHECKS } from "./raft_checks.ts";
import { createRaftScenario } from "./create_raft_scenario.ts";

// Figure 8 of the Raft paper (Ongaro and Ousterhout, USENIX ATC 2014, section 5.4.2): an entry of
// an earlier term is on a majority of nodes, and is overwritten anyway. This takes about thirty
// steps, too many for a single search, so the test searches from waypoint to waypoint.

interface Message {
  readonly type: string;
  readonly term: number;
  readonly success?: boolean;
}

/** Limits deliveries to votes and requests for votes, of this term or a later one. */
const votesFrom = (term: number) => (message: unknown) => {
  const { type, term: messageTerm } = message as Message;
  return messageTerm >= term && (type === "RequestVote" || type === "RequestVoteReply");
};

const sendCommand = (node: string, body: string): WaypointLimits => ({
  bounds: { timeouts: 0, isWithin: () => false },
  commands: [{ atMs: 0, node, command: { id: body, client: "c", body: body as never } }],
});

const leads = (node: string, term: number) => (observation: Observation, at: { node: string }) => {
  if (observation.kind !== "send" || at.node !== node) return false;
  const { type, term: messageTerm } = observation.message as Message;
  return type === "AppendEntries" && messageTerm >= term;
};

/** Returns whether the node saves a log whose first entry has this term. */
const holds = (node: string, term: number) => (observation: Observation, at: { node: string }) =>
  observation.kind === "save" && at.node === node &&
  (observation.value as { log: { term: number }[] }).log[0]?.term === term;

/**
 * Returns whether the node confirms to the leader of this term that it has the leader's entries.
 */
const confirms =
  (node: string, term: number) => (observation: Observation, at: { node: string }) => {
    if (observation.kind !== "send" || at.node !== node) return false;
    const { type, term: messageTerm, success } = observation.message as Message;
    return type === "AppendEntriesReply" && success === true && messageTerm === term;
  };

const receives = (node: string, term: number) => (observation: Observation, at: { node: string }) =>
  observation.kind === "deliver" && at.node === node &&
  (observation.message as Message).term >= term;

const occurs =
  (kind: Observation["kind"], node: string) => (observation: Observation, at: { node: string }) =>
    observation.kind === kind && at.node === node &&
    (observation.kind !== "start" || observation.restarted);

const isAppend = (message: unknown) => /^Append/.test((message as Message).type);

const WAYPOINTS = [
  createWaypoint("n1 leads", leads("n1", 1), { bounds: { timeouts: 1, isWithin: votesFrom(1) } }),
  createWaypoint("n1 has an entry", holds("n1", 1), sendCommand("n1", "a")),
  createWaypoint("n2 has it too", holds("n2", 1), { bounds: { timeouts: 0, isWithin: isAppend } }),
  createWaypoint("n5 leads", leads("n5", 2), { bounds: { timeouts: 2, isWithin: votesFrom(2) } }),
  createWaypoint("n5 has another entry", holds("n5", 2), sendCommand("n5", "b")),
  createWaypoint("n1 crashes", occurs("crash", "n1"), {
    bounds: { timeouts: 0, crashes: 1, isWithin: () => false },
  }),
  createWaypoint("n1 is back", occurs("start", "n1"), {
    bounds: { timeouts: 0, isWithin: () => false },
  }),
  createWaypoint("n1 leads again", leads("n1", 3), {
    bounds: { timeouts: 2, isWithin: votesFrom(3) },
  }),
  createWaypoint("n2 still has its entry", confirms("n2", 3), {
    bounds: { timeouts: 0, isWithin: isAppend },
  }),
  createWaypoint("n5 steps down", receives("n5", 3), {
    bounds: { timeouts: 0, isWithin: votesFrom(3) },
  }),
  createWaypoint("n3 has n1's entry", holds("n3", 1), {
    bounds: { timeouts: 1, isWithin: isAppend },
  }),
  // The correct Raft does not reach this waypoint, since the entry is not of the leader's own term.
  createWaypoint("n1 commits it", occurs("apply", "n1"), {
    bounds: { timeouts: 0, isWithin: (message) => (message as Message).success === true },
  }),
  createWaypoint("n5 leads once more", leads("n5", 4), {
    bounds: { timeouts: 1, isWithin: votesFrom(4) },
  }),
];

function searchStages(guest: Guest) {
  const plan = planSearch("figure 8", createRaftScenario(5), {
    waypoints: WAYPOINTS,
    bounds: {
      timeouts: 1,
      isWithin: (message) => (message as Message).term >= 3 && !votesFrom(0)(message),
    },
    boundsInWords: "one timeout",
    statesMax: 100_000,
  });
  return runSuite(
    {
      slug: "raft",
      exports: {},
      checks: [{
        name: "leader-completeness",
        promise: "A leader has every committed entry.",
        monitor: () => RAFT_CHECKS["leader-completeness"](),
        plans: [plan],
      }],
    },
    guest,
    { seed: 1 },
  );
}

Deno.test("figure 8: a Raft that commits by counting copies loses a committed entry", () => {
  const guest = evaluateRaft([{
    replace: "return this.termAt(index) === this.term;",
    by: "return true;",
  }]);

  const { checks: [, check], stats } = searchStages(guest);

  equal(check.verdict, "failed");
  match(
    check.message,
    /^n5, the leader of term 4, has "b" as entry 1 at step \d+, but n1 had applied "a"/,
  );
  // Fewer than a single search from the start visits within twelve steps.
  ok(stats.states < 30_000, `${stats.states} states`);
});

Deno.test("figure 8: the correct Raft does not commit the entry in any order", () => {
  const { checks: [, check], stats } = searchStages(evaluateRaft());

  equal(check.verdict, "passed");
  match(
    check.coverage,
    /^all [\d,]+ states .* from where n3 has n1's entry \("n1 commits it" was not/,
  );
  ok(stats.states < 100_000, `${stats.states} states`);
});
