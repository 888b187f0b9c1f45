import assert from "node:assert/strict";
import { findErrorPosition } from "./find_error_position.ts";

Deno.test("findErrorPosition() finds the position at which a program cannot be loaded", () => {
  const reasons = [
    "Line 12, column 5: Unexpected token.",
    "The file throws while it loads: Error: line 1 is missing (line 7)",
    "Your program ran out of fuel in line 3: one call took more than 5 million steps.",
  ];

  assert.deepEqual(reasons.map(findErrorPosition), [
    { line: 12, column: 5 },
    { line: 7, column: 1 },
    { line: 3, column: 1 },
  ]);
});

Deno.test("findErrorPosition() ignores lines of data", () => {
  assert.equal(findErrorPosition('n4 could not add the line "line 3".'), undefined);
  assert.equal(findErrorPosition("Your file must export a function named merge."), undefined);
});
