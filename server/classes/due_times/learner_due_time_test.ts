import assert from "node:assert/strict";
import { type Extension, learnerDueTime } from "./learner_due_time.ts";

const NONE: Extension = { slug: "", days: null, percent: null, due_at: null };
const EXERCISE = {
  slug: "gcounter",
  opens_at: "2026-10-20T22:00:00.000Z",
  due_at: "2026-10-24T21:59:00.000Z",
};

function due(...extensions: Partial<Extension>[]): string | null {
  return learnerDueTime(
    EXERCISE,
    "Europe/Berlin",
    extensions.map((each) => ({ ...NONE, ...each })),
  );
}

Deno.test("learnerDueTime() adds calendar days, also when the clocks change", () => {
  // The clock time stays the same, although summer time ends on 25 October.
  assert.equal(due({ slug: "gcounter", days: 2 }), "2026-10-26T22:59:00.000Z");
});

Deno.test("learnerDueTime() adds a percentage of the time between opening and due time", () => {
  assert.equal(due({ percent: 50 }), "2026-10-26T21:59:00.000Z");
  const withoutOpening = { ...EXERCISE, opens_at: null };
  const dueTime = learnerDueTime(withoutOpening, "Europe/Berlin", [{ ...NONE, percent: 100 }]);
  assert.equal(dueTime, "2026-10-31T21:59:00.000Z");
});

Deno.test("learnerDueTime() is never earlier than the cohort's due time", () => {
  assert.equal(due({ slug: "gcounter", due_at: "2026-10-20T00:00:00.000Z" }), EXERCISE.due_at);
  assert.equal(due({ slug: "raft-election", days: 5 }), EXERCISE.due_at);
  assert.equal(learnerDueTime({ ...EXERCISE, due_at: null }, "UTC", [{ ...NONE, days: 1 }]), null);
});

Deno.test("learnerDueTime() combines extensions for one exercise and for all", () => {
  assert.equal(due({ percent: 50 }, { slug: "gcounter", days: 1 }), "2026-10-27T22:59:00.000Z");
});

Deno.test("extra time that ends in a repeated hour lasts until its second occurrence", () => {
  // In Santiago, 23:59 on 3 April is both 02:59 and 03:59 UTC.
  const exercise = {
    slug: "gcounter",
    opens_at: "2027-04-02T02:59:00.000Z",
    due_at: "2027-04-03T02:59:00.000Z",
  };
  for (const amount of [{ days: 1 }, { percent: 100 }]) {
    const dueAt = learnerDueTime(exercise, "America/Santiago", [{ ...NONE, ...amount }]);
    assert.equal(dueAt, "2027-04-04T03:59:00.000Z");
  }
});
