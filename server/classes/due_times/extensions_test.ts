import assert from "node:assert/strict";
import { assertSubmissionsOpen, listCohortRules, listSolutionRules } from "../cohort_rules.ts";
import { readSolutionAccess } from "@/server/submissions/solutions/solution_access.ts";
import { type Extension, listExtensions } from "./learner_due_time.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import type { Database } from "@/server/db/schema.ts";
import { listGrades } from "../grades/grades.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import { changeCohort, createCohort, findCohort, setCohortExercise } from "../cohorts.ts";
import { giveExcuses, giveExtension, removeExtension } from "./extensions.ts";
import { listUnreadNotifications } from "@/server/notifications/notifications.ts";
import { LoweredScoresError } from "../grades/lowered_scores.ts";
import { joinCohort } from "../roster/members.ts";
import { importRoster, listRoster } from "../roster/roster.ts";
import { mergePeople } from "../roster/roster_entries.ts";
import { confirmClaims } from "@/tests/support/storage/confirm_claims.ts";

const SLUG = "gcounter";
const SETTINGS = {
  name: "Autumn",
  timeZone: "Europe/Berlin",
  lateRule: "refuse",
  latePercent: 10,
  hiddenNames: "all",
  solutionsOpen: "due",
} as const;
const TWO_DAYS: Extension = { slug: SLUG, days: 2, percent: null, due_at: null };
const BY_EVE = { actorId: "eve" };

const on = (day: number, time = "12:00") => `2026-11-${day}T${time}:00.000Z`;

/**
 * Provides a cohort that refuses late work, with an exercise due on 20 November, and with Ada and
 * Bob.
 */
async function inCohort(body: (db: Database, id: string) => Promise<void>): Promise<void> {
  await withDatabase(async (db) => {
    const id = await createCohort(db, SETTINGS, { actorId: "eve", slugs: [] });
    const exercise = { cohort_id: id, slug: SLUG, opens_at: null, due_at: on(20) };
    await setCohortExercise(db, exercise, "eve");
    for (const learnerId of ["ada", "bob"]) {
      await insertLearnerIfMissing(db, { id: learnerId, name: learnerId, createdAt: on(10) });
      await joinCohort(db, (await findCohort(db, id))!.join_code, learnerId);
    }
    await body(db, id);
  });
}

async function pass(db: Database, learnerId: string, createdAt: string): Promise<void> {
  const id = `${learnerId}-${createdAt}`;
  await enqueueSubmission(db, {
    id,
    learnerId,
    learnerName: "",
    slug: SLUG,
    source: "",
    createdAt,
  });
  await leaseSubmission(db, { workerId: "w", nowMs: 0, untilMs: 1 });
  const verdict = { verdict: "passed", score: 100, json: "{}", createdAt, failures: [] } as const;
  await storeVerdict(db, id, "w", verdict);
}

Deno.test("an extension applies to submitting, scores, exports and solutions of its learner", () =>
  inCohort(async (db, id) => {
    await giveExtension(db, id, { ...TWO_DAYS, learnerIds: ["ada"], reason: "Ill" }, BY_EVE);
    for (const learnerId of ["ada", "bob"]) await pass(db, learnerId, on(21));

    const grades = await listGrades(db, id);
    assert.deepEqual(
      grades.map(({ learnerId, score, isLate, dueAt }) => [learnerId, score, isLate, dueAt]),
      [["ada", 100, false, on(22)], ["bob", 0, true, on(20)]],
    );
    const [rule] = await listCohortRules(db, "ada", SLUG);
    assert.deepEqual([rule.dueAt, rule.extensionReasons], [on(22), ["Ill"]]);
    const nowMs = Date.parse(on(21));
    await assertSubmissionsOpen(db, { learnerId: "ada", slug: SLUG }, nowMs);
    await assert.rejects(assertSubmissionsOpen(db, { learnerId: "bob", slug: SLUG }, nowMs));
    const isOpen = async (learnerId: string) =>
      (await readSolutionAccess(db, { learnerId, slug: SLUG }, nowMs)).isOpen;
    // Otherwise, Ada could sign out to see the solution before she submits.
    assert.deepEqual(
      [await isOpen("ada"), await isOpen("bob"), await isOpen("visitor")],
      [false, true, false],
    );
  }));

Deno.test("extensions add up, and removing one lowers scores only if that is confirmed", () =>
  inCohort(async (db, id) => {
    const learnerIds = ["ada", "bob"];
    await giveExtension(db, id, { ...TWO_DAYS, learnerIds, reason: "Strike" }, BY_EVE);
    await pass(db, "ada", on(23, "11:00"));
    const readGrade = async () => {
      const [{ score, dueAt }] = await listGrades(db, id);
      return [score, dueAt];
    };
    assert.deepEqual(await readGrade(), [0, on(22)]);

    const forAda = { ...TWO_DAYS, learnerIds: ["ada"], reason: "Ill" };
    await giveExtension(db, id, { ...forAda, days: 1 }, BY_EVE);
    await giveExtension(db, id, { ...forAda, days: null, due_at: on(21) }, BY_EVE);
    assert.deepEqual(await readGrade(), [100, on(23)]);

    const [first] = await listExtensions(db, { cohortId: id, learnerId: "ada" });
    const withoutLowering = { ...BY_EVE, mayLowerScores: false };
    await assert.rejects(removeExtension(db, id, first.id, withoutLowering), LoweredScoresError);
    assert.deepEqual(await readGrade(), [100, on(23)]);
    await removeExtension(db, id, first.id, BY_EVE);
    assert.deepEqual(await readGrade(), [0, on(21)]);
  }));

