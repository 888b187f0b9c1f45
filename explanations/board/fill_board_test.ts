import assert from "node:assert/strict";
import { changesBetween, toJson } from "@/engine/world/to_json.ts";
import { createTestCounterexample, createTestEvent } from "../story/create_test_events.ts";
import { fillBoard } from "./fill_board.ts";
import { fitBoard } from "./fit_board.ts";
import { planBoard } from "./plan_board.ts";
import { readInput } from "./read_input.ts";

/** Lays out the board of a run in which n1 has these fields, and n2 keeps the first ones. */
function layOut([first, ...steps], { widthPx = 730, hasLog = false, sentence, help } = {}) {
  const events = steps.map(({ fields, ...event }, place) =>
    createTestEvent(place + 1, {
      ...event,
      changes: fields
        ? changesBetween(event.kind === "restart" ? {} : steps[place - 1]?.fields ?? first, fields)
        : [],
    })
  );
  const start = ["n1", "n2"].map((node) => ({ node, fields: first, timers: [] }));
  const run = createTestCounterexample(events, { start, sentence });
  return fitBoard(planBoard({ ...run, trace: { ...run.trace, hasLog } }, help), widthPx);
}

/** Returns a row's cells by their headers. A star marks a change, and "!" a warning. */
function readRow(layout, step, place = 0) {
  const [{ headers, rows }] = fillBoard(layout, step).tables;
  const format = ({ text, term, isApplied, change, before, warning }) =>
    [
      text,
      term && `/${term}`,
      isApplied && " applied",
      change && "*",
      before && ` was ${before}`,
      warning && "!",
    ]
      .filter(Boolean).join("");
  return Object.fromEntries(rows[place].cells.flatMap(({ values, moreCount }, column) => {
    const { group, name } = headers[column];
    const text = [...moreCount ? [`+${moreCount}`] : [], ...values.map(format)].join(" ");
    return text === "" ? [] : [[`${group} ${name}`.trim(), text]];
  }));
}

Deno.test("records and small maps become columns, and a constant is left out", () => {
  const layout = layOut([
    { a: 0, b: null, c: {}, d: [], limit: 3 },
    { fields: { a: 1, b: { x: 2, y: "Ana" }, c: { n2: 5 }, d: ["n2"], limit: 3 } },
  ]);

  assert.deepEqual(readRow(layout, 1), {
    a: "1* was 0",
    "b x": "2*",
    "b y": "Ana*",
    "c n2": "5*",
    d: "n2*",
  });
});

Deno.test("a map gets a column for each of up to seven keys, and one column if it has more", () => {
  const listHeaders = (keys: string) => {
    const m = Object.fromEntries([...keys].map((key) => [key, 1]));
    return Object.keys(readRow(layOut([{ m: {} }, { fields: { m } }]), 1)).join();
  };

  assert.equal(listHeaders("gfedcba"), "m a,m b,m c,m d,m e,m f,m g");
  assert.equal(listHeaders("abcdefgh"), "m");
});

Deno.test("a queue shows the item that left, and a click finds the step that added one", () => {
  const layout = layOut([{ q: [] }, ...[["a"], ["a", "b"], ["b"]].map((q) => ({ fields: { q } }))]);
  const [gone, kept] = fillBoard(layout, 3).tables[0].rows[0].cells[0].values;

  assert.deepEqual(
    [gone.text, gone.change, kept.text, kept.change],
    ["a", "removed", "b", undefined],
  );
  assert.deepEqual(kept.findOrigin(), { node: "n1", step: 2, place: "field", path: ["q", "1"] });
});

Deno.test("a disk stands below the field with its value, and shows what a crash would lose", () => {
  const layout = layOut([
    { count: 0 },
    { fields: { count: 1 }, effects: [{ kind: "save", name: "k", payload: 1 }] },
    { fields: { count: 2 } },
    { kind: "crash" },
    { kind: "restart", fields: { count: 1 } },
  ]);

  assert.deepEqual([1, 3, 4].map((step) => readRow(layout, step, 1).count), ["1*", "1!", "1"]);
  assert.deepEqual([3, 4].map((step) => readRow(layout, step).count), ["2", "1* was 2"]);
});

