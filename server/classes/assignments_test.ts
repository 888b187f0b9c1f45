import assert from "node:assert/strict";
import { compareAssignments, describeAssignment } from "./assignments.ts";
import type { CohortRule } from "./cohort_rules.ts";

const day = (number: number) => `2027-03-${number}T12:00:00.000Z`;
const RULE = {
  timeZone: "UTC",
  opensAt: null,
  dueAt: null,
  closesAt: null,
  excuse: null,
} as CohortRule;
const PROGRESS = { isPassed: false, mark: undefined, nowMs: Date.parse(day(15)) };

Deno.test("assignments begin with what the learner can and should do next", () => {
  const assignments = [
    describeAssignment({ ...RULE, dueAt: day(16) }, { ...PROGRESS, isPassed: true }),
    describeAssignment({ ...RULE, dueAt: day(10), closesAt: day(10) }, PROGRESS),
    describeAssignment({ ...RULE, opensAt: day(16), dueAt: day(17) }, PROGRESS),
    describeAssignment(RULE, PROGRESS),
    describeAssignment({ ...RULE, dueAt: day(11) }, PROGRESS),
    describeAssignment({ ...RULE, dueAt: day(20) }, PROGRESS),
    describeAssignment({ ...RULE, opensAt: day(10), dueAt: day(18) }, PROGRESS),
    describeAssignment(RULE, { ...PROGRESS, isPassed: true, mark: "come back" }),
  ];

  assert.deepEqual(assignments.toSorted(compareAssignments).map(({ text }) => text), [
    "Come back for another checkoff",
    "Due 18 Mar 2027, 12:00 (UTC)",
    "Due 20 Mar 2027, 12:00 (UTC)",
    "Due 11 Mar 2027, 12:00 (UTC), overdue",
    "",
    "Opens 16 Mar 2027, 12:00 (UTC). Due 17 Mar 2027, 12:00 (UTC)",
    "Due 10 Mar 2027, 12:00 (UTC), closed",
    "",
  ]);
});
