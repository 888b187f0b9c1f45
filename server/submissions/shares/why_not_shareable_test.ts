import assert from "node:assert/strict";
import { findCohort } from "@/server/classes/cohorts.ts";
import { giveExtension } from "@/server/classes/due_times/extensions.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import type { SolutionAccessRule } from "@/server/db/schema.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { whyNotShareable } from "./why_not_shareable.ts";

const SLUG = "raft-election";
const DUE = "2026-11-30T12:00:00.000Z";
const AFTER_DUE_MS = Date.parse("2026-11-30T12:01:00.000Z");
const BEFORE_DUE_MS = AFTER_DUE_MS - 1;

const LATER = /^In Autumn, you can share your program after the due time/;

/**
 * Rules with their due times, and the expected reason before and after the due time. Undefined:
 * sharing is allowed.
 */
const RULES: readonly [SolutionAccessRule, string | null, (RegExp | undefined)[]][] = [
  ["passed", DUE, [LATER, undefined]],
  ["due", DUE, [LATER, undefined]],
  ["passed", null, [undefined, undefined]],
  ["passed and due", null, [/has none yet/, /has none yet/]],
  ["never", DUE, [/cannot be shared/, /cannot be shared/]],
];

for (const [solutionsOpen, dueAt, expected] of RULES) {
  const name = `"${solutionsOpen}" ${dueAt === null ? "without" : "with"} a due time`;
  Deno.test(`whyNotShareable() follows a class whose solutions open ${name}`, () =>
    withDatabase(async (db) => {
      await joinClass(db, "ada", { slug: SLUG, solutionsOpen, dueAt });

      for (const [place, nowMs] of [BEFORE_DUE_MS, AFTER_DUE_MS].entries()) {
        const reason = await whyNotShareable(db, { learnerId: "ada", slug: SLUG }, nowMs);
        assert.match(reason ?? "allowed", expected[place] ?? /^allowed$/);
      }
    }));
}

Deno.test("whyNotShareable() allows what no class of the learner forbids", () =>
  withDatabase(async (db) => {
    await joinClass(db, "ada", { slug: SLUG, solutionsOpen: "never", dueAt: DUE });

    for (const who of [{ learnerId: "ada", slug: "gcounter" }, { learnerId: "bob", slug: SLUG }]) {
      assert.equal(await whyNotShareable(db, who, BEFORE_DUE_MS), undefined);
    }
  }));

Deno.test("whyNotShareable() waits for those in the class who have more time", () =>
  withDatabase(async (db) => {
    const id = await joinClass(db, "ada", { slug: SLUG, solutionsOpen: "passed", dueAt: DUE });
    await insertLearnerIfMissing(db, { id: "bob", name: "Bob", createdAt: "" });
    await joinCohort(db, (await findCohort(db, id))!.join_code, "bob");
    const twoDays = { slug: SLUG, days: 2, percent: null, due_at: null, reason: "Ill" };
    await giveExtension(db, id, { ...twoDays, learnerIds: ["bob"] }, { actorId: "eve" });

    const ada = { learnerId: "ada", slug: SLUG };
    assert.match((await whyNotShareable(db, ada, AFTER_DUE_MS))!, LATER);
    assert.equal(await whyNotShareable(db, ada, AFTER_DUE_MS + 2 * 86_400_000), undefined);
  }));
