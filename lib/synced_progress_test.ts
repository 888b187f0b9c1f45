import assert from "node:assert/strict";
import * as fc from "fast-check";
import { addValues, listValues, mergeProgress, reconcile } from "./synced_progress.ts";

/** Updates the copy of a browser that is offline. */
const recordValues = (copy, values) => reconcile(copy, values, {});

const keys = fc.constantFrom("a|1", "a|2", "b|1", "b|2");
const json = fc.constantFrom(true, false, 0, 2, 10, "x", "yy", { at: 5 }, { at: 7, text: "" })
  .map((value) => JSON.stringify(value));
const values = fc.dictionary(keys, json, { noNullPrototype: true });
/** The states that a browser's values go through. */
const edits = fc.array(values, { maxLength: 4 });

Deno.test("browsers that worked offline agree, in whatever order and however often they merge", async () => {
  await fc.assert(fc.property(edits, fc.tuple(edits, edits, edits), (shared, offline) => {
    const start = shared.reduce(recordValues, {});
    const [a, b, c] = offline.map((own) => own.reduce(recordValues, start));
    const merged = [a, b, c].reduce(mergeProgress);

    assert.deepEqual(mergeProgress(c, mergeProgress(b, a)), merged);
    assert.deepEqual([b, start, c, a, b].reduce(mergeProgress), merged);
  }));
});

Deno.test("a change survives the merge unless another browser has changed the same key", async () => {
  await fc.assert(fc.property(edits, values, values, (shared, mine, theirs) => {
    const start = shared.reduce(recordValues, {});
    const before = listValues(start);
    const after = listValues(mergeProgress(recordValues(start, mine), recordValues(start, theirs)));

    for (const key of Object.keys({ ...before, ...mine, ...theirs })) {
      if (theirs[key] === before[key]) assert.equal(after[key], mine[key]);
      else assert.ok([mine[key], theirs[key]].includes(after[key]));
    }
  }));
});

Deno.test("if two browsers get further, the further one wins", () => {
  const start = recordValues({}, { "a|stage": "1", "a|read": "false" });
  const one = recordValues(start, { "a|stage": "10", "a|read": "false", "a|answer": '{"at":9}' });
  const other = recordValues(start, { "a|stage": "2", "a|read": "true", "a|answer": '{"at":10}' });

  assert.deepEqual(listValues(mergeProgress(one, other)), {
    "a|stage": "10",
    "a|read": "true",
    "a|answer": '{"at":10}',
  });
});

Deno.test("values from outside an account fill its gaps and raise its counts, but replace no bet", () => {
  const own = { "stages|a": "2", "stages|b": "2", "bets|c": "2" };

  const merged = addValues(own, { "stages|a": "1", "stages|b": "3", "bets|c": "3", "bets|d": "1" });

  assert.deepEqual(merged, { ...own, "stages|b": "3", "bets|d": "1" });
});
