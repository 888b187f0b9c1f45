import assert from "node:assert/strict";
import { StateTable } from "./state_table.ts";

Deno.test("StateTable tells digests apart by any one of their 64 bits, also after it has grown", () => {
  const table = new StateTable();
  const digests = Array.from({ length: 32 }, (_, bit) => [[1 << bit, 0], [0, 1 << bit]]).flat();
  for (let high = 1; high <= 2_000; high++) digests.push([-1, high]);

  digests.forEach(([low, high], index) => assert.equal(table.add(low, high, index - 1, 7), index));

  digests.forEach(([low, high], index) => assert.equal(table.add(low, high, 0, 0), -(index + 1)));
  assert.deepEqual(table.pathTo(table.size - 1), Array(digests.length - 1).fill(7));
});
