import assert from "node:assert/strict";
import { formatBriefly } from "./format_briefly.ts";

Deno.test("a record keeps the names of its fields if its values could be mixed up", () => {
  assert.equal(formatBriefly({ term: 2, vote: "n1" }), "2 n1");
  assert.equal(formatBriefly({ term: 2, index: 3 }), "term: 2, index: 3");
  assert.equal(formatBriefly({ term: 2 }), "term: 2");
  assert.equal(formatBriefly({ term: 2, isNew: true }), "term: 2, isNew: true");
  assert.equal(formatBriefly({ term: 2, name: "Ana Lee" }), "term: 2, name: Ana Lee");
});
