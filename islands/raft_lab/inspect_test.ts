import assert from "node:assert/strict";
import { createLabSetup, createTaskLabState } from "@/lib/raft_lab/lab.ts";
import { decodeActions } from "@/lib/raft_lab/timed_actions.ts";
import { Simulation } from "@/lib/scene/simulation.ts";
import { inspect, type Inspected } from "./inspect.ts";

/** Plays three servers that forget their votes when they restart. */
function play(actions: string, untilMs: number): Simulation {
  const simulation = new Simulation(createLabSetup(createTaskLabState("vote-after-restart")));
  simulation.load(decodeActions(actions)!, untilMs);
  return simulation;
}

const readFields = (simulation: Simulation, inspected: Inspected) =>
  Object.fromEntries(inspect(simulation, inspected).fields);

Deno.test("a leader shows its vote, its timer, and what it knows of each follower", () => {
  assert.deepEqual(readFields(play("0t1.0c13.60m1", 110), 0), {
    role: "leader",
    term: "1",
    votedFor: "n1",
    "log length": "1",
    commitIndex: "1",
    nextIndex: "{n2: 2, n3: 1}",
    matchIndex: "{n2: 1, n3: 0}",
    "heartbeat timer": "50 ms left",
  });
});

Deno.test("a server that is down shows its disk, and after a restart what it remembers", () => {
  assert.deepEqual(readFields(play("0t1.30x2", 30), 1), {
    term: "1",
    votedFor: "n1",
    "log length": "0",
  });
  assert.equal(readFields(play("0t1.30x2.30r2", 30), 1).votedFor, "nobody");
});

Deno.test("a message shows all its fields, also after it has arrived", () => {
  const simulation = play("0t1.0c13.60m1", 60);
  const message = simulation.messages().findLast(({ node }) => node === 1)!;
  assert.equal(inspect(simulation, message).title, "AppendEntries from n1 to n2");
  assert.match(inspect(simulation, message).note!, /^It is due in \d+ ms/);

  simulation.advanceTo(100);

  assert.match(inspect(simulation, message).note!, /not on its way/);
  assert.deepEqual(readFields(simulation, message), {
    type: "AppendEntries",
    term: "1",
    leaderId: "n1",
    prevLogIndex: "0",
    prevLogTerm: "0",
    entries: "[{term: 1, command: A}]",
    leaderCommit: "0",
  });
});

Deno.test("a learner's program may send anything as a message", () => {
  const simulation = play("0t1", 0);
  const [message] = simulation.messages();
  for (const [payload, text] of [[null, "null"], ["hi", "hi"], [[1, 2], "[1, 2]"]] as const) {
    message.payload = payload;
    assert.equal(inspect(simulation, message).title.startsWith("Message from n1"), true);
    assert.deepEqual(readFields(simulation, message), { value: text });
  }
});

Deno.test("in Python, servers and messages have Python's names and values", () => {
  const simulation = play("0t1.0c13.60m1", 60);
  const message = simulation.messages().findLast(({ node }) => node === 1)!;

  const read = (inspected: Inspected) =>
    Object.fromEntries(inspect(simulation, inspected, "python").fields);

  assert.equal(read(0).voted_for, "n1");
  assert.equal(read(0).match_index, '{"n2": 0, "n3": 0}');
  assert.equal(read(message).leader_id, '"n1"');
  assert.match(read(message).entries, /^\[Entry\(term=1, command="\w+"\)\]$/);
});
