import assert from "node:assert/strict";
import { RowQueue } from "./row_queue.ts";

Deno.test("RowQueue returns rows in order, across its blocks and for rows larger than a block", () => {
  const queue = new RowQueue();
  const lengths = [20_000, 3, 5_000, 5_000, 0, 9_000, 4, 8_189, 8_188];

  for (let round = 0; round < 3; round++) {
    const rows = lengths.map((length, index) => new Int32Array(length).fill(round + index));
    rows.forEach((row, index) => queue.push(row, row.length, Int32Array.of(index, ~round)));

    rows.forEach((row, index) =>
      assert.deepEqual([queue.pop(), queue.low, queue.high], [row, index, ~round])
    );
  }
  assert.equal(queue.size, 0);
});
