import assert from "node:assert/strict";
import type { TraceEvent } from "@/engine/types.ts";
import { describeStall } from "./describe_stall.ts";
import { formatSentence } from "../sentence.ts";

/** Returns the title of the lines that ran in a run's only event. */
function describeLines(event: Pick<TraceEvent, "kind" | "from" | "payload">): string | undefined {
  const effects = [{ kind: "sync" } as const];
  const events = [{ step: 1, timeMs: 0, node: "n1", causes: [], effects, changes: [], ...event }];
  const node = { node: "n1", fields: {}, timers: [], handlers: [{ step: 1, lines: [1] }] };
  return describeStall({
    program: "return;",
    trace: { version: 1, slug: "a", seed: 1, nodes: ["n1", "n2"], roles: { n2: "Shop" }, events },
    stall: { lastStep: 1, endMs: 0, repeats: [], nodes: [node] },
  })?.nodes[0].handlers[0].title;
}

Deno.test("describeStall() says which event the listed lines have handled", () => {
  const titles = [
    describeLines({ kind: "deliver", from: "n2", payload: { type: "charge" } }),
    describeLines({ kind: "deliver", from: "n2", payload: { amount: 5 } }),
    describeLines({ kind: "fire", payload: "retry" }),
    describeLines({ kind: "fire", payload: "7" }),
    describeLines({ kind: "command", payload: { body: 1 } }),
  ];

  assert.deepEqual(titles, [
    'The lines that ran at step 1 for the message "charge" from Shop n2:',
    "The lines that ran at step 1 for a message from Shop n2:",
    'The lines that ran at step 1 for the timer "retry":',
    "The lines that ran at step 1 for its timer:",
    "The lines that ran at step 1 for a command:",
  ]);
});

/** Describes a stall in which n1 sent `count` copies to n2, all lost, and as many to n3. */
function describeCopies(count: number): string[] {
  const drop = { step: 1, timeMs: 0, node: null, causes: [], effects: [], changes: [] };
  const sent = { from: "n1", payload: { type: "Copy" }, sentStep: 0 };
  const exchange = { ...sent, count, areEqual: true, arrivalCount: 0, answers: [] } as const;
  return describeStall({
    program: "",
    trace: { version: 1, slug: "a", seed: 1, nodes: [], events: [{ ...drop, kind: "drop" }] },
    stall: {
      lastStep: 1,
      endMs: 0,
      repeats: [],
      nodes: [{ node: "n1", fields: {}, timers: [], handlers: [] }],
      losses: [{ ...sent, to: "n2", lostStep: 1, earlierCount: count - 1, laterCount: 0 }],
      exchanges: [{ ...exchange, to: ["n2"] }, { ...exchange, to: ["n3"] }],
    },
  })!.messages.map(formatSentence);
}

Deno.test("describeStall() mentions a lost message once, however often it was sent", () => {
  assert.deepEqual(describeCopies(1), [
    "n1 sent `Copy` to n2. It was lost at step 1, and never sent again.",
    "n1 sent `Copy` to n3 once.",
  ]);
  assert.deepEqual(describeCopies(5), [
    "n1 sent `Copy` to n2 5 times. None arrived. The last was lost at step 1, and never sent again.",
    "n1 sent `Copy` to n3 5 times.",
  ]);
});
