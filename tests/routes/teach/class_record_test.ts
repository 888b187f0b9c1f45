/** A class keeps its record through deletions, archiving, merges and a student's later classes. */
import assert from "node:assert/strict";
import { connectAccounts } from "@/server/accounts/connect/connect_accounts.ts";
import { deleteLearner } from "@/server/accounts/learner_record.ts";
import { dissolveLearner, mergeLearners } from "@/server/accounts/merge_learners.ts";
import { markCheckoff } from "@/server/classes/checkoffs/checkoffs.ts";
import { readCohortNotes } from "@/server/classes/cohort_notes.ts";
import { storeAssistant } from "@/server/classes/cohort_staff.ts";
import { archiveCohort } from "@/server/classes/cohorts.ts";
import { giveExcuses, giveExtension } from "@/server/classes/due_times/extensions.ts";
import { listGrades } from "@/server/classes/grades/grades.ts";
import { readCohortScores } from "@/server/classes/grades/lowered_scores.ts";
import { storeSolutionOpening } from "@/server/classes/grades/solution_openings.ts";
import { readmit, removePerson } from "@/server/classes/roster/removals.ts";
import { importRoster, listRoster } from "@/server/classes/roster/roster.ts";
import { mergePeople, separateAccount } from "@/server/classes/roster/roster_entries.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import { findLearner, insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { takeOffRoster } from "@/server/lti/course_roster.ts";
import { listLearnerStops } from "@/server/path/learner_stops.ts";
import { readStopNotes } from "@/server/path/stop_notes.ts";
import { agreeToLosses } from "@/tests/support/fill_form.ts";
import { type Clock } from "@/tests/support/stop_clock.ts";
import { confirmClaims } from "@/tests/support/storage/confirm_claims.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";
import { removeMember } from "@/tests/support/storage/remove_member.ts";
import {
  ACTOR,
  enroll,
  findEntryId,
  listScores,
  regrade,
  slug,
  submit,
  test,
} from "./record_steps.ts";

async function readNotes(db: Database, learnerId: string): Promise<string> {
  const { notes } = await readCohortNotes(db, learnerId, slug);
  const listed = (await readStopNotes(db, learnerId, true))[`exercise/${slug}`];
  return [listed, ...notes.flatMap(({ sentences }) => sentences)].join("\n");
}

test(
  "a deletion erases the programs, and leaves scores and marks on every page and in every file",
  async ({ db, id, ask }, clock) => {
    await submit(db, clock, "ada", 100);
    const mark = { cohort_id: id, learner_id: "ada", slug, note: "Unsure", author_id: "owner" };
    await markCheckoff(db, { ...mark, mark: "partly" }, "");
    const [before] = await listGrades(db, id);
    await submit(db, clock, "ada");

    await deleteLearner(db, "ada");

    assert.deepEqual(await db.selectFrom("submissions").selectAll().execute(), []);
    const learnerId = await findEntryId(db, id);
    assert.deepEqual(await listGrades(db, id), [{ ...before, learnerId, rosterName: "ada" }]);
    const table = await ask("/exports/grades?format=table&missing=0&checkoffs=on");
    assert.match(table.html, /^ada,,,100,50\r$/m);
    assert.match((await ask("/exports/checkoffs")).html, /,ada,[\w-]+,partly,,/);
    const { rows, exercises } = JSON.parse(
      (await ask("/matrix?sort=points&order=desc&progress=passed")).html,
    );
    assert.equal(exercises[0].passed, 1);
    assert.partialDeepStrictEqual(rows, [
      { name: "ada", totalScore: 100, checkoffs: { [slug]: { text: "checkoff: Partly" } } },
    ]);
  },
);

test("a removal asks before it deletes a kept score", async ({ db, id, ask }, clock) => {
  await submit(db, clock, "ada", 100);
  await deleteLearner(db, "ada");
  const entryId = await findEntryId(db, id);
  const remove = (fields = {}) => ask(`/people/${entryId}`, { action: "remove", ...fields });

  const first = await remove();
  assert.match(first.html, /only copy of 1 submission result\./);
  await giveExcuses(db, id, { personIds: [entryId], slugs: [slug], reason: "Ill" }, ACTOR);
  const second = await remove(agreeToLosses(first.html));
  assert.match(second.html, /only copy of 1 excuse, 1 submission result\./);
  assert.equal((await listGrades(db, id)).length, 1);

  await remove(agreeToLosses(second.html));
  assert.deepEqual(await listGrades(db, id), []);
});

