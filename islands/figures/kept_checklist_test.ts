import assert from "node:assert/strict";
import * as fc from "fast-check";
import {
  CHECKLIST_GROUPS,
  CHECKLIST_ITEM_KEYS,
  decodeCheckedItems,
  encodeCheckedItems,
} from "./kept_checklist.ts";

Deno.test("every item has its own key", () => {
  assert.equal(new Set(CHECKLIST_ITEM_KEYS).size, CHECKLIST_ITEM_KEYS.length);
});

Deno.test("the groups are the section's lists", async () => {
  const text = await Deno.readTextFile("content/checklist.mdx");
  const lists = text.split("\n## ").slice(1).map((part) => ({
    name: part.split("\n")[0],
    count: part.split("\n- ").length - 1,
  })).filter(({ count }) => count > 0);
  assert.deepEqual(lists, CHECKLIST_GROUPS.map(({ name, keys }) => ({ name, count: keys.length })));
});

Deno.test("decodeCheckedItems() reads what encodeCheckedItems() wrote, and rejects unknown items", async () => {
  await fc.assert(fc.property(fc.subarray([...CHECKLIST_ITEM_KEYS]), (keys) => {
    assert.deepEqual(decodeCheckedItems(encodeCheckedItems(new Set(keys))), new Set(keys));
  }));
  assert.equal(decodeCheckedItems("in.xx"), undefined);
  assert.equal(decodeCheckedItems("in..gu"), undefined);
});
