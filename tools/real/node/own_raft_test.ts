import assert from "node:assert/strict";
import type { Command, Context, Data } from "@/engine/types.ts";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import { OwnRaft } from "./own_raft.ts";
import { Program } from "./program.ts";

/** Starts the adapter around a Raft that the test plays through its context. */
function start(disk = new Map<string, Data>()) {
  const commands: Command[] = [];
  const applied: Data[] = [];
  let raft!: Context;
  class RaftNode {
    constructor(context: Context) {
      raft = context;
    }
    onCommand = (command: Command) => commands.push(command);
  }
  const context = {
    id: "n1",
    random: Math.random,
    send() {},
  };
  const storage = {
    load: (key: string) => disk.get(key),
    save: (key: string, value: Data) => disk.set(key, value),
  };
  const log = new OwnRaft(context as unknown as Context, {
    program: new Program("Raft", "RaftNode", () => trustedGuest(() => ({ RaftNode }))),
    storage,
    apply: (entry, term) => applied.push([entry, term]),
    defer: (task) => task(),
  });
  const send = (type: string, term: number) => raft.send("n2", { type, term });
  return { log, raft, send, commands, applied, disk };
}

Deno.test("a leader begins with one null, and may apply commands, their bodies or null", () => {
  const { log, raft, send, commands, applied } = start();

  send("AppendEntries", 3);
  send("AppendEntries", 3);
  raft.apply(1, null);
  raft.apply(2, commands[0]);
  log.append("x");
  raft.apply(3, commands[1].body);

  assert.equal(commands.length, 2);
  assert.deepEqual(applied, [[null, 3], ["x", 3]]);
});

Deno.test("a vote in a later term ends the lead, and a restart remembers that term", () => {
  const { log, raft, send, commands, disk } = start();
  send("AppendEntries", 3);
  raft.apply(1, commands[0]);
  assert.ok(log.isLeader());

  send("RequestVoteReply", 4);

  assert.deepEqual([log.isLeader(), log.term, start(disk).log.term], [false, 4, 4]);
});

Deno.test("a leader that keeps its term after a restart waits for its new null", () => {
  const before = start();
  before.send("AppendEntries", 3);
  const { log, raft, send, commands } = start(before.disk);

  send("AppendEntries", 3);
  raft.apply(1, before.commands[0]);
  assert.equal(log.isLeader(), false);
  raft.apply(2, commands[0]);
  assert.equal(log.isLeader(), true);
});

Deno.test("the store never sees the term go back", () => {
  const { raft, send, commands, applied } = start();
  send("AppendEntries", 3);
  send("AppendEntries", 5);

  raft.apply(1, commands[1]);
  raft.apply(2, commands[0]);

  assert.deepEqual(applied, [[null, 5]]);
});

Deno.test("a Raft fails if it restarts in a lower term, but may send a late reply before", () => {
  const before = start();
  before.send("RequestVote", 3);
  before.send("RequestVoteReply", 2);
  const { send } = start(before.disk);

  send("RequestVoteReply", 3);

  assert.throws(() => send("RequestVote", 1), {
    verdict: "failed",
    message: /forgotten its term. It was in term 3 [^]* RequestVote in term 1 /,
  });
});

Deno.test("a snapshot gives a store exactly the entries that it lacks", () => {
  const [leader, follower] = [start(), start()];
  leader.send("AppendEntries", 3);
  for (const { raft } of [leader, follower]) raft.apply(1, leader.commands[0]);
  const older = leader.raft.snapshot();
  leader.log.append("x");
  leader.raft.apply(2, leader.commands[1]);

  follower.raft.restore(2, leader.raft.snapshot());

  assert.deepEqual(follower.applied, [[null, 3], ["x", 3]]);
  assert.throws(() => follower.raft.restore(1, older), /lacks commands/);
});
