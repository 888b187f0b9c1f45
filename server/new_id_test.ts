import assert from "node:assert/strict";
import { createIdGenerator, formatId, newId } from "./new_id.ts";

Deno.test("ids are in ascending order, even if the clock is set back", () => {
  const times = [1000, 1000, 1001, 900, 1002];
  const next = createIdGenerator(() => times.shift()!);
  const ids = Array.from({ length: 5 }, next);
  assert.deepEqual(ids.toSorted(), ids);

  const manyIds = Array.from({ length: 2000 }, newId);
  assert.deepEqual(manyIds.toSorted(), manyIds);
});

Deno.test("an id is valid in a URL, and cannot be guessed from its time", () => {
  assert.match(formatId(Date.parse("2026-11-26"), 0), /^[0-9a-z]{9}0{5}[0-9a-f]{20}$/);
  assert.notEqual(formatId(1, 1), formatId(1, 1));
});
