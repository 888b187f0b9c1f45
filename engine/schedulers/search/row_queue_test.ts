import assert from "node:assert/strict";
import { RowQueue } from "./row_queue.ts";

Deno.test("RowQueue returns rows in order, across its blocks and for rows larger than a block", () => {
  const queue = new RowQueue();
  const lengths = [20_000, 3, 5_000, 5_000, 0, 9_000, 4];

  for (let round = 0; round < 3; round++) {
    const rows = lengths.map((length, index) => new Int32Array(length).fill(round + index));
    rows.forEach((row, index) => queue.push(index, row, row.length));

    rows.forEach((row, index) => assert.deepEqual(queue.pop(), { index, row }));
  }
  assert.equal(queue.size, 0);
});
