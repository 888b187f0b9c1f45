import assert from "node:assert/strict";
import type { Database, SolutionAccessRule } from "@/server/db/schema.ts";
import { enqueueSubmission, leaseSubmission, storeVerdict } from "../queue/queue.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import type { VerdictKind } from "@/lib/verdict_change.ts";
import {
  readSolutionAccess,
  readSolutionAccessBySlug,
  staysClosedAfterPass,
} from "./solution_access.ts";

const SLUG = "vector-clock";
const DUE = "2026-11-30T12:00:00.000Z";
/** Time just after the due minute. Submissions are in time until its end. */
const AFTER_DUE_MS = Date.parse("2026-11-30T12:01:00.000Z");
const BEFORE_DUE_MS = AFTER_DUE_MS - 1;

let submissions = 0;

async function submit(db: Database, verdict: VerdictKind, slug = SLUG, learnerId = "ada") {
  const id = `s${++submissions}`;
  const createdAt = "2026-11-25T00:00:00.000Z";
  await enqueueSubmission(db, {
    id,
    learnerId,
    learnerName: learnerId,
    slug,
    source: "",
    createdAt,
  });
  await leaseSubmission(db, { workerId: "worker", nowMs: 0, untilMs: 1 });
  await storeVerdict(db, id, "worker", { verdict, score: 0, json: "{}", createdAt });
}

async function join(db: Database, solutionsOpen: SolutionAccessRule, dueAt: string | null) {
  await joinClass(db, "ada", { slug: SLUG, solutionsOpen, dueAt });
}

async function isOpen(db: Database, nowMs: number, learnerId = "ada"): Promise<boolean> {
  return (await readSolutionAccess(db, { learnerId, slug: SLUG }, nowMs)).isOpen;
}

Deno.test("readSolutionAccess() returns true after a pass, unless a cohort forbids it", () =>
  withDatabase(async (db) => {
    await submit(db, "failed");
    await submit(db, "passed", "gcounter");
    assert.equal(await isOpen(db, BEFORE_DUE_MS), false);

    await submit(db, "passed");
    await submit(db, "failed");
    assert.equal(await isOpen(db, BEFORE_DUE_MS), true);
    assert.equal(await isOpen(db, BEFORE_DUE_MS, "bob"), false);
  }));

/**
 * Rules with their due times. For each, the expected answers before and after the due time, first
 * without and then with a pass.
 */
const RULES: readonly [SolutionAccessRule, string | null, readonly number[]][] = [
  ["passed", DUE, [0, 0, 1, 1]],
  ["due", DUE, [0, 1, 0, 1]],
  ["due", null, [0, 0, 0, 0]],
  ["passed and due", DUE, [0, 0, 0, 1]],
  ["never", DUE, [0, 0, 0, 0]],
];

for (const [rule, due, expected] of RULES) {
  Deno.test(`readSolutionAccess() follows a cohort's rule "${rule}" ${due ? "with" : "without"} a due time`, () =>
    withDatabase(async (db) => {
      await join(db, rule, due);
      const answers = [await isOpen(db, BEFORE_DUE_MS), await isOpen(db, AFTER_DUE_MS)];
      await submit(db, "passed");
      answers.push(await isOpen(db, BEFORE_DUE_MS), await isOpen(db, AFTER_DUE_MS));

      assert.deepEqual(answers.map(Number), expected);
      assert.equal(await staysClosedAfterPass(db, "ada", SLUG), !await isOpen(db, Date.now()));
    }));
}

Deno.test("readSolutionAccess() applies the strictest rule of two cohorts, and explains the refusal", () =>
  withDatabase(async (db) => {
    await join(db, "passed", DUE);
    await join(db, "due", DUE);
    await submit(db, "passed");

    const access = await readSolutionAccess(db, { learnerId: "ada", slug: SLUG }, BEFORE_DUE_MS);

    assert.match(access.isOpen ? "" : access.reason, /until the exercise's due time/);
    assert.equal(await isOpen(db, AFTER_DUE_MS), true);
  }));

Deno.test("readSolutionAccess() returns false for all learners if their cohort never shows solutions", () =>
  withDatabase(async (db) => {
    await join(db, "passed and due", DUE);
    await submit(db, "passed", SLUG, "signed out");
    await submit(db, "passed", "gcounter", "signed out");

    assert.equal(await isOpen(db, BEFORE_DUE_MS, "signed out"), false);
    assert.equal(await isOpen(db, AFTER_DUE_MS, "signed out"), true);
    const otherLearner = { learnerId: "signed out", slug: "gcounter" };
    assert.equal((await readSolutionAccess(db, otherLearner, BEFORE_DUE_MS)).isOpen, true);
  }));

Deno.test("readSolutionAccessBySlug() applies to each exercise its own rules", () =>
  withDatabase(async (db) => {
    await join(db, "due", DUE);
    await submit(db, "passed", "gcounter");
    await submit(db, "failed", "orset-cart");
    const slugs = [SLUG, "gcounter", "orset-cart"];
    const openTo = async (learnerId: string, nowMs: number) => {
      const access = await readSolutionAccessBySlug(db, { learnerId, slugs }, nowMs);
      return slugs.filter((slug) => access.get(slug)!.isOpen);
    };

    assert.deepEqual(await openTo("ada", BEFORE_DUE_MS), ["gcounter"]);
    assert.deepEqual(await openTo("ada", AFTER_DUE_MS), [SLUG, "gcounter"]);
    assert.deepEqual(await openTo("bob", AFTER_DUE_MS), []);
    await db.updateTable("cohorts").set({ late_rule: "refuse" }).execute();
    assert.deepEqual(await openTo("bob", AFTER_DUE_MS), [SLUG]);
  }));

Deno.test("“never” outlasts archiving only for a site's own exercise", () =>
  withDatabase(async (db) => {
    const rules = { [SLUG]: "never", "own-closed": "never", "own-due": "due" } as const;
    for (const [slug, solutionsOpen] of Object.entries(rules)) {
      await joinClass(db, "ada", { slug, solutionsOpen, dueAt: null });
      await submit(db, "passed", slug);
    }
    await db.updateTable("cohorts").set({ archived_at: DUE }).execute();

    const access = await readSolutionAccessBySlug(db, {
      learnerId: "ada",
      slugs: Object.keys(rules),
    });

    assert.deepEqual([...access.values()].map(({ isOpen }) => isOpen), [true, false, true]);
  }));

Deno.test("a refusal speaks of the reader's class only to its members, and names all that is missing", () =>
  withDatabase(async (db) => {
    const explain = async (learnerId: string) =>
      (await readSolutionAccess(db, { learnerId, slug: SLUG }, BEFORE_DUE_MS)).reason;
    await join(db, "passed and due", DUE);
    await joinClass(db, "other", { slug: "gcounter", solutionsOpen: "never", dueAt: null });
    await submit(db, "passed", SLUG, "alone");

    assert.match(await explain("ada"), /^In Autumn, .* whole class\. You also need to pass/);
    assert.match(await explain("other"), /^A class on this site .* closed for everybody\.$/);
    assert.match(await explain("alone"), /^A class on this site .* closed for everybody\.$/);
    await db.updateTable("cohort_exercises").set({ due_at: null }).execute();
    assert.match(await explain("ada"), /has none yet/);
    await db.updateTable("cohorts").set({ solutions_open: "never" }).execute();
    assert.equal(await explain("ada"), "The instructors of Autumn do not publish it.");
    assert.match(await explain("alone"), /^A class on this site .* keeps the solution closed/);
  }));
