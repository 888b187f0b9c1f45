import assert from "node:assert/strict";
import { selectTypes } from "./data_types.ts";

Deno.test("a part has its own types, or those of all items, or none", () => {
  const types = { parts: { log: { items: { kind: "tuple" } } } } as const;

  assert.deepEqual(selectTypes(types, "log", "7"), { kind: "tuple" });
  assert.deepEqual(selectTypes(types, "constructor"), {});
  assert.equal(selectTypes(undefined, "log"), undefined);
});
