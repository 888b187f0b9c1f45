import assert from "node:assert/strict";
import { describeFailure } from "@/explanations/results/describe_failure.ts";
import { runSuite } from "@/engine/run_suite.ts";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import { suite } from "@/exercises/judge-payments/examples.ts";

/** Returns what learners read if their monitor throws. */
function explainException(Monitor: new () => object): string {
  const { checks } = runSuite(suite, trustedGuest(() => ({ Monitor })), { seed: 1 });
  return describeFailure(checks.find(({ verdict }) => verdict === "failed")!);
}

Deno.test("an exception in a learner's monitor is not blamed on a node", () => {
  class ThrowingMonitor {
    observe(): void {
      throw new TypeError("no such order");
    }
  }
  class MonitorWithoutStart {
    constructor() {
      throw new TypeError("no such class");
    }
  }

  assert.equal(
    explainException(ThrowingMonitor),
    "Your monitor failed with an exception at step 1: TypeError: no such order.",
  );
  assert.match(
    explainException(MonitorWithoutStart),
    /^Your monitor failed with an exception at step 0/,
  );
});
