import assert from "node:assert/strict";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { createCohort, findCohort, listCohorts } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { listExercises } from "@/server/exercises/exercises.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { listAudit } from "@/server/audit/audit.ts";
import { setManualGrade } from "@/server/classes/grades/manual_grades.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";
import { confirmClaims } from "@/tests/support/storage/confirm_claims.ts";

/** Creates a cohort with one member, whose name looks like a formula. */
async function makeCohort({ db }: FakeSite, slugs = [FAKE_EXERCISE.slug]): Promise<string> {
  const id = await createCohort(
    db,
    {
      name: "Autumn",
      timeZone: "UTC",
      lateRule: "mark",
      latePercent: 0,
      hiddenNames: "all",
      solutionsOpen: "never",
    },
    { actorId: "eve", slugs },
  );
  const { join_code } = (await findCohort(db, id))!;
  await insertLearnerIfMissing(db, {
    id: "ada",
    name: "=1+1;=2",
    createdAt: "2026-11-25T10:00:00.000Z",
  });
  await joinCohort(db, join_code, "ada");
  const grade = { state: "passed", score: 80, reason: "@Shown", actorId: "eve" } as const;
  await setManualGrade(db, { cohortId: id, learnerId: "ada", slug: FAKE_EXERCISE.slug }, grade);
  return id;
}

/** Signs in as an instructor, and returns functions that send requests. */
async function openTeaching({ get, post, dataDir }: FakeSite) {
  const body = new URLSearchParams({ token: await createInstructorToken(dataDir) });
  const signedIn = await post("/teach/open", { body });
  const headers = { cookie: signedIn.headers.get("set-cookie")!.split(";")[0] };
  return {
    read: (path: string) => get(path, { headers }),
    send: (path: string, body: FormData) => post(path, { headers, body }),
  };
}

/** The exercises' columns in the files of release 1.4.0. */
const RELEASED_COLUMNS = [
  "Lamport clocks",
  "Vector clocks",
  "Causal broadcast",
  "A counter that only grows",
  "A counter that goes up and down",
  "Last writer wins",
  "A shopping cart",
  "Raft: electing a leader",
  "Raft: the log",
  "Raft: crash and restart",
  "Raft: snapshots",
  "A payment that happens once",
  "A register without a leader",
  "All or nothing",
  "A lock with fencing tokens",
  "Byzantine generals",
  "A store on top of Raft",
  "A primary and a backup",
  "Paxos: choose one value",
  "Membership by gossip",
  "A sharded store",
  "At most one leader per term",
  "Copies that agree",
  "Charged exactly once",
  "No answer before its question",
  "As if there were one copy",
];

Deno.test("a class keeps an optional exercise in its track, and in its place", () =>
  withFakeSite(async (site) => {
    site.grading.exercises = () => listExercises(Deno.cwd());
    const id = await makeCohort(site, ["judge-causality", "lamport-clock", "raft-snapshots"]);
    const { read } = await openTeaching(site);

    const html = await (await read(`/teach/cohorts/${id}/exercises`)).text();

    assert.match(html, /use-raft-snapshots.*use-lamport-clock.*Without a leader.*use-judge-caus/s);
  }));

Deno.test("gradebook files keep the names and the order of their columns, unless due times differ", () =>
  withFakeSite(async (site) => {
    const exercises = await listExercises(Deno.cwd());
    site.grading.exercises = () => Promise.resolve(exercises);
    const id = await makeCohort(site, exercises.map(({ slug }) => slug));
    const { read } = await openTeaching(site);

    for (const format of ["canvas", "moodle", "table"]) {
      const file = await read(`/teach/cohorts/${id}/exports/grades?format=${format}`);
      const titles = (await file.text()).split("\r\n")[0].split(",");
      assert.deepEqual(
        titles.filter((title) => RELEASED_COLUMNS.includes(title)),
        RELEASED_COLUMNS,
      );
    }

    for (const [slug, due_at] of [["paxos", "2027-01-08"], ["vector-clock", "2027-01-15"]]) {
      await site.db.updateTable("cohort_exercises").set({ due_at }).where("slug", "=", slug)
        .execute();
    }
    const file = await read(`/teach/cohorts/${id}/exports/grades?format=table`);
    assert.match(await file.text(), /number,Paxos[^,]*,Vector clocks,Lamport clocks,Causal/);
    assert.equal(
      (await (await read(`/teach/cohorts/${id}/matrix`)).json()).exercises[0].slug,
      "paxos",
    );
  }));

