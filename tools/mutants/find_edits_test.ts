import assert from "node:assert/strict";
import * as fc from "fast-check";
import { applyEdits } from "@/server/exercises/apply_edits.ts";
import { findEdits } from "./find_edits.ts";

const BASE = `f(): void {
  this.a();
  this.b();
}

g(): void {
  this.a();
}`;

Deno.test("findEdits() keeps a one-line change short", () => {
  assert.deepEqual(findEdits(BASE, BASE.replace("this.b()", "this.c()")), [
    ["this.b();", "this.c();"],
  ]);
});

Deno.test("findEdits() adds lines until the search text is unique", () => {
  assert.deepEqual(findEdits(BASE, BASE.replace("g(): void {\n  this.a();", "g(): void {")), [
    ["g(): void {\n  this.a();", "g(): void {"],
  ]);
});

Deno.test("findEdits() deletes the last line, even if the same line occurs earlier", () => {
  assert.deepEqual(findEdits("a\nb\na", "a\nb"), [["\na", ""]]);
});

Deno.test("findEdits() returns an edit without a search text for an empty base", () => {
  assert.deepEqual(findEdits("", "a"), [["", "a"]]);
});

Deno.test("applyEdits() with the result of findEdits() returns the other program", async () => {
  // Only a few different lines, so that most of them occur several times.
  const program = fc.array(fc.constantFrom("", "a", "  a", "ab", "}"), { maxLength: 12 })
    .map((lines) => lines.join("\n"));

  await fc.assert(fc.property(program.filter((text) => text !== ""), program, (base, other) => {
    assert.equal(applyEdits(base, findEdits(base, other)), other);
  }));
});