test("a kept score outlasts a new role on a learning platform", async ({ db, id }, clock) => {
  await submit(db, clock, "ada", 100);
  await deleteLearner(db, "ada");
  const email = "ada@uni.example";
  await db.updateTable("roster").set({ email }).where("name", "=", "ada").execute();

  await takeOffRoster(db, id, [{ subject: "7", role: "assistant", email }], "owner");

  assert.equal(await listScores(db, id), "ada 100");
});

test("a kept score keeps its extension, and follows a later one", async ({ db, id }, clock) => {
  const extension = { slug, days: 1, percent: null, due_at: null, reason: "Ill" };
  await giveExtension(db, id, { ...extension, learnerIds: ["ada"] }, ACTOR);
  clock.nowMs = Date.parse("2020-01-23T10:00Z");
  await submit(db, clock, "ada", 100);

  await deleteLearner(db, "ada");

  assert.equal(await listScores(db, id), "ada 80");
  assert.partialDeepStrictEqual(
    [...(await readCohortScores(db, id)).values()],
    [{ scores: `${slug}=80` }],
  );
  await giveExtension(db, id, { ...extension, learnerIds: [await findEntryId(db, id)] }, ACTOR);
  assert.equal(await listScores(db, id), "ada 90");
});

test(
  "the account that gets the entry gets its score and its penalty, until they are separated",
  async ({ db, id }, clock) => {
    await submit(db, clock, "ada", 40);
    await storeSolutionOpening(db, "ada", slug);
    await deleteLearner(db, "ada");
    clock.nowMs += 1_000;
    await enroll(db, id, "back");
    await submit(db, clock, "back", 100);
    const entryId = await findEntryId(db, id);

    const rows = [{ entryId, learnerId: null }, { entryId: null, learnerId: "back" }] as const;
    await mergePeople(db, id, rows, ACTOR);

    assert.equal(await listScores(db, id), "back 40");
    assert.match(await readNotes(db, "back"), /counts 40 of 100.*You opened the solution/s);
    await separateAccount(db, id, entryId, ACTOR);
    assert.equal(await listScores(db, id), "back 100,ada 40");
  },
);

test(
  "a new entry does not take an address that the roster has for somebody else",
  async ({ db, id }, clock) => {
    await db.updateTable("memberships").set({ email: "pia@uni.example" }).execute();
    await submit(db, clock, "ada", 20);
    await deleteLearner(db, "ada");
    const emails = (await listRoster(db, id)).map(({ email }) => email);
    assert.deepEqual(emails.sort(), [null, "pia@uni.example"]);
  },
);

test(
  "exports wait for staff if a student deletes an account that they have not confirmed",
  async ({ db, id, ask }, clock) => {
    await enroll(db, id, "Pia Müller");
    await submit(db, clock, "Pia Müller", 100);
    await deleteLearner(db, "Pia Müller");

    const refusal = await ask("/exports/grades?format=table");
    assert.equal(refusal.status, 409);
    assert.match(refusal.html, /The account of Pia Müller was deleted before you confirmed it/);
    const [listed, kept] = (await listRoster(db, id)).filter(({ name }) => name.includes("Pia"))
      .toSorted((one, other) => one.is_unconfirmed! - other.is_unconfirmed!);
    const path = `/people/${kept.id}`;
    await ask(path, { action: "change" });
    assert.equal((await ask("/exports/grades?format=table")).status, 200);

    await ask(`/people/${listed.id}`, { action: "merge", other: kept.id });
    assert.match((await ask("/exports/grades?format=table")).html, /pia@uni\.example,,100\r$/m);
  },
);

test("a repeater's list does not show last term's pass as done", async ({ db, site }, clock) => {
  const isDone = async () => {
    const state = {
      learner: await findLearner(db, "ada"),
      services: { db, grading: site.grading },
    };
    const stops = await listLearnerStops(state as never);
    return stops.find(({ id }) => id === `exercise/${slug}`)!.isDone;
  };
  await submit(db, clock, "ada", 100);
  assert.equal(await isDone(), true);
  await joinClass(db, "ada", { slug, solutionsOpen: "never", dueAt: null });
  assert.equal(await isDone(), false);
});