Deno.test("grades are exported as CSV without formulas and as JSON, and the export is logged", () =>
  withFakeSite(async (site) => {
    const id = await makeCohort(site);
    const { read } = await openTeaching(site);
    const path = `/teach/cohorts/${id}/exports`;
    assert.match(await (await read(path)).text(), /Grades \(CSV\)/);

    const csv = await read(`${path}/grades?format=csv&exercise=`);
    assert.equal(csv.headers.get("content-disposition"), 'attachment; filename="grades.csv"');
    const bytes = await csv.bytes();
    assert.deepEqual(
      [...bytes.slice(0, 3)],
      [0xef, 0xbb, 0xbf],
      "spreadsheets see that it is UTF-8",
    );
    const [head, line] = new TextDecoder().decode(bytes).split("\r\n");
    assert.match(
      head,
      /^learner,name,exercise,state,score,late,attempts,first submission,.*,reason,name on the roster,email,student number,submission that counts,language,section$/,
    );
    assert.match(line, /^ada,'=1\+1;'=2,vector-clock,passed,80,no,0,.*,yes,'@Shown,,,,,,$/);
    const json = await (await read(`${path}/grades?format=json&exercise=vector-clock`)).json();
    assert.deepEqual(json.grades[0].learnerName, "=1+1;=2");
    assert.deepEqual([json.grades[0].isByHand, json.grades[0].reason], [true, "@Shown"]);
    assert.equal((await listAudit(site.db, { action: "grade.export", limit: 9 })).length, 2);
    for (const [query, status] of [["format=xml", 400], ["exercise=none", 404]] as const) {
      const response = await read(`${path}/grades?${query}`);
      await response.body?.cancel();
      assert.equal(response.status, status);
    }
  }));

Deno.test("grades fit the gradebooks of Canvas and Moodle, with one row per student", () =>
  withFakeSite(async (site) => {
    const id = await makeCohort(site);
    const { read } = await openTeaching(site);
    const columns = { cohort_id: id, added_at: "" };
    await site.db.insertInto("roster").values([
      { id: "1", name: "Weiß, Jörg", email: "j@uni.example", student_number: "s17", ...columns },
      { id: "2", name: "=2+2", email: "a@uni.example", learner_id: "ada", ...columns },
      { id: "3", name: "Nobody", ...columns },
    ]).execute();
    const lines = async (query: string) => {
      const response = await read(`/teach/cohorts/${id}/exports/grades?${query}`);
      assert.equal(response.status, 200);
      return (await response.text()).replace("\ufeff", "").trimEnd().split("\r\n");
    };

    assert.deepEqual(await lines("format=canvas&exercise="), [
      "Student,ID,SIS User ID,SIS Login ID,Section,Vector clocks",
      "    Points Possible,,,,,100",
      "'=2+2,,,a@uni.example,,80",
      "Nobody,,,,,",
      '"Weiß, Jörg",,s17,j@uni.example,,',
    ]);
    // Moodle would assign the scores of a row without an address to the person in the row above.
    assert.deepEqual(await lines("format=moodle"), [
      "Full name,Email address,Vector clocks",
      "'=2+2,a@uni.example,80",
      '"Weiß, Jörg",j@uni.example,-',
    ]);
    assert.deepEqual((await lines("format=table&exercise=vector-clock")).slice(0, 2), [
      "Name,Email address,Student number,Vector clocks",
      "'=2+2,a@uni.example,,80",
    ]);
    const page = await (await read(`/teach/cohorts/${id}/exports`)).text();
    assert.match(page, /leaves out 1 person without an e-mail address/);
    assert.match(page, /Canvas can find 1 person only by name/);
  }));

Deno.test("missing work counts as 0 in a gradebook once it is due, if the instructor wants that", () =>
  withFakeSite(async (site) => {
    const id = await makeCohort(site);
    const { read } = await openTeaching(site);
    const columns = { cohort_id: id, added_at: "" };
    await site.db.insertInto("roster").values({ id: "1", name: "Nobody", ...columns }).execute();
    await confirmClaims(site.db, id);
    const scoreOfNobody = async (dueAt: string | null, query: string) => {
      await site.db.updateTable("cohort_exercises").set({ due_at: dueAt }).execute();
      const path = `/teach/cohorts/${id}/exports/grades?format=table&${query}`;
      return (await (await read(path)).text()).match(/^Nobody,,(.*)$/m)?.[1].trim();
    };

    assert.equal(await scoreOfNobody("2026-01-01T10:00:00.000Z", "missing=0"), ",0");
    assert.equal(await scoreOfNobody("2026-01-01T10:00:00.000Z", ""), ",");
    assert.equal(await scoreOfNobody("2999-01-01T10:00:00.000Z", "missing=0"), ",");
    assert.equal(await scoreOfNobody("2999-01-01T10:00:00.000Z", "exercise=with-due-time"), ",");
    assert.equal(await scoreOfNobody(null, "exercise=with-due-time"), "");
  }));

Deno.test("a member's record contains their work, and no credentials", () =>
  withFakeSite(async (site) => {
    const id = await makeCohort(site);
    const { read } = await openTeaching(site);

    const record = await (await read(`/teach/cohorts/${id}/learners/ada/record`)).json();

    assert.equal(record.tables.overrides[0].score, 80);
    for (const name of ["tokens", "passwords", "sessions", "identities", "passkeys"]) {
      assert.equal(record.tables[name], undefined, name);
    }
    const [line] = await listAudit(site.db, { action: "account.export", limit: 9 });
    assert.equal(line.subject, "ada");
    const otherRecord = await read(`/teach/cohorts/${id}/learners/bob/record`);
    await otherRecord.body?.cancel();
    assert.equal(otherRecord.status, 404);
  }));

Deno.test("a cohort's archive can be downloaded and imported", () =>
  withFakeSite(async (site) => {
    const id = await makeCohort(site);
    const { read, send } = await openTeaching(site);
    const file = await (await read(`/teach/cohorts/${id}/exports/archive`)).blob();
    const body = new FormData();
    body.set("archive", file, "cohort.gz");

    const imported = await send("/teach/cohorts/import", body);

    assert.equal(imported.status, 303);
    assert.equal((await listCohorts(site.db)).length, 2);
    assert.match(await (await read(imported.headers.get("location")!)).text(), /Autumn/);
    body.set("archive", new Blob(["x"]), "cohort.gz");
    const refused = await send("/teach/cohorts/import", body);
    assert.equal(refused.status, 422);
    assert.match(await refused.text(), /not a class archive/);
  }));

Deno.test("the grades of a large cohort are complete, and those of an empty one are an empty list", () =>
  withFakeSite(async (site) => {
    const [full, empty] = [await makeCohort(site), await makeCohort(site)];
    await site.db.deleteFrom("memberships").execute();
    for (let index = 0; index < 230; index++) {
      await insertLearnerIfMissing(site.db, {
        id: `l${index}`,
        name: `Name ${index}`,
        createdAt: "",
      });
      await site.db.insertInto("memberships")
        .values({ cohort_id: full, learner_id: `l${index}`, joined_at: "" }).execute();
    }
    const { read } = await openTeaching(site);
    const grades = async (cohort: string) =>
      (await (await read(`/teach/cohorts/${cohort}/exports/grades?format=json`)).json()).grades;

    const entries = await grades(full) as { learnerId: string }[];
    assert.equal(new Set(entries.map(({ learnerId }) => learnerId)).size, 230);
    const csv = await (await read(`/teach/cohorts/${full}/exports/grades`)).text();
    assert.equal(csv.trim().split("\r\n").length, 231);
    assert.deepEqual(await grades(empty), []);
  }));
