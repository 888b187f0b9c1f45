import assert from "node:assert/strict";
import type { Trace } from "../types.ts";
import { formatTrace } from "./format_trace.ts";

Deno.test("formatTrace() lets its caller describe notes, also those that a crash prevented", () => {
  const asked = { kind: "note", name: "asked", payload: { internal: 1 } } as const;
  const effects = [asked, { ...asked, name: "other" }, { ...asked, kind: "save" }] as const;
  const event = { step: 1, timeMs: 0, node: "n1", causes: [], changes: [], effects };
  const trace: Trace = {
    version: 1,
    slug: "a",
    seed: 1,
    nodes: ["n1"],
    events: [{ ...event, kind: "start", torn: true, prevented: [asked] }],
  };

  const text = formatTrace(trace, {
    describeNote: (name) => name === "asked" ? "asks" : undefined,
  });

  assert.deepEqual(text.split("\n").slice(2).map((line) => line.trim()), [
    "asks",
    "note other {internal:1}",
    "save asked {internal:1}",
    "CRASH inside the handler",
    "not done: asks",
  ]);
});
