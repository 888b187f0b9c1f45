import assert from "node:assert/strict";
import type { CheckHints, RunFact } from "@/engine/check_hints.ts";
import { findUnmetFacts } from "./find_unmet_facts.ts";

const checkHints: CheckHints = {
  votes: [{ when: ["crash"], unless: ["sent: Vote"], text: "Save." }],
};
const ELECTION = { slug: "election", checkHints, facts: new Set<RunFact>(["crash"]) };

Deno.test("findUnmetFacts() reports a fact that no wrong program shows", () => {
  const complaints = findUnmetFacts([ELECTION]);

  assert.equal(complaints.length, 1);
  assert.match(complaints[0], /^exercises\/election\/.* of votes depends on "sent: Vote"/);
});

Deno.test("findUnmetFacts() accepts a shared hint if another exercise shows the fact, or did not run", () => {
  for (const facts of [new Set<RunFact>(["sent: Vote"]), undefined]) {
    assert.deepEqual(findUnmetFacts([ELECTION, { slug: "log", checkHints, facts }]), []);
  }
});