test("archiving waits for the grader", async ({ db, ask }, clock) => {
  await submit(db, clock, "ada");
  const { status, html } = await ask("/settings", { deed: "archive" });
  assert.equal(status, 409);
  assert.match(html, /not final: 1 submission has not been graded yet/);
  assert.match((await ask("/settings")).html, /value="archive"/);
});

test(
  "an archived class takes only its own regrades, until it is restored",
  async ({ db, id, ask }, clock) => {
    const other = await joinClass(db, "ada", { slug, solutionsOpen: "never", dueAt: null });
    await submit(db, clock, "ada", 100);
    await ask("/settings", { deed: "archive" });

    await regrade(db, other, { score: 30 });
    await regrade(db, null, { score: 20 });
    assert.equal(await listScores(db, id), "ada 100");
    assert.match(await readNotes(db, "ada"), /counts 100 of 100.*final grade is 100 of 100/s);
    await regrade(db, id, { score: 70 });
    await regrade(db, null, { score: 10 });
    assert.equal(await listScores(db, id), "ada 70");

    assert.match(
      (await ask("/settings")).html,
      /Restoring can change the grades of <bdi[^>]*>ada</,
    );
    await ask("/settings", { deed: "unarchive" });
    assert.equal(await listScores(db, id), "ada 10");
  },
);

test("restoring a class changes no final grade of another one", async ({ db, id }, clock) => {
  const other = await joinClass(db, "ada", { slug, solutionsOpen: "never", dueAt: null });
  await submit(db, clock, "ada", 100);
  for (const each of [id, other]) await archiveCohort(db, each, { isArchived: true, ...ACTOR });
  await regrade(db, null, { score: 20 });
  const readKept = () =>
    db.selectFrom("kept_attempts").where("cohort_id", "=", other).select("score").execute();

  await archiveCohort(db, id, { isArchived: false, ...ACTOR });

  assert.deepEqual([await listScores(db, id), await listScores(db, other)], ["ada 20", "ada 100"]);
  assert.partialDeepStrictEqual(await readKept(), [{ score: 100 }]);
});

test("a readmission does not undo a removal from another class", async ({ db, id }) => {
  const other = await joinClass(db, "ada", { slug, solutionsOpen: "never", dueAt: null });
  for (const cohortId of [id, other]) {
    await removeMember(db, { cohortId, learnerId: "ada" }, "owner");
  }

  await readmit(db, { cohortId: id, learnerId: "ada" }, "owner");

  const removals = await db.selectFrom("removals").select("cohort_id").execute();
  assert.deepEqual(removals.map(({ cohort_id }) => cohort_id), [other]);
});

test(
  "a guest's earlier work and opened solution stay out of an archived class",
  async ({ db, id }, clock) => {
    await submit(db, clock, "guest", 100);
    await storeSolutionOpening(db, "guest", slug);
    await submit(db, clock, "ada", 60);
    await archiveCohort(db, id, { isArchived: true, ...ACTOR });

    await mergeLearners(db, "guest", "ada");

    assert.equal(await listScores(db, id), "ada 60");
    await archiveCohort(db, id, { isArchived: false, ...ACTOR });
    assert.equal(await listScores(db, id), "ada 100");
  },
);

test(
  "an archived class keeps both rows of a student who connects two accounts",
  async ({ db, id }, clock) => {
    await submit(db, clock, "ada", 60);
    await enroll(db, id, "second");
    await submit(db, clock, "second", 100);
    await confirmClaims(db, id);
    await archiveCohort(db, id, { isArchived: true, ...ACTOR });

    await connectAccounts(db, { platformAccountId: "ada", passwordAccountId: "second" });

    assert.equal(await listScores(db, id), "ada 60,second 100");
    assert.equal(
      await db.selectFrom("learners").where("id", "=", "second").select("id").executeTakeFirst(),
      undefined,
    );
  },
);

