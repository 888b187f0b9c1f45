import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { filterPlans } from "@/engine/check_plans.ts";
import { runSuite } from "@/engine/run_suite.ts";
import { suite } from "@/graders/sharded-store/grader.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";

const SOLUTION = await Deno.readTextFile("solutions/sharded-store/solution.ts");
const RESEND = "for (const handover of this.outbox) this.context.send(handover.to, handover);";
const KEEP = "this.outbox.push(handover);";

/** Returns the checks that a program fails if it sends a handover once, and keeps it in this way. */
function listFailedChecks(keep: string): string[] {
  const source = SOLUTION.replace(RESEND, "").replace(KEEP, keep)
    .replace("private config: Config;", "private config: Config; #kept: unknown;");
  const checks = suite.checks.map((check) =>
    filterPlans(check, ({ name }) => name === "one of two handovers is lost")
  ).filter(({ plans }) => plans.length > 0);
  const guest = createGuest(source, suite.exports);
  return runSuite({ ...suite, scoring: undefined, checks }, guest, { seed: 1 }).checks
    .filter(({ verdict }) => verdict === "failed").map(({ name }) => name);
}

Deno.test("a group that deletes the only copy of a shard breaks a main safety rule", () => {
  assert.deepEqual(listFailedChecks(""), ["nothing-lost", "answers"]);
  assert.ok(suite.scoring!.safetyRules.includes("nothing-lost"));
});

for (
  const [place, keep] of Object.entries({
    "its outbox": KEEP,
    "a private field": "this.#kept = [this.#kept, data];",
    "a text": "this.#kept += JSON.stringify([...data.values]);",
    "a closure": "this.#kept = [this.#kept, () => data];",
  })
) {
  Deno.test(`a group that never retries, but has the shard in ${place}, only stalls`, () => {
    assert.deepEqual(listFailedChecks(keep), ["answers"]);
  });
}
