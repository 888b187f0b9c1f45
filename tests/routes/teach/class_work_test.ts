import assert from "node:assert/strict";
import { unzipSync } from "fflate";
import { listAudit } from "@/server/audit/audit.ts";
import { findCohort } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import { listNewestSubmissions } from "@/server/submissions/submissions.ts";
import { createVisitorHeaders } from "@/tests/server/visitors.ts";
import {
  enlargeFakeExercise,
  FAKE_EXERCISE,
  type FakeSite,
  withFakeSite,
} from "@/tests/server/with_fake_site.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";

const { slug } = FAKE_EXERCISE;
const SOURCE = `// Größe\r\n\r\n${await Deno.readTextFile(`solutions/${slug}/solution.ts`)}`;
const SUBMISSIONS = [["ada", 100], ["ada", 10], ["bob", 100], ["cyd", 100]] as const;

/** Ada and Bob have the same name. Cyd is excused, and so is Dan, who has not joined. */
async function makeCohort(site: FakeSite) {
  const { db } = site;
  const id = await joinClass(db, "ada", {
    slug,
    solutionsOpen: "never",
    dueAt: "2026-11-26T10:00:00.000Z",
  });
  for (const [index, [learnerId, score]] of SUBMISSIONS.entries()) {
    const createdAt = `2026-11-25T10:0${index}:00.000Z`;
    const author = { learnerId, learnerName: learnerId };
    await enqueueSubmission(db, { id: `s${index}`, ...author, slug, source: SOURCE, createdAt });
    await leaseSubmission(db, { workerId: "w", nowMs: 0, untilMs: 1 });
    await storeVerdict(db, `s${index}`, "w", { verdict: "passed", score, json: "{}", createdAt });
    await joinCohort(db, (await findCohort(db, id))!.join_code, learnerId);
  }
  const entries = [
    { id: "a", name: "../Weiß, Jo", learner_id: "ada", section: "A", email: "a@x" },
    { id: "b", name: "../Weiß, Jo", learner_id: "bob", section: "B", email: "b@x" },
    { id: "c", name: "Cyd", learner_id: "cyd", section: "C", email: "c@x" },
    { id: "d", name: "Dan", section: "C", email: "d@x" },
  ];
  await db.insertInto("roster").values(
    entries.map((each) => ({ ...each, cohort_id: id, added_at: "" })),
  ).execute();
  for (const { learner_id = "", section } of entries) {
    await db.updateTable("memberships").where("learner_id", "=", learner_id).set({ section })
      .execute();
  }
  const [home, headers] = [`/teach/cohorts/${id}`, await createVisitorHeaders(site, "owner")];
  const body = new URLSearchParams(
    `action=excuse&deed=save&learner-cyd=on&learner-d=on&excuse-${slug}=on&reason=Ill`,
  );
  assert.equal((await site.post(`${home}/people/actions`, { headers, body })).status, 303);
  const get = (path: string) => site.get(path, { headers });
  return { id, home, get, read: async (path: string) => await (await get(path)).text() };
}

Deno.test("every export shows an excuse in its own way, and never as a score", () =>
  withFakeSite(async (site) => {
    const { home, read } = await makeCohort(site);
    const readFile = (format: string) =>
      read(`${home}/exports/grades?format=${format}&missing=0&section=C`);

    assert.match(await readFile("canvas"), /Possible.*\r\nCyd,,,c@x,C,EX\r\nDan,,,d@x,C,EX\r\n$/);
    assert.match(await readFile("moodle"), /clocks\r\nCyd,c@x,-\r\nDan,d@x,-\r\n$/);
    assert.match(await readFile("table"), /,Section\r\nCyd,c@x,,Excused,C\r\nDan,d@x,,Excused,C/);
    assert.match(await readFile("csv"), /,section\r\n(.*,excused,,no,.*,C\r\n){2}$/);
    assert.equal(JSON.parse(await readFile("json")).grades[0].score, null);
    assert.match(await read(`${home}/exports`), /Excluded.*Cyd \(c@x\).*Dan \(d@x\)/);
    assert.match(await read(`${home}/checkoffs?section=C`), /To be seen \(0\).*Excused \(1\)/);
  }));

Deno.test("the ZIP file has the programs that count, unchanged and under safe names", () =>
  withFakeSite(async (site) => {
    const { home, get, read } = await makeCohort(site);
    const path = `${home}/exports/programs`;

    const files = unzipSync(await (await get(path)).bytes());

    const bytes = new TextEncoder().encode(SOURCE);
    assert.deepEqual(
      { ...files },
      { [`${slug}/Weiß_Jo_s0.ts`]: bytes, [`${slug}/Weiß_Jo_s2.ts`]: bytes },
    );
    assert.match(await read(`${path}?section=C`), /nothing to download/);
    assert.match(await read(`${path}?section=D`), /no such section/);
    assert.equal((await listAudit(site.db, { action: "program.export", limit: 9 })).length, 1);
  }));

Deno.test("submissions, similar programs and regrades stay in their class, and know its sections", () =>
  withFakeSite(async (site) => {
    const { id, home, read } = await makeCohort(site);
    const listed: string[] = [];
    site.grading.newest = async (query) => {
      listed.push((await listNewestSubmissions(site.db, query)).map(({ id }) => id).join());
      return [];
    };

    for (const path of ["submissions?", "similar?", "similar/pair?one=s1&other=s2&", "regrade?"]) {
      const html = await read(`/teach/${path}cohort=${id}&section=A`);
      assert.ok(html.includes(`href="${home}/settings?section=A"`), path);
      assert.doesNotMatch(html, /<select[^>]*name="cohort"/, path);
    }
    await read(`/teach/submissions?cohort=${id}&exercise=other`);
    assert.deepEqual(listed, ["s1,s0", ""]);
    enlargeFakeExercise(site);
    assert.match(
      await read(`/teach/similar?cohort=${id}&section=A`),
      /3 pairs.*from A is in 2 pairs/,
    );
  }));

Deno.test("submissions are marked as late by each learner's own due time", () =>
  withFakeSite(async (site) => {
    const { id, read } = await makeCohort(site);
    const time = { cohort_id: id, slug, section: "A", due_at: "2026-11-28T10:00:00.000Z" };
    await site.db.insertInto("section_due_times").values(time).execute();
    const createdAt = "2026-11-27T10:00:00.000Z";
    const work = {
      slug,
      createdAt,
      language: "typescript",
      state: "queued",
      verdict: null,
      comments: 0,
    } as const;
    const attempts = ["ada", "bob", "cyd"].map((id) => ({
      ...work,
      id,
      learnerId: id,
      learnerName: id,
    }));
    site.grading.newest = () => Promise.resolve(attempts);

    for (const cohort of [id, ""]) {
      const rows = (await read(`/teach/submissions?cohort=${cohort}`)).split("<tr").slice(2);
      assert.deepEqual(rows.map((row) => row.includes(">late<")), [false, true, false]);
    }
  }));
