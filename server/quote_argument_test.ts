import assert from "node:assert/strict";
import { quoteArgument } from "./quote_argument.ts";

Deno.test("quoteArgument() quotes only what a shell would split or expand", () => {
  assert.equal(quoteArgument("../übung/program.ts"), "../übung/program.ts");
  assert.equal(quoteArgument("Ada's work/program.ts"), `"Ada's work/program.ts"`);
  assert.equal(quoteArgument("gcounter\\program.ts"), `"gcounter\\program.ts"`);
  assert.equal(quoteArgument("Ada's $5/a.ts"), `'Ada'\\''s $5/a.ts'`);
});
