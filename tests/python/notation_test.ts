/** A learner who writes Python sees their data as Python: in steps, state tables and sentences. */
import assert from "node:assert/strict";
import { describeEventFully } from "@/explanations/story/describe_event.ts";
import { formatData as formatTraceData } from "@/explanations/format_trace_data.ts";
import { isSameEvent } from "@/engine/counterexamples/abridge_events.ts";
import { canonicalText, formatValue } from "@/engine/monitors/canonical_text.ts";
import type { Counterexample, Data, Node, Trace } from "@/engine/types.ts";
import { selectTypes } from "@/engine/world/data_types.ts";
import { formatData } from "@/engine/world/format_data.ts";
import { Recorder } from "@/engine/world/recorder.ts";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import { World } from "@/engine/world/world.ts";
import { listClusterStates } from "@/explanations/state/cluster_state.ts";
import { locateFiles } from "@/languages/languages.ts";
import { PYTHON } from "@/languages/python/language.ts";
import { translateResult } from "@/languages/translate_result.ts";
import { createPythonGuest } from "./load_python.ts";

const api = await Deno.readTextFile(locateFiles("raft-election", PYTHON).api);

const CLASSES = `
from collections import Counter, deque
from dataclasses import dataclass
from enum import Enum
from typing import NamedTuple
from uuid import UUID
from api import Entry, RequestVote, RequestVoteReply

class Counts(dict): ...

class Role(Enum):
    LEADER = 1

class Stamp(NamedTuple):
    time: int
    node: str

@dataclass
class Own:
    votedFor: object

class Plain:
    def __init__(self, from_):
        self.from_ = from_
`;

/** Each is shown as it is written. */
const VALUES = [
  "None",
  "[True, False, 1.5, 12345678901234567890123]",
  '["null", "undefined", "NaN", "1n", "voteGranted"]',
  "[set(), {1, 2}, (), (1,), (1, [2]), {}, []]",
  "[frozenset({1}), deque([1, 2]), deque()]",
  'Counter({"a": 1})',
  "[2.0, 2]",
  'Counts({"a": (1, 2)})',
  'UUID("12345678-1234-5678-1234-567812345678")',
  "Role.LEADER",
  '[Role.LEADER, "LEADER"]',
  "{Role.LEADER: {2}}",
  '{1: (2, 3), (4, "a"): None}',
  '{"votedFor": None, "voteGranted": ()}',
  '{"type": "ping", "voteGranted": 1}',
  'Stamp(time=1, node="n1")',
  "Own(votedFor=Plain(from_=(1, 2)))",
  "RequestVoteReply(term=1, vote_granted=True)",
  "[Entry(term=1, command=(1, 2)), Entry(term=2, command=[RequestVoteReply(term=1, vote_granted=False)])]",
];

/** Runs a node whose timer keeps, saves and sends each value. */
function play(values: readonly string[]): { trace: Trace; sent: Data[] } {
  const source = `${CLASSES}
class RaftNode:
    def __init__(self, context, log):
        self.context = context
    def on_start(self):
        self.context.set_timer("go", 1)
    def on_message(self, sender, message): ...
    def on_timer(self, name):
        for index, value in enumerate([${values.join(", ")}]):
            setattr(self, f"votedFor{index}", value)
            self.context.save("key", value)
            self.context.send("n2", value)
        self.votedFor = RequestVoteReply(1, True)
`;
  const guest = createPythonGuest({ source, api, exports: { RaftNode: "class" } });
  const recorder = new Recorder(guest);
  const sent: Data[] = [];
  const world = new World({
    nodes: ["n1", "n2"],
    guest,
    seed: 1,
    recorder,
    spawn: (context, { RaftNode }) => new (RaftNode as new (...all: Data[]) => Node)(context, []),
    monitors: [{ observe: (_, seen) => void (seen.kind === "send" && sent.push(seen.message)) }],
  });
  world.fire(world.states[0].timers.get("go")!);
  return { trace: translateResult(recorder.trace("test", 1, world), PYTHON, api), sent };
}

Deno.test("a step shows what a node saves and sends as the program writes it", () => {
  const { trace } = play(VALUES);

  const { effects } = describeEventFully(JSON.parse(JSON.stringify(trace.events[0])), trace);

  assert.deepEqual(effects.map(({ data }) => data), VALUES.flatMap((value) => [value, value]));
});

Deno.test("the state table shows attributes as the program writes them, under their own names", () => {
  const { trace } = play(VALUES);

  const run = { trace, schedule: [] } as unknown as Counterexample;
  const [{ fields, fieldTypes }] = listClusterStates(run)[1].nodes;

  const show = (name: string) => formatTraceData(fields[name], selectTypes(fieldTypes, name));
  assert.deepEqual(VALUES.map((_, index) => show(`votedFor${index}`)), VALUES);
  assert.equal(show("votedFor"), "RequestVoteReply(term=1, vote_granted=True)");
});

Deno.test("a sentence shows values as Python, also from their canonical text", () => {
  const { sent } = play(VALUES);
  const ordered = VALUES.filter((value) => value.length <= 60 && !/^\{.*, /.test(value));

  assert.deepEqual(sent.map(formatData), VALUES);
  assert.deepEqual(
    ordered.map((value) => formatValue(canonicalText(sent[VALUES.indexOf(value)]))),
    ordered,
  );
});

Deno.test("a list that occurs twice is shown twice", () => {
  const { trace } = play(["[[1]] * 2"]);

  assert.equal(describeEventFully(trace.events[0], trace).effects[0].data, "[[1], [1]]");
});

Deno.test("a world of TypeScript gets its own notation back", () => {
  play(["None"]);

  new World({ nodes: ["n1"], guest: trustedGuest(() => ({})), seed: 1, spawn: () => ({}) });

  assert.equal(formatData([null, new Set([1])]), "[null, Set {1}]");
  assert.equal(formatValue(canonicalText({ a: true })), "{a:true}");
});

Deno.test("the JSON of a trace is the same without its types, so an older one still replays", () => {
  const [event] = play(["({1}, Role.LEADER)"]).trace.events;

  const older = JSON.parse(
    JSON.stringify(
      event,
      (key, value) => key === "types" || key === "fieldTypes" ? undefined : value,
    ),
  );

  assert.deepEqual(older.effects[0].payload, [[1], "LEADER"]);
  assert.ok(isSameEvent(older, event));
});
