import assert from "node:assert/strict";
import { parseChildMessage } from "./parse_child_message.ts";
import { ShapeError, TooLongError } from "./parse_shape.ts";

const EVENT = {
  step: 1,
  timeMs: 0,
  node: "n1",
  kind: "start",
  causes: [],
  effects: [{ kind: "note", name: "x", payload: { a: [1] } }],
  changes: [{ path: "a", before: null, after: 1 }],
};
const CHECK = {
  name: "a",
  promise: "A.",
  verdict: "failed",
  message: "No.",
  counterexample: {
    check: "a",
    plan: "p",
    seed: 7,
    schedule: [
      { kind: "deliver", message: { from: "n1", to: "n2", ordinal: 1, digest: 5 }, atMs: 0 },
      { kind: "cut", from: ["n1"], to: ["n2"], atMs: 1 },
      { kind: "restart", node: "n1", atMs: 1, torn: 2 },
    ],
    program: "",
    trace: { version: 1, slug: "x", seed: 7, nodes: ["n1"], events: [EVENT] },
    culprit: 1,
    slice: [1],
    doomedFrom: 1,
    isDoomProved: true,
    label: "never answered",
    sentence: [{ node: "n1", isQuoted: true }, " lost ", { step: 1e15, text: "it", after: "." }],
    namedSteps: [1],
    position: { line: 3 },
    exception: { node: "n1", text: "Error" },
    stall: {
      lastStep: 9,
      endMs: 50,
      repeats: [{ node: "n1", kind: "fire", payload: "retry", step: 2, count: 8, sends: [] }],
      nodes: [{ node: "n1", fields: {}, timers: [], handlers: [{ step: 2, lines: [3] }] }],
    },
  },
  coverage: "all",
};

function read(answer: unknown): unknown {
  return parseChildMessage(JSON.stringify({ nonce: "n", ...answer as object }), "n");
}

/** Returns a copy of `CHECK` with another value at a path, such as `counterexample.trace.seed`. */
function changed(path: string, value: unknown): unknown {
  const check = structuredClone(CHECK) as Record<string, unknown>;
  const names = path.split(".");
  const last = names.pop()!;
  const parent = names.reduce((part, name) => part[name] as Record<string, unknown>, check);
  parent[last] = value;
  return check;
}

Deno.test("parseChildMessage() returns valid answers with their fields in the same order", () => {
  const answer = read({ kind: "check", check: CHECK });

  assert.equal(JSON.stringify(answer), JSON.stringify({ nonce: "n", kind: "check", check: CHECK }));
});

Deno.test("parseChildMessage() checks the position at which a program cannot be loaded", () => {
  const answer = { nonce: "n", kind: "not gradable", reason: "No." };
  const position = { line: 2, column: 11 };

  assert.deepEqual(read(answer), answer);
  assert.deepEqual(read({ ...answer, position }), { ...answer, position });
  for (const position of [null, "2", {}, { line: -1 }, { line: 1.5 }, { line: 2, column: "1" }]) {
    assert.throws(() => read({ ...answer, position }), ShapeError);
  }
});

Deno.test("parseChildMessage() accepts a valid replay, and rejects others", () => {
  const played = {
    counterexample: CHECK.counterexample,
    judgements: [{ name: "a", promise: "A.", failedAt: 1, message: "No." }],
    lines: [[], [3, 4]],
    logs: [[], [["vote for", "n2"]]],
    start: [{ node: "n1", fields: { term: 0 }, timers: [{ name: "election", atMs: 150 }] }],
    isCut: false,
  };
  const answer = { nonce: "n", kind: "played", played, choices: null };

  assert.equal(JSON.stringify(read(answer)), JSON.stringify(answer));
  assert.throws(() => read({ ...answer, played: { ...played, lines: [["x"]] } }), ShapeError);
  assert.throws(() => read({ ...answer, choices: [{ kind: "read", file: "x" }] }), ShapeError);
});

Deno.test("parseChildMessage() removes unknown fields", () => {
  const answer = read({ kind: "accepted", secret: 1, __proto__: null });

  assert.deepEqual(answer, { nonce: "n", kind: "accepted" });
  const check = { ...CHECK, source: "hidden", counterexample: null };
  assert.doesNotMatch(JSON.stringify(read({ kind: "check", check })), /hidden/);
});

Deno.test("parseChildMessage() ignores lines without the nonce", () => {
  for (const line of ["", "{", "null", "[]", "1", '{"kind":"done"}', '{"nonce":"other"}']) {
    assert.equal(parseChildMessage(line, "n"), undefined, line);
  }
});

