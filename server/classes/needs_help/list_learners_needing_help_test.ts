import assert from "node:assert/strict";
import { sql } from "kysely";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import * as needsHelpMigration from "@/server/db/migrations/0036_needs_help.ts";
import type { Database } from "@/server/db/schema.ts";
import type { VerdictKind } from "@/lib/verdict_change.ts";
import { enqueueSubmission, storeVerdict } from "@/server/submissions/queue/queue.ts";
import { createCohort, findCohort } from "../cohorts.ts";
import { refreshStandings } from "../grades/standings.ts";
import { joinCohort } from "../roster/members.ts";
import { findHelpGroups } from "./find_help_needs.ts";
import { listLearnersNeedingHelp, rankHelpNeeds } from "./list_learners_needing_help.ts";

const NOW_MS = Date.parse("2026-11-30T12:00:00Z");
const EXERCISES = [{ slug: "gcounter", title: "Counter" }, { slug: "lamport", title: "Clock" }];

function daysAgo(days: number): string {
  return new Date(NOW_MS - days * 24 * 60 * 60_000).toISOString();
}

/** The names of the passed checks, one letter each, or a verdict without any. */
type Result = string | { readonly verdict?: VerdictKind; readonly score?: number };

interface TestClass {
  readonly db: Database;
  readonly id: string;
  /** Adds a member, and submits programs with these results. */
  submit(name: string, results: Result[], at?: { days?: number; slug?: string }): Promise<void>;
  list(): Promise<string[]>;
}

function inClass(body: (testClass: TestClass) => Promise<void>): Promise<void> {
  return withDatabase(async (db) => {
    const settings = {
      ...{ name: "A", timeZone: "UTC", lateRule: "percent", latePercent: 10 } as const,
      ...{ hiddenNames: "all", solutionsOpen: "passed" } as const,
    };
    const slugs = EXERCISES.map(({ slug }) => slug);
    const id = await createCohort(db, settings, { actorId: "t", slugs });
    const { join_code } = (await findCohort(db, id))!;
    let count = 1000;
    const submit: TestClass["submit"] = async (name, results, at = {}) => {
      const { days = 0, slug = "gcounter" } = at;
      const createdAt = daysAgo(days);
      await insertLearnerIfMissing(db, { id: name, name, createdAt });
      await joinCohort(db, join_code, name);
      for (const result of results) {
        const submission = { id: `s${count++}`, learnerId: name, learnerName: name };
        await enqueueSubmission(db, { ...submission, slug, source: "", createdAt });
        await grade(db, submission.id, result);
      }
      await refreshStandings(db, { learnerId: name });
    };
    const list = async () => {
      const query = { exercises: EXERCISES, limit: 20, nowMs: NOW_MS };
      const { learners } = await listLearnersNeedingHelp(db, id, query);
      return learners.map(({ name, reason }) => `${name}: ${reason}`);
    };
    await body({ db, id, submit, list });
  });
}

async function grade(db: Database, id: string, result: Result): Promise<void> {
  const { verdict = "failed", score = 0 } = typeof result === "string" ? {} : result;
  const checks = [..."abcde"].map((name) => ({
    name,
    verdict: typeof result === "string" && result.includes(name) ? "passed" : "not run",
  }));
  await db.updateTable("submissions").set({ state: "running", lease_owner: "w" })
    .where("id", "=", id).execute();
  const json = JSON.stringify({ verdict, checks });
  await storeVerdict(db, id, "w", { verdict, score, json, createdAt: daysAgo(0) });
}

async function submitWithAndWithoutProgress({ submit }: TestClass): Promise<void> {
  const [ranOut, broken, fault] = (["ran out", "not gradable", "our fault"] as const)
    .map((verdict) => ({ verdict }));
  await submit("turns", ["a", "b", "a", "b", "a", "b"]);
  await submit("broken", [broken, ranOut, broken, "", ranOut]);
  await submit("same", ["a", "a", "a"]);
  await submit("steps", ["", "a", "ab", "abc", "abcd"]);
  await submit("stages", ["bcde", "a", "ab", "abc", "abcd"]);
  await submit("better", [{ score: 20 }, { score: 20 }, { score: 20 }, { score: 40 }]);
  await submit("unlucky", ["a", fault, fault, "a"]);
  await submit("done", ["a", "a", "a", { verdict: "passed", score: 100 }, "a", "a", "a"]);
}

