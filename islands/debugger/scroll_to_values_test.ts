import assert from "node:assert/strict";
import { findMarkToScrollTo } from "./scroll_to_values.ts";

Deno.test("findMarkToScrollTo() finds where most marked lines are", () => {
  assert.equal(findMarkToScrollTo([10, 300, 320, 340, 900], 100, 0), 1);
  assert.equal(findMarkToScrollTo([300], 100, 0), 0);
});

Deno.test("findMarkToScrollTo() leaves the view where it is if it shows half of them", () => {
  assert.equal(findMarkToScrollTo([10, 20, 300, 320, 340], 100, 0), undefined);
  assert.equal(findMarkToScrollTo([], 100, 0), undefined);
});