Deno.test("parseChildMessage() accepts very long lists", () => {
  const payload = { list: Array(300_000).fill(0) };
  const check = changed("counterexample.trace.events.0.payload", payload);

  assert.deepEqual(read({ kind: "check", check }), { nonce: "n", kind: "check", check });
});

Deno.test("parseChildMessage() accepts a run with thousands of events, effects and changes", () => {
  const ofEvent = ["causes", "effects", "changes"].map((name) => `trace.events.0.${name}`);
  const paths = ["schedule", "slice", "sentence", "namedSteps", "trace.events", ...ofEvent];
  for (const path of [...paths, "stall.nodes.0.handlers.0.lines"]) {
    const [item = 1] = path.split(".").reduce((part, name) => part[name], CHECK.counterexample);
    const check = changed(`counterexample.${path}`, Array(2_000).fill(item));

    assert.doesNotThrow(() => read({ kind: "check", check }), path);
  }
});

Deno.test("parseChildMessage() rejects invalid fields, and names them", () => {
  const cases: [string, unknown][] = [
    ["name", 1],
    ["message", "x".repeat(20_001)],
    ["verdict", "perfect"],
    ["coverage", null],
    ["counterexample", "none"],
    ["counterexample.seed", -1],
    ["counterexample.seed", 1.5],
    ["counterexample.schedule", {}],
    ["counterexample.schedule.0.kind", "explode"],
    ["counterexample.schedule.0.message", { from: "n1" }],
    ["counterexample.schedule.1.atMs", null],
    ["counterexample.trace.version", 2],
    ["counterexample.trace.events", Array(50_001).fill(EVENT)],
    ["counterexample.trace.events.0.effects", [{}]],
    ["counterexample.trace.events.0.payload", JSON.parse("[".repeat(300) + "]".repeat(300))],
    ["counterexample.culprit", "1"],
    ["counterexample.sentence", [null]],
    ["counterexample.sentence.0.node", 1],
    ["counterexample.sentence.2.step", "1"],
  ];
  for (const [path, value] of cases) {
    const leaf = path.split(".").filter((name) => !/^\d$/.test(name)).at(-1)!;
    assert.throws(
      () => read({ kind: "check", check: changed(path, value) }),
      (error) => error instanceof ShapeError && error.message.includes(leaf),
      path,
    );
  }
  assert.throws(() => read({ kind: "applause" }), ShapeError);
  assert.throws(
    () => read({ kind: "done", verdict: "passed", checks: [], score: 1e3 }),
    ShapeError,
  );
});

Deno.test("parseChildMessage() drops a counterexample's unknown fields, and keeps the order", () => {
  const types = { parts: { constructor: { kind: "tuple" } }, name: "A" };
  const { step, ...rest } = EVENT;
  const event = { types, ...rest, step };
  const path = "counterexample.trace.events.0";

  assert.equal(
    JSON.stringify(read({ kind: "check", check: changed(path, { secret: 1, ...event }) })),
    JSON.stringify({ nonce: "n", kind: "check", check: changed(path, event) }),
  );
});

Deno.test("parseChildMessage() tells what is too long from what is invalid, and quotes neither", () => {
  const deepTypes = Array.from({ length: 41 }).reduce((items) => ({ items }), {});
  const cases: [string, unknown, boolean][] = [
    ["counterexample.plan", "secret".repeat(4_000), true],
    ["counterexample.sentence.2.text", "secret".repeat(4_000), true],
    ["counterexample.trace.nodes", Array(1_001).fill("secret"), true],
    ["counterexample.slice", Array(50_001).fill(1), true],
    ["counterexample.culprit", 10_000_001, false],
    ["counterexample.trace.roles", { secret: 1 }, false],
    ["counterexample.trace.events.0.kind", "secret", false],
    ["counterexample.trace.events.0.types", deepTypes, false],
    ["counterexample.start", [{ node: "n1", fields: {}, timers: ["secret"] }], false],
  ];
  for (const [path, value, isTooLong] of cases) {
    assert.throws(
      () => read({ kind: "check", check: changed(path, value) }),
      (error) =>
        error instanceof ShapeError && error instanceof TooLongError === isTooLong &&
        !error.message.includes("secret"),
      path,
    );
  }
  assert.ok(read({ kind: "check", check: changed("counterexample.slice", Array(50_000).fill(1)) }));
});
