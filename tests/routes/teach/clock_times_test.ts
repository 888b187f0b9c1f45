/** Deno's rules cannot be replaced, so these tests store what a site with other rules would have. */
import assert from "node:assert/strict";
import { writeCohortArchive } from "@/server/archives/write_cohort_archive.ts";
import { changeCohortExercises, findCohort } from "@/server/classes/cohorts.ts";
import { listClockTimes } from "@/server/classes/due_times/clock_times.ts";
import { giveExtension } from "@/server/classes/due_times/extensions.ts";
import { followTimeZoneRules } from "@/server/classes/due_times/follow_time_zone_rules.ts";
import { storeInstructor } from "@/server/classes/cohort_instructors.ts";
import { storeAssistant } from "@/server/classes/cohort_staff.ts";
import { deleteLearnerRows } from "@/server/accounts/learner_record.ts";
import { openArchiveServices } from "@/server/archives/archive_imports.ts";
import type { Database } from "@/server/db/schema.ts";
import { FAKE_EXERCISE, type FakeSite } from "@/tests/server/with_fake_site.ts";
import { stopClock } from "@/tests/support/stop_clock.ts";
import { inClass } from "./in_class.ts";

const { slug } = FAKE_EXERCISE;
const NOW_MS = Date.parse("2027-01-10T12:00Z");
const ACTOR = { actorId: "owner" };

/** Days of the opening time, and of the due times of the class, a section and an extension. */
const DAYS = ["01-15", "01-21", "01-22", "01-23"];
/** 23:59 in Vancouver was to be 07:59 UTC, and is now 06:59. */
const FORMER_TIMES = DAYS.map((day) => `2027-${day}T07:59:00.000Z`);
const CURRENT_TIMES = DAYS.map((day) => `2027-${day}T06:59:00.000Z`);
const QUESTION = /4 opening or due times may be an hour off/;

/** Stores `FORMER_TIMES` as a Deno with the former rules does, with or without their offsets. */
async function storeFormerTimes(db: Database, id: string, release: "1.7" | "2.0"): Promise<void> {
  const [opens_at, due_at, sectionTime, extendedTime] = FORMER_TIMES;
  await db.updateTable("cohorts").set({ time_zone: "Etc/GMT+8" }).execute();
  const set = [{ cohort_id: id, slug, opens_at, due_at }];
  const sectionTimes = [{ section: "Lab", slug, due_at: sectionTime }];
  await changeCohortExercises(db, id, { set, removed: [], sectionTimes }, ACTOR);
  const extension = { slug, days: null, percent: null, due_at: extendedTime, reason: "Ill" };
  await giveExtension(db, id, { ...extension, learnerIds: ["ada"] }, ACTOR);
  await db.updateTable("cohorts").set({ time_zone: "America/Vancouver" }).execute();
  if (release === "1.7") await db.updateTable("cohorts").set({ clock_times: null }).execute();
}

async function readTimes(db: Database, id: string): Promise<(string | null)[]> {
  const read = (table: "cohort_exercises" | "section_due_times" | "extensions") =>
    db.selectFrom(table).where("cohort_id", "=", id).selectAll().executeTakeFirstOrThrow();
  const { opens_at, due_at } = await read("cohort_exercises");
  const others = [await read("section_due_times"), await read("extensions")];
  return [opens_at, due_at, ...others.map((row) => row.due_at)];
}

/** Exports a class and imports it. Returns the id of the copy. */
async function copyClass({ db, dataDir }: FakeSite, id: string): Promise<string> {
  const options = { db, dataDir, deleteLearner: deleteLearnerRows, log: () => {} };
  const { archiveImports } = await openArchiveServices(options);
  const archive = writeCohortArchive(db, (await findCohort(db, id))!);
  const { fileHash, ended } = await archiveImports.start(archive, "owner");
  await ended;
  const status = await archiveImports.status(fileHash, "owner");
  assert(status.state === "done", JSON.stringify(status));
  return status.cohortId;
}

function test(name: string, body: Parameters<typeof inClass>[0]): void {
  Deno.test(name, async () => {
    using _ = stopClock(NOW_MS);
    await inClass(body);
  });
}

test("under new rules, future times keep their clock times, at a start and in an import", async ({ site, db, id, ask, unread }) => {
  await storeFormerTimes(db, id, "2.0");
  const news = await unread("ada");
  assert.deepEqual(await readTimes(db, await copyClass(site, id)), CURRENT_TIMES);

  for (let start = 0; start < 2; start++) {
    await followTimeZoneRules(db);
    assert.deepEqual(await readTimes(db, id), CURRENT_TIMES);
  }
  assert.doesNotMatch((await ask("")).html, /hour off/);
  assert.equal(await unread("ada"), news);
});

test("no time moves that is past, or would be", async ({ db, id }) => {
  await storeFormerTimes(db, id, "2.0");

  using _ = stopClock(Date.parse("2027-01-21T07:30Z"));
  await followTimeZoneRules(db);

  const expected = [...FORMER_TIMES.slice(0, 2), ...CURRENT_TIMES.slice(2)];
  assert.deepEqual(await readTimes(db, id), expected);
});

for (const [typed, expected] of [["former", CURRENT_TIMES], ["current", FORMER_TIMES]] as const) {
  test(`the instructor of a class from 1.7 is asked, and answers "${typed}"`, async ({ db, id, ask, signIn, join, unread }) => {
    await join("eve");
    await storeInstructor(db, id, "eve");
    await storeFormerTimes(db, id, "1.7");
    for (let start = 0; start < 2; start++) await followTimeZoneRules(db);

    assert.deepEqual(await readTimes(db, id), FORMER_TIMES);
    assert.equal((await unread("eve")).match(/may be an hour off/g)?.length, 1);
    for (const path of ["", "/exercises", "/people"]) {
      assert.match((await ask(path)).html, QUESTION);
    }
    assert.match((await ask("")).html, /14 Jan 2027, 23:59: correct.*15 Jan 2027, 00:59: keep/);
    const assist = await signIn("assistant");
    await storeAssistant(db, id, "assistant");
    assert.doesNotMatch((await assist("")).html, QUESTION);
    assert.equal((await assist("/clock-times", { typed })).status, 403);

    assert.equal((await ask("/clock-times", { typed })).status, 303);
    await ask("/clock-times", { typed: "former" });
    await followTimeZoneRules(db);
    assert.deepEqual(await readTimes(db, id), expected);
    assert.doesNotMatch((await ask("")).html + await unread("eve"), /hour off/);
  });
}

test("a time that the instructor types before answering stays as typed", async ({ db, id, ask }) => {
  await storeFormerTimes(db, id, "1.7");
  await followTimeZoneRules(db);
  const exercise = { cohort_id: id, slug, opens_at: FORMER_TIMES[0], due_at: CURRENT_TIMES[1] };
  await changeCohortExercises(db, id, { set: [exercise], removed: [] }, ACTOR);

  await ask("/clock-times", { typed: "former" });

  assert.deepEqual(await readTimes(db, id), CURRENT_TIMES);
});

test("an archive from 1.7 raises the question, and a later one keeps it open", async ({ site, db, id }) => {
  await storeFormerTimes(db, id, "1.7");

  const copyId = await copyClass(site, await copyClass(site, id));

  assert.deepEqual(await readTimes(db, copyId), FORMER_TIMES);
  assert.deepEqual(
    listClockTimes((await findCohort(db, copyId))!),
    FORMER_TIMES.map((at) => ({ at, offset: "-07:00", formerOffset: "-08:00" })),
  );
});