test("an archived class gains no student when an assistant loses the role", async ({ db, id }) => {
  await storeAssistant(db, id, "ada");
  await archiveCohort(db, id, { isArchived: true, ...ACTOR });
  await db.deleteFrom("cohort_assistants").execute();
  assert.equal(await listScores(db, id), "");
});

test(
  "students of an archived class see its late deductions and excuses",
  async ({ db, id }, clock) => {
    clock.nowMs = Date.parse("2020-01-22T10:00Z");
    await enroll(db, id, "bo");
    await confirmClaims(db, id);
    await submit(db, clock, "ada", 100);
    await submit(db, clock, "bo", 77);
    const excuse = {
      slug,
      days: null,
      percent: null,
      due_at: null,
      is_excuse: 1 as const,
      reason: "Ill",
    };
    await giveExtension(db, id, { ...excuse, learnerIds: ["bo"] }, ACTOR);

    await archiveCohort(db, id, { isArchived: true, ...ACTOR });

    assert.match(
      await readNotes(db, "ada"),
      /counts 80 of 100.*final grade is 80 of 100 \(late\)/s,
    );
    assert.match(await readNotes(db, "bo"), /Excused in .*You were excused/s);
    assert.doesNotMatch(await readNotes(db, "bo"), /77/);
  },
);

for (const end of ["is archived", "is just over", "has removed her"] as const) {
  test(
    `work does not count in a later class if the earlier one ${end}`,
    async ({ db, id }, clock) => {
      await submit(db, clock, "ada", 100);
      if (end === "is archived") await archiveCohort(db, id, { isArchived: true, ...ACTOR });
      if (end === "has removed her") {
        await removeMember(db, { cohortId: id, learnerId: "ada" }, "owner");
      }

      const later = await joinClass(db, "ada", { slug, solutionsOpen: "never", dueAt: null });

      assert.equal(await listScores(db, later), "ada 0");
      assert.match(await readNotes(db, "ada"), /counted in an earlier class\.\nYou can submit/);
      await submit(db, clock, "ada", 90);
      assert.equal(await listScores(db, later), "ada 90");
      await enroll(db, id, "ada");
      assert.equal(await listScores(db, id), "ada 100");
    },
  );
}

test(
  "new work counts in two classes at once, and again after a readmission",
  async ({ db, id }, clock) => {
    const other = await joinClass(db, "ada", { slug, solutionsOpen: "never", dueAt: null });
    await submit(db, clock, "ada", 90);
    await removeMember(db, { cohortId: other, learnerId: "ada" }, "owner");
    await enroll(db, other, "ada");
    assert.deepEqual([await listScores(db, id), await listScores(db, other)], ["ada 90", "ada 90"]);
  },
);

test(
  "connecting accounts brings no work of an earlier class into a later one",
  async ({ db, id }, clock) => {
    await submit(db, clock, "ada", 100);
    const later = await joinClass(db, "platform", { slug, solutionsOpen: "never", dueAt: null });
    await connectAccounts(db, { platformAccountId: "platform", passwordAccountId: "ada" });
    assert.match(await listScores(db, later), / 0$/);
    assert.match(await listScores(db, id), / 100$/);
  },
);

test("missing work is 0 from the archiving on, even before its due time", async (cohort) => {
  await archiveCohort(cohort.db, cohort.id, { isArchived: true, ...ACTOR });

  const { html } = await cohort.ask("/exports/grades?format=table&missing=0&exercise=due");
  assert.match(html, /^ada,,,0\r$/m);
});

test("no act of a student computes a final grade again", async ({ db, id }, clock) => {
  await submit(db, clock, "ada", 30);
  // An earlier release has rounded differently.
  await db.updateTable("standings").set({ score: 29 }).execute();
  await archiveCohort(db, id, { isArchived: true, ...ACTOR });

  await submit(db, clock, "ada", 0);
  await submit(db, clock, "guest", 100);
  await mergeLearners(db, "guest", "ada");
  assert.equal(await listScores(db, id), "ada 29");

  await insertLearnerIfMissing(db, { id: "other", name: "other", createdAt: "" });
  await inTransaction(db, (each) => dissolveLearner(each, "ada", "other"));
  assert.equal(await listScores(db, id), "other 29");
});

