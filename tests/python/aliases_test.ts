import assert from "node:assert/strict";
import { callGuest } from "@/engine/world/guest.ts";
import { createPythonGuest } from "./load_python.ts";

const writeApi = (keyword: string) => `
from typing import Protocol, TypeVar

LIMIT = 3
${keyword}Sku = str | int
${keyword}Anything = object
StateT = TypeVar("StateT")

class Program(Protocol[StateT]):
    def call(self) -> Anything: ...
`;

function evaluate(expression: string, api: string): unknown {
  const source = `from api import *\ndef call():\n    return ${expression}\n`;
  const guest = createPythonGuest({ source, api, exports: { call: "function" } });
  const call = guest.instantiate().call as () => unknown;
  let result: unknown;
  callGuest(guest, () => result = call());
  return result;
}

Deno.test("a plain alias of the API works with isinstance, as in the learner's own Python", () => {
  assert.equal(evaluate("isinstance(LIMIT, Sku)", writeApi("")), true);
});

Deno.test("a program may read an alias's __value__, however the API declares it", () => {
  for (const keyword of ["", "type "]) {
    assert.equal(evaluate("isinstance(LIMIT + 1, Sku.__value__)", writeApi(keyword)), true);
  }
});
