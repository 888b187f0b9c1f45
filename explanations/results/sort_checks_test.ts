import assert from "node:assert/strict";
import { runSuite } from "@/engine/run_suite.ts";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import type { Event } from "@/exercises/judge-payments/api.ts";
import { suite } from "@/exercises/judge-payments/examples.ts";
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