Deno.test("a journal on the disk stands below no field", () => {
  const save = (page) => [{ kind: "save", name: `page ${page}`, payload: { count: page } }];
  const layout = layOut([
    { count: 0 },
    ...[1, 2].map((count) => ({ fields: { count }, effects: save(count) })),
    { kind: "crash" },
  ]);

  const [, disk] = fillBoard(layout, 3).tables[0].rows;
  assert.ok(disk.isOneCell);
  assert.deepEqual(disk.cells[0].values.map(({ text }) => text), [
    "page 1: {count: 1}",
    "page 2: {count: 2}",
  ]);
});

Deno.test("a log shows what is applied and what was overwritten, but only if it is declared", () => {
  const [x, y] = [{ term: 1, command: "x" }, { term: 2, command: "y" }];
  const APPEND = { type: "AppendEntries", term: 2, prevLogIndex: 0, prevLogTerm: 0 };
  const steps = [
    { list: [] },
    { fields: { list: [x] }, effects: [{ kind: "apply", name: "1", payload: "x" }] },
    { fields: { list: [y] }, kind: "deliver", from: "n2", payload: { ...APPEND, entries: [y] } },
    { fields: { list: [y] } },
  ];
  const layout = layOut(steps, { hasLog: true });

  assert.deepEqual([1, 2, 3].map((step) => readRow(layout, step)["list 1"]), [
    "x/1 applied*",
    "y/2* was x",
    "y/2 was x",
  ]);
  assert.deepEqual(readRow(layOut(steps), 3), { list: "2 y" });
});

Deno.test("a narrow board counts the columns and items that it leaves out", () => {
  const fill = (count) => ({
    items: Array.from({ length: count * 20 }, (_, place) => `item ${place}`),
    ...Object.fromEntries(
      [..."abcdefghijkl"].map((name, place) => [`field ${name}`, count * (place + 1)]),
    ),
  });
  const board = fillBoard(layOut([fill(0), { fields: fill(1) }], { widthPx: 390 }), 1);
  const items =
    readRow(layOut([{ items: [] }, { fields: { items: fill(1).items } }], { widthPx: 390 }), 1)
      .items;

  assert.equal(board.tables[0].headers.length + board.hiddenFields.length, 13);
  assert.ok(board.hiddenFields.length > 0 && board.hasHiddenChange);
  assert.equal(Number(/^\+(\d+)/.exec(items)[1]) + items.match(/item/g).length, 20);
});

Deno.test("an item that only leaves the recorded end of a list is not crossed out", () => {
  const [first, fields] = [64, 65].map((length) =>
    toJson({ seen: Array.from({ length }, (_, index) => `m${index}`) })
  );

  assert.deepEqual(readRow(layOut([first, { fields }]), 1).seen.match(/\w+\*/g), ["m64*"]);
});

Deno.test("a column that is empty at the failure gives way to one that is not", () => {
  const states = [[], ["n2"], [], []].map((votes, step) => ({ votes, a: { b: { c: step } } }));
  const layout = layOut([
    states[0],
    ...states.slice(1).concat(states[3]).map((fields) => ({ fields })),
  ], { widthPx: 100 });

  assert.deepEqual(layout.groups[0].shown.map(({ path }) => path[0]), ["a"]);
});

Deno.test("a long log shows the entry that the finding names, beside the fields that matter", () => {
  const list = Array.from({ length: 30 }, (_, index) => ({ term: 1, command: `c${index}` }));
  const payload = {
    type: "AppendEntries",
    term: 1,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: list,
  };
  const fields = { list, role: "follower", heardAt: { n2: 900 }, upTo: { n2: 3 }, _my_limit: 9 };
  const steps = [{ list: [], _my_limit: 9 }, { fields, kind: "deliver", from: "n2", payload }];
  const listFields = (sentence, help) =>
    layOut(steps, { hasLog: true, widthPx: 330, sentence, help }).groups[0].shown.map(({ path }) =>
      path[0]
    );
  const showsThird = (sentence) =>
    "list 3" in readRow(layOut(steps, { hasLog: true, sentence }), 1);

  assert.deepEqual([["n1 applied entry 3."], []].map(showsThird), [true, false]);
  assert.deepEqual(listFields(["n1 lacks entry 3."], "Raise `myLimit`."), [
    "list",
    "_my_limit",
    "upTo",
  ]);
  assert.deepEqual(listFields(["n1 voted twice."], ""), ["list"]);
});

Deno.test("a message leads to its sender only if that runs the program", () => {
  const event = createTestEvent(1, { kind: "deliver", from: "n2", payload: { term: 1 } });
  assert.deepEqual([{}, { n2: {} }].map((provided) => readInput(event, { provided }).isOwn), [
    true,
    false,
  ]);
});
