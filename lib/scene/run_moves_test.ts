import assert from "node:assert/strict";
import * as fc from "fast-check";
import { electionSafety } from "@/engine/raft/election_safety.ts";
import { RAFT_ADAPTER } from "@/engine/raft/raft_adapter.ts";
import { RaftNode } from "../raft_lab/raft_node.ts";
import { readRaftState } from "../raft_lab/raft_state.ts";
import { decodeMoves, encodeMoves, listMessagesInFlight, type Move, MOVES_MAX } from "./moves.ts";
import { runMoves, type RunSetup } from "./run_moves.ts";

const RAFT: RunSetup = {
  nodes: ["n1", "n2", "n3"],
  spawn: (context) => new RaftNode(context) as never,
  seed: 7,
  commandBody: (count) => `x${count}`,
};

const node = fc.integer({ min: 0, max: 2 });
const move: fc.Arbitrary<Move> = fc.oneof(
  fc.constant<Move>({ kind: "step" }),
  fc.record(
    { kind: fc.constantFrom("crash", "restart", "pause", "resume", "fire", "command"), node },
    { noNullPrototype: true },
  ),
  fc.record(
    { kind: fc.constantFrom("cut", "heal", "mute"), from: node, to: node },
    { noNullPrototype: true },
  ),
  fc.record(
    {
      kind: fc.constantFrom("deliver", "drop"),
      from: node,
      to: node,
      ordinal: fc.integer({ min: 1, max: 12 }),
    },
    { noNullPrototype: true },
  ),
);
const moves = fc.array(move, { maxLength: 60 });

const rolesAfter = (written: string) => {
  const { world } = runMoves(RAFT, decodeMoves(written)!);
  return RAFT.nodes.map((id) => readRaftState(world, id)?.role ?? "down");
};

Deno.test("decodeMoves() reads only what encodeMoves() has written", async () => {
  await fc.assert(fc.property(moves, (made) => {
    assert.deepEqual(decodeMoves(encodeMoves(made)), made);
  }));
  for (const text of ["x", "x0", "c1", "x12", "d12", "c12-3", "0", "1..2", "q1", " 1", "999.999"]) {
    assert.equal(decodeMoves(text), undefined, text);
  }
  assert.equal(decodeMoves(String(MOVES_MAX))!.length, MOVES_MAX);
});

Deno.test("runMoves() returns the same run for the same moves, and skips impossible ones", async () => {
  await fc.assert(fc.property(moves, (made) => {
    const firstRun = runMoves(RAFT, made);
    const secondRun = runMoves(RAFT, firstRun.moves);

    assert.deepEqual(secondRun.moves, firstRun.moves);
    assert.deepEqual(secondRun.events, firstRun.events);
    assert.equal(firstRun.world.step, firstRun.events.length);
  }));
});

Deno.test("a leader that was cut off still considers itself the leader", () => {
  assert.deepEqual(rolesAfter("").filter((role) => role === "leader"), []);

  const roles = rolesAfter("30");
  const leader = roles.indexOf("leader") + 1;
  assert.ok(leader > 0, roles.join());
  const followers = [1, 2, 3].filter((each) => each !== leader);
  const cut = followers.map((other) => `c${leader}${other}`).join(".");
  const split = rolesAfter(`30.${cut}.60`);

  assert.deepEqual(split.filter((role) => role === "leader").length, 2, split.join());
});

Deno.test("a message arrives only when the reader delivers it, and only once", () => {
  const { world } = runMoves(RAFT, decodeMoves("t1.d12-1")!);
  const { moves: made } = runMoves(RAFT, decodeMoves("t1.d12-1.d12-1.l13-1.d13-1")!);

  assert.equal(readRaftState(world, "n2")!.votedFor, "n1");
  assert.deepEqual(listMessagesInFlight(world).map(({ from, node }) => [from, node]).toSorted(), [
    [0, 2],
    [1, 0],
  ]);
  assert.equal(encodeMoves(made), "t1.d12-1.l13-1");
});

Deno.test("runMoves() passes all events to the monitors", () => {
  const setup = { ...RAFT, monitors: () => [electionSafety(RAFT_ADAPTER)] };

  assert.deepEqual(runMoves(setup, decodeMoves("30")!).world.violations, [undefined]);
});
