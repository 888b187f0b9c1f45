import assert from "node:assert/strict";
import { isDataTypes, selectTypes } from "./data_types.ts";

Deno.test("a part has its own types, or those of all items, or none", () => {
  const types = { parts: { log: { items: { kind: "tuple" } } } } as const;

  assert.deepEqual(selectTypes(types, "log", "7"), { kind: "tuple" });
  assert.deepEqual(selectTypes(types, "constructor"), {});
  assert.equal(selectTypes(undefined, "log"), undefined);
});

Deno.test("types from outside are refused if a page could not read them", () => {
  const deep = Array.from({ length: 100 }).reduce((items) => ({ items }), {});

  assert.ok(isDataTypes({ kind: "instance", name: "A", constants: ["type"], parts: { a: {} } }));
  for (const types of [null, { name: {} }, { constants: 1 }, { parts: { a: null } }, deep]) {
    assert.ok(!isDataTypes(types));
  }
});
