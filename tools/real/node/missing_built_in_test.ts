import assert from "node:assert/strict";
import { explainMissingBuiltIn } from "./missing_built_in.ts";

Deno.test("only an old Node gets the blame, and only for what it may lack", () => {
  const message = "TypeError: (intermediate value).values(...).map is not a function";

  assert.match(explainMissingBuiltIn(message, "20.20.2"), /with Node 22 or later/);
  assert.equal(explainMissingBuiltIn(message, "22.0.0"), undefined);
  assert.equal(
    explainMissingBuiltIn("TypeError: this.vote is not a function", "20.0.0"),
    undefined,
  );
});
