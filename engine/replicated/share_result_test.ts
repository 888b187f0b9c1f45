import assert from "node:assert/strict";
import type { Update } from "./causal_history.ts";
import { shareResult } from "./share_result.ts";

const UPDATE: Update<number> = { id: "c2", node: "n1", step: 3, body: 5, past: ["c1"] };

Deno.test("shareResult() computes once for equal lists, and again after any difference", () => {
  for (const change of [{}, { id: "c3" }, { node: "n2" }, { step: 4 }, { body: 6 }, { past: [] }]) {
    let count = 0;
    const compute = shareResult<number, number>(() => ++count);

    const results = [compute([UPDATE]), compute([{ ...UPDATE, ...change }])];

    assert.deepEqual(results, Object.keys(change).length === 0 ? [1, 1] : [1, 2]);
  }
});

Deno.test("shareResult() notices that a list has grown in place", () => {
  const count = shareResult<number, number>((known) => known.length);
  const known = [UPDATE];
  count(known);

  known.push(UPDATE);

  assert.equal(count(known), 2);
});
