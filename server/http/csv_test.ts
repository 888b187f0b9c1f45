import assert from "node:assert/strict";
import { writeCsvRows } from "./csv.ts";

const writeCell = (text: string) => writeCsvRows([[text]]).slice(0, -2);

Deno.test("CSV escapes formulas, also after any separator of a spreadsheet program", () => {
  assert.equal(writeCell("=1;=1+1;"), "'=1;'=1+1;");
  assert.equal(writeCell("x;\t@SUM(A1);-2"), "x;\t'@SUM(A1);'-2");
  assert.equal(writeCell("x\r\n=1"), `"x\r\n'=1"`);
  assert.equal(writeCell("late: -10 points; see a+b"), "late: -10 points; see a+b");
});

Deno.test("CSV quotes a cell with any kind of line break", () => {
  for (const lineBreak of ["\r\n", ..."\n\r\u2028\u2029"]) {
    assert.equal(writeCell(`one${lineBreak}two`), `"one${lineBreak}two"`);
  }
  for (const control of "\v\f\u0085") assert.equal(writeCell(`one${control}two`), '"one\ntwo"');
});
