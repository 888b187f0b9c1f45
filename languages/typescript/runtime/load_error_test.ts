import assert from "node:assert/strict";
import type { SourcePosition } from "@/engine/types.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { readPositionField } from "@/languages/load_error.ts";

/** Returns the position of the error that keeps a program from loading. */
function locateLoadError(source: string): SourcePosition | undefined {
  try {
    createGuest(source, { create: "function" }).instantiate();
  } catch (error) {
    return readPositionField(error).position;
  }
  assert.fail("The program loads");
}

Deno.test("a syntax error has its line and column in the learner's file", () => {
  assert.deepEqual(locateLoadError("\nconst b = ;"), { line: 2, column: 11 });
  assert.deepEqual(locateLoadError("\nlet a: number, a;"), { line: 2, column: 16 });
  assert.deepEqual(locateLoadError("\nconst a: number = await 1;"), { line: 2, column: 19 });
  assert.deepEqual(locateLoadError("\n  ```ts\n"), { line: 2, column: 3 });
  assert.deepEqual(locateLoadError("\nexport namespace A { let b; }"), { line: 2, column: 8 });
});

Deno.test("an exception or an endless loop at the top level has its line", () => {
  assert.deepEqual(locateLoadError('\n\nthrow new Error("Line 1, column 1: no");'), { line: 3 });
  assert.deepEqual(locateLoadError("\n\nfor (;;) {}"), { line: 3 });
});

Deno.test("a missing export has no position, and a program cannot make one up", () => {
  assert.equal(locateLoadError("export function make() {}"), undefined);
  assert.equal(
    locateLoadError('throw { name: "Error", message: "no (line 7)", position: { line: 7 } };'),
    undefined,
  );
});