/** Deletes the roster. Ada, who gets 100, and a second member, who gets 20, have typed addresses. */
async function typeAddresses(db: Database, id: string, clock: Clock, second: string) {
  await db.deleteFrom("roster").execute();
  await enroll(db, id, "second");
  for (
    const [name, email, score] of [["ada", "ada@uni.example", 100], ["second", second, 20]] as const
  ) {
    await db.updateTable("memberships").set({ email, claim_rejected_at: null })
      .where("learner_id", "=", name).execute();
    await submit(db, clock, name, score);
  }
}

test(
  "a new entry does not take an address that a classmate has typed",
  async ({ db, id, ask }, clock) => {
    await typeAddresses(db, id, clock, "ada@uni.example");
    await deleteLearner(db, "second");
    assert.equal((await ask("/exports/grades?format=table")).status, 409);
    await db.updateTable("roster").set({ is_unconfirmed: 0 }).execute();
    const { html } = await ask("/exports/grades?format=table");
    assert.match(html, /^ada,ada@uni\.example,,100\r\nsecond,,,20\r$/m);
  },
);

test(
  "the row of a connected account awaits nobody, and restoring merges it",
  async ({ db, id, ask }, clock) => {
    await typeAddresses(db, id, clock, "second@uni.example");
    await archiveCohort(db, id, { isArchived: true, ...ACTOR });

    await connectAccounts(db, { platformAccountId: "ada", passwordAccountId: "second" });

    const readTable = async () => (await ask("/exports/grades?format=table")).html;
    assert.match(
      await readTable(),
      /^ada,ada@uni\.example,,100\r\nsecond,second@uni\.example,,20\r$/m,
    );
    await archiveCohort(db, id, { isArchived: false, ...ACTOR });
    assert.match(await readTable(), /^ada,ada@uni\.example,,100\r\n$/m);
    assert.equal(await listScores(db, id), "ada 100");
    assert.deepEqual(await listRoster(db, id), []);
  },
);

test("gradebook files leave out a student whose scores an earlier release erased", async ({ db, id, ask }) => {
  await db.updateTable("cohort_exercises").set({ due_at: "2020-01-05T12:00:00.000Z" }).execute();
  await db.updateTable("roster").set({ account_deleted_at: "2020-01-08T00:00:00.000Z" }).execute();
  await importRoster(db, id, [{ name: "ada", email: "ada@uni.example" }], "owner");
  await confirmClaims(db, id);
  await deleteLearner(db, "ada");

  for (const format of ["canvas", "moodle", "table"]) {
    const { html } = await ask(`/exports/grades?format=${format}&missing=0&exercise=due`);
    assert.match(html, /^ada,.*,0\r$/m);
    assert.doesNotMatch(html, /Pia/);
  }
  assert.match((await ask("/exports")).html, /The scores of <bdi[^>]*>Müller, Pia<.* were erased/);
});

test("readmitting lifts the penalty of a deleted account", async ({ db, id }, clock) => {
  await submit(db, clock, "ada", 40);
  await storeSolutionOpening(db, "ada", slug);
  await deleteLearner(db, "ada");
  await enroll(db, id, "back");
  const entryId = await findEntryId(db, id);
  await mergePeople(
    db,
    id,
    [{ entryId, learnerId: null }, { entryId: null, learnerId: "back" }],
    ACTOR,
  );
  await submit(db, clock, "back", 100);

  await removePerson(db, id, { entryId, learnerId: "back" }, "owner");
  await readmit(db, { cohortId: id, learnerId: "back" }, "owner");

  assert.equal(await listScores(db, id), "back 40");
  assert.doesNotMatch(await readNotes(db, "back"), /You opened the solution/);
  await submit(db, clock, "back", 90);
  assert.equal(await listScores(db, id), "back 90");
  await deleteLearner(db, "back");
  assert.deepEqual(await db.selectFrom("solution_openings").selectAll().execute(), []);
});

test("archiving waits for open claims", async ({ db, id, ask }) => {
  await enroll(db, id, "Pia Müller");
  const { status, html } = await ask("/settings", { deed: "archive" });
  assert.equal(status, 409);
  assert.match(html, /not final\. 1 student is waiting for confirmation/);
  await confirmClaims(db, id);
  assert.equal((await ask("/settings", { deed: "archive" })).status, 303);
});
