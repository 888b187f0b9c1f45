import assert from "node:assert/strict";
import { listPlans } from "../check_plans.ts";
import { runSuite } from "../run_suite.ts";
import type { Check, ScriptedPlan, Suite } from "../suite.ts";
import type { Context } from "../types.ts";
import { trustedGuest } from "../world/trusted_guest.ts";
import type { Body } from "./description.ts";
import { hiddenServiceSuite } from "./hidden_service_suite.ts";
import { serviceSuite } from "./service_suite.ts";
import { encodeAnswer, SingleCopy } from "./single_copy.ts";

function createStore(changes: object = {}) {
  return serviceSuite({
    slug: "store",
    node: "Store",
    nodes: { min: 1, max: 1 },
    faults: ["loss"],
    promise: "one copy",
    answersWithinMs: 1000,
    commands: { put: { key: ["x", "y"], value: { stem: "v" } }, get: { key: ["x", "y"] } },
    initial: new Map<string, string>(),
    updates: { put: (map, { key, value }) => [map.set(key, value)] },
    reads: { get: (map, { key }) => map.get(key) },
    ...changes,
  });
}

function judge(suite: Suite, missing: unknown = null): string[] {
  class Store {
    map = new Map();
    constructor(readonly context: Context) {}
    onMessage() {}
    onCommand({ id, body: { op, key, value } }: { id: string; body: Body }) {
      if (op === "put") this.map.set(key, value);
      this.context.reply(id, this.map.get(key) ?? missing);
    }
  }
  const { checks } = runSuite(suite, trustedGuest(() => ({ Store })), { seed: 1, effort: 0.05 });
  return checks.filter(({ verdict }) => verdict !== "passed").map(({ name }) => name);
}

function translate(example: string, changes: object = {}): string[] {
  const plans = listPlans(createStore({ examples: { example }, ...changes }).checks);
  return (plans.find(({ name }) => name === "example") as ScriptedPlan).script!.split("\n");
}

Deno.test("any answer is right if the model gives none, but a missing value must be null", () => {
  assert.deepEqual(judge(createStore()), []);
  assert.deepEqual(judge(createStore(), ""), ["one-copy"]);
  assert.equal(
    encodeAnswer({ a: undefined, b: [undefined] }),
    encodeAnswer(new Map([["a", null], ["b", [null]]])),
  );
});

Deno.test("a description's mistakes are all named in one error", () => {
  const mistakes = {
    faults: ["flood"],
    answersWithinMs: 2,
    commands: { put: { op: ["x"], key: [] }, remove: {} },
    promise: "linearizable",
  };
  const expected = [
    /no fault "flood"/,
    /promise must be/,
    /answersWithinMs must be/,
    /get is no command/,
    /can't have a field "op"/,
    /key of put needs values/,
    /remove needs one function/,
  ];

  for (const pattern of expected) assert.throws(() => createStore(mistakes), pattern);
  const numbered = { put: { key: { min: 1, max: 9, isUnique: true } }, get: {} };
  assert.throws(() => createStore({ commands: numbered }), /only texts can be unique/);
  assert.throws(() => createStore({ worksWith: "one node" }), /no program acts like one copy/);
});

Deno.test("an example's commands get their fields in order, and texts stay as they are", () => {
  assert.deepEqual(translate('n1 put x "a; b & n7 #1" & n1 get y;\n drop n1>n1?'), [
    'command n1 {"op":"put","key":"x","value":"a; b & n7 \\u00231"}',
    'command n1 {"op":"get","key":"y"}',
    "run 250ms",
    "drop n1>n1?",
  ]);
});

Deno.test("an example that breaks the task's limits is refused", () => {
  const cases = [
    ["n1 post x", /no known command: use put, get/],
    ["n1 put x", /as "n1 put KEY VALUE"/],
    ["n1 get z", /z is not among the values of key/],
    ["n2 get x", /there is no n2/],
    ["crash n1", /needs "crash" in faults/],
    ["explode n1", /unknown verb "explode"/],
  ] as const;

  for (const [example, pattern] of cases) assert.throws(() => translate(example), pattern);
  const commands = { put: { key: { stem: "k", isUnique: true } }, get: {} };
  assert.throws(() => translate("n1 put a; n1 put a", { commands }), /repeats a unique key/);
});

Deno.test("own checks watch the derived runs, and hidden ones stay out of the public suite", () => {
  const forbid = (name: string, text: string): Omit<Check, "plans"> => ({
    name,
    promise: "It holds.",
    monitor: () => ({
      observe: ({ node, step }, seen) =>
        seen.kind === "reply" && String(seen.result).startsWith(text)
          ? { message: `${node} at step ${step}.`, steps: [step] }
          : undefined,
    }),
  });
  const suite = createStore({ checks: [forbid("no-values", "v")] });
  const hidden = hiddenServiceSuite(suite, {
    checks: [forbid("no-secret", "secret")],
    examples: { "a secret": "n1 put x secret" },
  });

  assert.deepEqual(judge(suite), ["no-values"]);
  assert.deepEqual(judge(hidden), ["no-values", "no-secret"]);
});

Deno.test("states that differ only in the order of their entries count as different", () => {
  const copy = new SingleCopy(createStore().service.description);
  const [x, y] = ["x", "y"].map((key) => ({ op: "put", key, value: "v" }));
  const run = (...bodies: Body[]) =>
    bodies.reduce((state, body) => copy.apply(state, body), copy.initial);

  assert.notEqual(run(x, y), run(y, x));
  assert.equal(run(x, y), run(x, y, x));
  assert.deepEqual(copy.initial.value, new Map());
});