Deno.test("an extension for people who have not joined holds once they do", () =>
  inCohort(async (db, id) => {
    const names = ["Cyd", "Dan Reed"];
    await importRoster(db, id, names.map((name) => ({ name, email: null })), "eve");
    const entryIds = (await listRoster(db, id)).filter(({ name }) => names.includes(name))
      .map((entry) => entry.id);
    const extension = { ...TWO_DAYS, learnerIds: [], entryIds, reason: "Ill" };
    await giveExtension(db, id, extension, BY_EVE);
    assert.equal((await listSolutionRules(db, SLUG))[0].dueAt, on(22));
    const join = async (learnerId: string, name: string) => {
      await insertLearnerIfMissing(db, { id: learnerId, name, createdAt: on(10) });
      await pass(db, learnerId, on(21));
      await joinCohort(db, (await findCohort(db, id))!.join_code, learnerId);
    };
    const scoreOf = async (learnerId: string) =>
      (await listGrades(db, id)).find((grade) => grade.learnerId === learnerId)!.score;

    await join("cyd", "Cyd");
    await join("dan", "Danny");
    await confirmClaims(db, id);
    assert.deepEqual([await scoreOf("cyd"), await scoreOf("dan")], [100, 0]);
    assert.equal((await listCohortRules(db, "cyd", SLUG))[0].dueAt, on(22));

    // Danny's name differs from the roster's, so an instructor merges him with Dan Reed.
    const [entryId] = entryIds.filter((_, index) => names[index] === "Dan Reed");
    const people = [{ entryId, learnerId: null }, { entryId: null, learnerId: "dan" }] as const;
    await mergePeople(db, id, people, { actorId: "eve" });
    assert.equal(await scoreOf("dan"), 100);
  }));

Deno.test("the extensions of an entry add to those that its member already has", () =>
  inCohort(async (db, id) => {
    await giveExtension(db, id, { ...TWO_DAYS, learnerIds: ["ada"], reason: "Ill" }, BY_EVE);
    await importRoster(db, id, [{ name: "A. Lovelace", email: null }], "eve");
    const [entry] = await listRoster(db, id);
    const shorter = { ...TWO_DAYS, days: 1, learnerIds: [], entryIds: [entry.id], reason: "Ill" };
    await giveExtension(db, id, shorter, BY_EVE);

    const people = [{ entryId: entry.id, learnerId: null }, { entryId: null, learnerId: "ada" }];
    await mergePeople(db, id, [people[0], people[1]], { actorId: "eve" });

    const extensions = await listExtensions(db, { cohortId: id });
    assert.deepEqual(extensions.map(({ learner_id, days }) => [learner_id, days]), [
      ["ada", 2],
      ["ada", 1],
    ]);
  }));

Deno.test("an extended due time keeps its clock time in a new time zone", () =>
  inCohort(async (db, id) => {
    const extension = { ...TWO_DAYS, days: null, due_at: on(25), learnerIds: ["ada"] };
    await giveExtension(db, id, { ...extension, reason: "Ill" }, BY_EVE);

    await changeCohort(db, id, { ...SETTINGS, timeZone: "America/New_York" }, BY_EVE);

    assert.equal((await listCohortRules(db, "ada", SLUG))[0].dueAt, on(25, "18:00"));
  }));

Deno.test("members with the same extension each get their own latest notice per exercise", async () => {
  await inCohort(async (db, id) => {
    const other = { cohort_id: id, slug: "paxos", opens_at: null, due_at: on(24) };
    await setCohortExercise(db, other, "eve");
    const extension = { ...TWO_DAYS, learnerIds: ["ada", "bob"], reason: "" };
    await giveExtension(db, id, extension, BY_EVE);
    await giveExtension(db, id, { ...extension, slug: "" }, BY_EVE);
    await giveExcuses(db, id, { personIds: ["bob"], slugs: [SLUG], reason: "" }, BY_EVE);

    const listNotices = async (learnerId: string) =>
      (await listUnreadNotifications(db, learnerId)).map(({ slug, text }) => `${slug}: ${text}`)
        .join("\n");
    assert.match(
      await listNotices("ada"),
      /^paxos: Now due .*\b26\b.*\ngcounter: Now due .*\b24\b.*$/,
    );
    assert.match(
      await listNotices("bob"),
      /^gcounter: You are excused\npaxos: Now due .*\b26\b.*$/,
    );
  });
});
