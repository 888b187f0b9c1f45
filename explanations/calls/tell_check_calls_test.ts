import assert from "node:assert/strict";
import { formatSentence } from "../sentence.ts";
import { tellCheckCalls } from "./tell_check_calls.ts";

Deno.test("a check's state gets a name only if it is long, and is used more than once", () => {
  const tell = (...states) =>
    formatSentence(
      tellCheckCalls(
        states.map((payload, object) => ({ name: "merge", object, arguments: [{ payload }] })),
      ),
    );
  const [short, long] = [{ n1: 1 }, { n1: 1, n2: 2, n3: 3, n4: 4, n5: 5 }];

  assert.match(tell(long, long), /^the check tries `x = \{ ?n1: 1, .*merge\(x\).*merge\(x\)/);
  assert.doesNotMatch(tell(long, short, short), /x = /);
});
