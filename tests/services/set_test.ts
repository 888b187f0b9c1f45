import { assertFails, assertPasses, FAULTS, readProgram } from "./grade_service.ts";
import { type Edit, serviceSuite } from "@/engine/mod.ts";

const item = ["milk", "eggs", "tea"];

const set = serviceSuite({
  slug: "set",
  node: "Service",
  nodes: { min: 2, max: 5 },
  faults: FAULTS,
  promise: "copies agree",
  answersWithinMs: 1000,
  worksWith: "one node",
  commands: { add: { item }, remove: { item }, has: { item }, list: {} },
  initial: new Set<string>(),
  updates: {
    add: (items, { item }) => [items.add(item), "ok"],
    remove: (items, { item }) => [items.difference(new Set([item])), "ok"],
  },
  reads: { has: (items, { item }) => items.has(item), list: (items) => [...items].sort() },
  examples: {
    "no single order explains an add-wins set":
      "partition n1 | n2 n3; n1 add milk; n1 remove eggs; n2 add eggs; n2 remove milk",
    "a node has forgotten what its peers know":
      "n1 add milk; n1 add milk; settle 1000ms; crash n2; restart n2; n2 remove milk",
  },
});

Deno.test("sets pass whichever update wins, and without saving what their peers know", () => {
  assertPasses(set, readProgram("add_wins_set"));
  assertPasses(set, readProgram("last_writer_set"));
});

Deno.test("the first update after an agreement must answer like one copy", () => {
  const counted = serviceSuite({
    ...set.service.description,
    commands: { add: { item }, list: {} },
    initial: new Set<string>(),
    updates: { add: (items, { item }) => [items.add(item), items.size] },
    reads: { list: (items) => [...items].sort() },
    examples: {},
  });
  const answering = (answer: string) => readProgram("last_writer_set", [['"ok"', answer]]);

  assertPasses(counted, answering("Object.keys(this.entries).length"));
  assertFails(counted, answering("1"), "agree");
});

const GOSSIP = 'this.context.setTimer("gossip", 300);';
const SAVE = 'this.context.save("state", state);';
const REPLY = 'this.context.reply(id, "ok");';

const FORGETS_REMOVALS: readonly Edit[] = [
  ['isIn: op === "add" };', 'isIn: op === "add", atMs: this.context.now() };'],
  [
    "onTimer() {",
    `onTimer() { for (const [item, { isIn, atMs }] of Object.entries(this.entries)) {
        if (!isIn && this.context.now() > atMs + 60_000) delete this.entries[item];
      }`,
  ],
];

const WRONG: Record<string, [check: string, program: string, edits: readonly Edit[]]> = {
  "sends each update only once": ["agree", "add_wins_set", [
    [GOSSIP, ""],
    [SAVE, `${SAVE} this.onTimer();`],
  ]],
  "gossips too rarely": ["agree", "add_wins_set", [["300", "3000"]]],
  "confirms before it saves": ["agree", "add_wins_set", [[SAVE, ""], [REPLY, REPLY + SAVE]]],
  "keeps its removals to itself": ["agree", "add_wins_set", [[
    "Object.assign(this.state.removed, removed);",
    "",
  ]]],
  "reuses its tags after a crash": ["agree", "add_wins_set", [[
    "onStart() {",
    "onStart() { this.state.count = 0;",
  ]]],
  "can't add an item again": ["agree", "add_wins_set", [[
    "`${this.context.id} ${state.count++}`",
    "item",
  ]]],
  "removes only one tag": ["agree", "add_wins_set", [[
    "state.removed[tag] = true;",
    "{ state.removed[tag] = true; break; }",
  ]]],
  "forgets a removal after a minute": ["agree", "last_writer_set", FORGETS_REMOVALS],
  "breaks no ties": ["agree", "last_writer_set", [["entry.node > own.node", "false"]]],
  "compares timestamps as text": ["agree", "last_writer_set", [[
    "entry.time > own.time",
    "`${entry.time}` > `${own.time}`",
  ]]],
  "lists an item twice for a while": ["possible-answers", "add_wins_set", [[
    "[...new Set(tags.map((tag) => state.items[tag]))]",
    "tags.map((tag) => state.items[tag])",
  ]]],
  "waits for a peer": ["answered", "last_writer_set", [
    [REPLY, "(this.open ??= []).push(id);"],
    [
      "onMessage(from, entries) {",
      `onMessage(from, entries) { for (const id of this.open?.splice(0) ?? []) ${REPLY}`,
    ],
  ]],
};

for (const [does, [check, program, edits]] of Object.entries(WRONG)) {
  Deno.test(`a set that ${does} fails ${check}`, () => {
    assertFails(set, readProgram(program, edits), check);
  });
}

Deno.test("a set that forgets a removal also fails if nodes only crash", () => {
  const crashing = serviceSuite({ ...set.service.description, faults: ["crash"], examples: {} });
  const savesMerges: Edit = [
    "this.entries[item] = entry;",
    '{ this.entries[item] = entry; this.context.save("entries", this.entries); }',
  ];

  assertPasses(crashing, readProgram("last_writer_set", [savesMerges]));
  assertFails(
    crashing,
    readProgram("last_writer_set", [savesMerges, ...FORGETS_REMOVALS]),
    "agree",
  );
});
