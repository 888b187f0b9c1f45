import { deepEqual, equal, match } from "node:assert/strict";
import type { TraceEvent } from "@/engine/types.ts";
import { describeEvent } from "./describe_event.ts";

const TRACE = { roles: { n1: "Bank", others: "Shop" } };
const EVENT: TraceEvent = {
  step: 1,
  timeMs: 0,
  node: "n1",
  kind: "deliver",
  from: "n2",
  causes: [],
  effects: [{ kind: "apply", name: "1", payload: { number: "A3", cents: 5 } }],
  changes: [],
  torn: true,
  prevented: [
    { kind: "save", name: "charged" },
    { kind: "send", message: null, to: "n2", payload: { type: "paid" } },
  ],
};

Deno.test("a crash inside a handler says what was done, and what was not", () => {
  const { action, effects } = describeEvent(EVENT, TRACE);

  equal(action.text, "receives from Shop n2");
  deepEqual(effects.map(({ text }) => text), [
    "charges in line 1",
    "crashes before it can save charged and send paid to Shop n2",
  ]);
});

Deno.test("a crash inside a handler says whether unsynced writes survive", () => {
  const event = { ...EVENT, effects: [{ kind: "write", name: "log", payload: [] }] } as const;
  const describe = (event: TraceEvent) => describeEvent(event).effects[1].text;

  match(describe(event), /unsynced writes are lost$/);
  match(describe({ ...event, keepsCache: true }), /unsynced writes survive$/);
});
