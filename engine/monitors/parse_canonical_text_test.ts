import assert from "node:assert/strict";
import { canonicalText } from "./canonical_text.ts";
import { parseCanonicalText } from "./parse_canonical_text.ts";

Deno.test("a canonical text gives its value back", () => {
  const values = [
    [null, undefined, true, -1.5e-9, 1e21, NaN, -Infinity, -12n, 'a "b",:}'],
    { "(tuple)": [], a: new Map([[{ b: 1 }, new Set(["c"])]]) },
  ];
  for (const value of values) assert.deepEqual(parseCanonicalText(canonicalText(value)), { value });
});

Deno.test("any other text has no value", () => {
  for (const text of ["", "order 1", "[1", "[1]]", '{"a": 1}', "nullable", '"a']) {
    assert.equal(parseCanonicalText(text), undefined, text);
  }
});
