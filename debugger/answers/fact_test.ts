import assert from "node:assert/strict";
import { tidyFacts } from "./fact.ts";

Deno.test("a chain shows a value once, in whatever words, and says a sentence once", () => {
  const [code, shown] = [{}, {}];
  const facts = [
    { code, shown, sentence: ["set it."] },
    { code, shown, sentence: ["computed it."] },
    { code, sentence: ["did not run."] },
    { code, sentence: ["did not run."] },
    { code, sentence: ["ran later."] },
  ];

  assert.deepEqual(tidyFacts(facts, { stepCount: 1 }), [facts[0], facts[2], facts[4]]);
});
