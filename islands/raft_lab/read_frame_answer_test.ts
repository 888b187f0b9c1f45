import assert from "node:assert/strict";
import { readFrameAnswer } from "./read_frame_answer.ts";

const STATE = { role: "leader", term: 1, votes: ["n1"], log: [{ term: 1 }], commitIndex: 0 };
const SEND = { kind: "send", to: "n2", message: null };
const withCall = (call: object) => ({
  kind: "cluster",
  id: 1,
  calls: [{ effects: [SEND], state: STATE, ...call }],
});

Deno.test("readFrameAnswer() returns answers of the agreed shape", () => {
  const answers = [
    { kind: "ready" },
    withCall({}),
    withCall({ threw: "no" }),
    {
      kind: "shortened",
      id: 2,
      atMs: 4,
      actions: [{ atMs: 3, action: { kind: "fire", node: 0 } }],
    },
    { kind: "ran out", id: 3, reason: "It is slow." },
  ];

  for (const answer of answers) assert.equal(readFrameAnswer(answer), answer);
});

Deno.test("readFrameAnswer() refuses everything else", () => {
  const answers = [
    undefined,
    "ready",
    { kind: "done", id: 1, verdict: "passed" },
    { kind: "cluster", id: 1 },
    { kind: "cluster", id: NaN, calls: [] },
    { kind: "our fault", id: 1, reason: { text: "x" } },
    withCall({ effects: [{ kind: "save", key: "a" }] }),
    withCall({ effects: [{ ...SEND, to: 2 }] }),
    withCall({ effects: Array(1_000).fill(SEND) }),
    withCall({ effects: [{ kind: "setTimer", name: "a", delayMs: Infinity }] }),
    // This field would replace a method of the node on the page.
    withCall({ state: { ...STATE, onMessage: 1 } }),
    withCall({ state: { ...STATE, toString: 1 } }),
    withCall({ state: { ...STATE, ...JSON.parse('{"__proto__": {}}') } }),
    withCall({ state: { ...STATE, role: "king" } }),
    withCall({ state: { ...STATE, log: [null] } }),
    { kind: "shortened", id: 1, atMs: 4, actions: [{ atMs: 3, action: { kind: "explode" } }] },
    ...[undefined, [null], [{ atMs: 3 }]].map((actions) => ({
      kind: "shortened",
      id: 1,
      atMs: 4,
      actions,
    })),
  ];

  for (const answer of answers) {
    assert.equal(readFrameAnswer(answer), undefined, JSON.stringify(answer)?.slice(0, 200));
  }
});