const WITHOUT_PROGRESS = [
  "broken: 5 attempts without progress",
  "turns: 4 attempts without progress",
  "same: 3 attempts without progress",
];

Deno.test("learners need help after three attempts without a better score or a new check", () =>
  inClass(async (testClass) => {
    await submitWithAndWithoutProgress(testClass);

    assert.deepEqual(await testClass.list(), WITHOUT_PROGRESS);
  }));

Deno.test("an upgrade finds the attempts without progress in an existing database", () =>
  inClass(async (testClass) => {
    const { db, list } = testClass;
    await submitWithAndWithoutProgress(testClass);
    await sql`drop index standings_unfinished`.execute(db);
    await sql`drop index roster_by_member`.execute(db);
    await sql`alter table standings drop column stalled_attempts`.execute(db);
    await sql`alter table submissions drop column passed_checks`.execute(db);

    await needsHelpMigration.up(db as never);

    assert.deepEqual(await list(), WITHOUT_PROGRESS);
  }));

Deno.test("learners who have stopped need help, unless a grade or the grader is the reason", () =>
  inClass(async ({ db, id, submit, list }) => {
    await submit("long ago", ["a", "a", "a"], { days: 49 });
    await submit("last week", ["a"], { days: 7 });
    await submit("pausing", ["a"], { days: 6 });
    await submit("unjudged", [{ verdict: "our fault" }], { days: 20 });
    await submit("by hand", ["a"], { days: 20 });
    await db.insertInto("overrides").values({
      ...{ id: "o", cohort_id: id, learner_id: "by hand", slug: "gcounter", score: 50 },
      ...{ state: "failed", reason: "", author_id: "t", created_at: daysAgo(1) },
    }).execute();
    await refreshStandings(db, { cohortId: id });

    assert.deepEqual(await list(), [
      "last week: stopped 7 days ago",
      "long ago: stopped 49 days ago",
    ]);
  }));

Deno.test("the need for help follows opening times, due times and extensions", () =>
  inClass(async ({ db, id, submit, list }) => {
    const setTimes = (opens_at: string | null, due_at: string) =>
      db.updateTable("cohort_exercises").set({ opens_at, due_at }).where("slug", "=", "gcounter")
        .execute();
    await submit("early", ["a"], { days: 12 });
    await submit("absent", []);
    await submit("extended", []);
    await db.insertInto("extensions").values({
      ...{ id: "e", cohort_id: id, learner_id: "extended", slug: "", days: 5 },
      ...{ reason: "", author_id: "t", created_at: daysAgo(1) },
    }).execute();

    await setTimes(null, daysAgo(-8));
    assert.deepEqual(await list(), []);
    await setTimes(daysAgo(-1), daysAgo(-2));
    assert.deepEqual(await list(), []);
    await setTimes(null, daysAgo(-2));
    assert.deepEqual(await list(), ["early: stopped 12 days ago"]);
    await setTimes(null, daysAgo(6));
    await submit("trying", ["a", "a", "a"]);
    await submit("catching up", ["a"]);
    assert.deepEqual(await list(), ["trying: 3 attempts without progress"]);
    const { behind } = await findHelpGroups(db, id, { nowMs: NOW_MS });
    const ranked = rankHelpNeeds(behind, new Map([["absent", "A"], ["early", "B"]]));
    assert.deepEqual(ranked.map(({ id }) => id), ["extended", "absent", "early"]);
  }));

Deno.test("a class's list has each learner once, by the roster's name, with a limit and a total", () =>
  inClass(async ({ db, id, submit }) => {
    await submit("zed99", ["a"], { days: 9 });
    await submit("zed99", ["a", "a", "a"], { slug: "lamport" });
    await submit("Ada", ["a"], { days: 8 });
    await db.insertInto("roster")
      .values({ id: "r", cohort_id: id, name: "Zoe Adams", learner_id: "zed99", added_at: "" })
      .execute();
    const list = (exercises: typeof EXERCISES) =>
      listLearnersNeedingHelp(db, id, { exercises, limit: 1, nowMs: NOW_MS });

    assert.deepEqual(await list(EXERCISES), {
      learners: [{
        ...{ id: "zed99", name: "Zoe Adams", slug: "lamport", title: "Clock" },
        ...{ reason: "3 attempts without progress", otherExercises: 1 },
      }],
      total: 2,
      behind: 0,
    });
    assert.equal((await list([EXERCISES[0]])).learners[0].name, "Ada");
    assert.equal((await list([EXERCISES[1]])).total, 1);
  }));
