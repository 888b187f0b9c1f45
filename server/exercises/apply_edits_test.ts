import assert from "node:assert/strict";
import { applyEdits, ProgramError } from "./apply_edits.ts";

Deno.test("applyEdits() looks for every search text in the base, in any order", () => {
  assert.equal(applyEdits("one two three", [["three", "one"], ["one", "two"]]), "two two one");
  assert.equal(applyEdits("one two", [["one", "$&"]]), "$& two");
});

Deno.test("applyEdits() rejects missing, ambiguous and overlapping edits", () => {
  const refuses = (edits: readonly (readonly [string, string])[], message: RegExp) =>
    assert.throws(() => applyEdits("if (a) b();\nif (a) c();", edits), { message });

  refuses([["d();\nx", ""]], /^"d\(\); …" does not occur: update the search text$/);
  refuses([["if (a)", ""]], /"if \(a\)" occurs more than once: add a line before or after it/);
  refuses([["(a) b();", ""], ["b();", "c();"]], /two edits overlap at "b\(\);": combine them/);
  refuses([["", "x"]], /a search text is empty/);
  assert.throws(() => applyEdits("", [["a", "b"]]), ProgramError);
});
