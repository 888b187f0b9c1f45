import assert from "node:assert/strict";
import { parseScore } from "./parse_score.ts";

Deno.test("parseScore() reads up to two decimals, after a period or a comma", () => {
  const texts = ["0", "100", "87.5", "87,5", "0.07", "100.00"];

  assert.deepEqual(texts.map(parseScore), [0, 100, 87.5, 87.5, 0.07, 100]);
});

Deno.test("parseScore() refuses other texts instead of rounding them", () => {
  for (const text of ["", "100.01", "-1", "33.333", "1,000", "1e2", "8 7", "0x10", "87.", "NaN"]) {
    assert.equal(parseScore(text), undefined, text);
  }
});
