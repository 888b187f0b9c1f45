import assert from "node:assert/strict";
import { escapeFormulas } from "./escape_formulas.ts";

Deno.test("escapeFormulas() escapes formulas after any separator of a spreadsheet program", () => {
  assert.equal(escapeFormulas("x;=1+1;"), "x;'=1+1;");
  assert.equal(escapeFormulas("x;\t@SUM(A1);-2"), "x;\t'@SUM(A1);'-2");
  assert.equal(escapeFormulas("x\r\n=1"), "x\r\n'=1");
  assert.equal(escapeFormulas("late, -10 points; see a+b"), "late, -10 points; see a+b");
});
