import { equal } from "node:assert/strict";
import { doesRuleAdd } from "./does_rule_add.ts";

const SHOWN = "A write is confirmed only after it has reached more than half of the nodes. " +
  "After 2 seconds, n1 called reply for a write that only n1 could know about.";

Deno.test("a rule adds nothing if it rewords the promise or the finding", () => {
  equal(
    doesRuleAdd("**Confirm** writes only once more than half of the nodes have them.", SHOWN),
    false,
  );
  equal(doesRuleAdd("Call `reply` within 2 seconds.", SHOWN), false);
});

Deno.test("a rule adds something if it has new code, a new number or a new sentence", () => {
  equal(doesRuleAdd("Confirm a write with `acknowledge`.", SHOWN), true);
  equal(doesRuleAdd("Confirm a write after 3 seconds.", SHOWN), true);
  equal(
    doesRuleAdd("Confirm a write after it reaches half of the nodes. Count yourself.", SHOWN),
    true,
  );
});
