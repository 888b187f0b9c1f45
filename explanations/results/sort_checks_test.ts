import assert from "node:assert/strict";
import { runSuite } from "@/engine/run_suite.ts";
import type { CheckResult, Counterexample, TraceEvent } from "@/engine/types.ts";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import type { Event } from "@/exercises/judge-payments/api.ts";
import { suite } from "@/exercises/judge-payments/examples.ts";
import { createTestCounterexample, createTestEvent } from "../story/create_test_events.ts";
import { describeFailure } from "./describe_failure.ts";
import { sortChecks } from "./sort_checks.ts";

/** Runs the public checks of a monitor, and returns the messages of those that fail. */
function judge(observe: (event: Event, charged: Set<string>) => string | undefined) {
  const guest = trustedGuest(() => ({
    Monitor: class {
      readonly charged = new Set<string>();
      observe(event: Event): string | undefined {
        return observe(event, this.charged);
      }
    },
  }));
  return sortChecks(runSuite(suite, guest, { seed: 1 }).checks)
    .filter(({ verdict }) => verdict === "failed")
    .map(describeFailure);
}

function fail(
  name: string,
  steps: readonly Partial<TraceEvent>[],
  rest: Partial<Counterexample> = {},
): CheckResult {
  const events = steps.map((event, index) => createTestEvent(index + 1, event));
  const run = createTestCounterexample(events, rest);
  const trace = { ...run.trace, nodes: ["n1", "n2", "n3"], provided: { n3: {} } };
  const counterexample = { ...run, trace };
  return { name, promise: "", verdict: "failed", message: "", coverage: "", counterexample };
}

Deno.test("a likely cause comes before its symptoms, and equals keep the suite's order", () => {
  const cluster = [{ node: "n1" }, { node: "n2" }];
  const stall = { lastStep: 2, endMs: 9, repeats: [], nodes: [] };

  const sorted = sortChecks([
    { ...fail("too large to show", []), counterexample: null },
    fail("no leader", cluster, { stall }),
    fail("two leaders", cluster),
    fail("forgets in a crash", [{ kind: "crash" }]),
    fail("gives no vote", [{ node: "n3" }, { node: "n1" }], { stall }),
    fail("throws", cluster, { exception: { node: "n1", text: "TypeError" } }),
  ]);

  assert.deepEqual(sorted.map(({ name }) => name), [
    "throws",
    "gives no vote",
    "two leaders",
    "forgets in a crash",
    "no leader",
    "too large to show",
  ]);
});

Deno.test("without peers from the test, a run on one replica keeps its place", () => {
  const checks = [["n1", "n2"], ["n1"]].map((nodes) => {
    const events = nodes.map((node, index) => createTestEvent(index + 1, { node }));
    return { ...fail(nodes.join(), []), counterexample: createTestCounterexample(events) };
  });

  assert.deepEqual(sortChecks(checks).map(({ name }) => name), ["n1,n2", "n1"]);
});

Deno.test("failed checks say how many others probably fail for the same reason", () => {
  const messages = judge(({ kind }) => kind === "request" ? "Charged again!" : undefined);

  const isFalseAlarm = (message: string) => message.startsWith("False alarm: ");
  assert.deepEqual(messages.map(isFalseAlarm), [true, true, true, false]);
  for (const message of messages.filter(isFalseAlarm)) {
    assert.match(message, /promise\. The same mistake probably fails 2 other checks\.$/);
  }
  assert.doesNotMatch(messages[3], /same mistake/);
});

Deno.test("a failed check says nothing about others if there is no other", () => {
  const messages = judge(({ kind, shop, number }, charged) => {
    if (kind === "charge") charged.add(shop + number);
    return kind === "confirm" && !charged.has(shop + number) ? "Not charged!" : undefined;
  });

  assert.equal(messages.length, 1);
  assert.match(messages[0], /^Missed: n1 charged order 1 of n2 twice/);
  assert.doesNotMatch(messages[0], /same mistake/);
});

Deno.test("only a check that exceeded a limit says that the cause may be elsewhere", () => {
  const check = { name: "a", promise: "A.", message: "No.", counterexample: null, coverage: "" };

  const [failed, ranOut] = sortChecks([
    { ...check, verdict: "ran out" },
    { ...check, verdict: "failed" },
  ]);

  assert.equal(failed.message, "No.");
  assert.match(ranOut.message, /^No\. The limit applies to your whole program/);
});
