/** Checks that staff pages name learners as the roster does, and that their lists can be searched. */
import assert from "node:assert/strict";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { findCohort, listCohorts } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import {
  enlargeFakeExercise,
  FAKE_EXERCISE,
  type FakeSite,
  withFakeSite,
} from "@/tests/server/with_fake_site.ts";
import { createReadMethods } from "@/server/submissions/grading_service.ts";
import { fillForm } from "@/tests/support/fill_form.ts";
import { readFormFields } from "@/tests/support/read_forms.ts";

const PEOPLE = [
  { id: "zoe", nickname: "nick-one", name: "Zoë Adams", email: "za@uni.example", number: "007001" },
  {
    id: "jose",
    nickname: "nick-two",
    name: "José Müller",
    email: "jm@uni.example",
    number: "007002",
  },
];
const { slug } = FAKE_EXERCISE;
const SOURCE = await Deno.readTextFile(`solutions/${slug}/solution.ts`);

interface StaffSite {
  readonly site: FakeSite;
  readonly cohortPath: string;
  readonly get: (path: string) => Promise<Response>;
  readonly send: (path: string, fields: Record<string, string>) => Promise<Response>;
  /** Gives more time to everybody whom a search finds. */
  readonly extendAll: (search: string, fields: Record<string, string>) => Promise<void>;
}

/** Provides a class in which both learners need help, and have an extension. */
function inClass(body: (site: StaffSite) => Promise<void>): Promise<void> {
  return withFakeSite(async (site) => {
    const { submission, newest } = createReadMethods(site.db, "");
    Object.assign(site.grading, { submission, newest });
    const token = await createInstructorToken(site.dataDir);
    const signedIn = await site.post("/teach/open", { body: new URLSearchParams({ token }) });
    const cookie = signedIn.headers.getSetCookie().map((text) => text.split(";")[0]).join("; ");
    const get = (path: string) => site.get(path, { headers: { cookie } });
    const send: StaffSite["send"] = async (path, fields) =>
      site.post(path, {
        headers: { cookie },
        body: await fillForm(site.get, path, fields, { cookie }),
      });
    await send("/teach/cohorts/new", {
      ...{ name: "Autumn", timeZone: "UTC", lateRule: "mark", latePercent: "10" },
      ...{ hiddenNames: "all", solutionsOpen: "passed" },
    });
    const [{ id }] = await listCohorts(site.db);
    for (const person of PEOPLE) await addLearner(site, id, person);
    const cohortPath = `/teach/cohorts/${id}`;
    const extendAll: StaffSite["extendAll"] = async (q, fields) => {
      const path = `${cohortPath}/people/actions`;
      const html = await (await get(`${path}?action=extend&all=on&q=${q}`)).text();
      const form = { ...readFormFields(html, 'value="save"'), ...fields, deed: "save" };
      assert.equal((await send(path, form)).status, 303);
    };
    await extendAll("", { days: "2", reason: "Outage" });
    await addRegrade(site, id);
    await body({ site, cohortPath, get, send, extendAll });
  });
}

async function addLearner(
  { db }: FakeSite,
  cohortId: string,
  { id, nickname, name, email, number }: typeof PEOPLE[number],
): Promise<void> {
  const createdAt = new Date().toISOString();
  await insertLearnerIfMissing(db, { id, name: nickname, createdAt });
  await db.updateTable("learners").set({ account_since: createdAt }).where("id", "=", id).execute();
  await joinCohort(db, (await findCohort(db, cohortId))!.join_code, id);
  await db.insertInto("roster").values({
    ...{ id: `entry-${id}`, cohort_id: cohortId, learner_id: id, added_at: createdAt },
    ...{ name, email, student_number: number },
  }).execute();
  for (const submissionId of [`${id}-1`, `${id}-2`, `${id}-3`]) {
    const learner = { learnerId: id, learnerName: nickname };
    await enqueueSubmission(db, { id: submissionId, ...learner, slug, source: SOURCE, createdAt });
    await leaseSubmission(db, { workerId: "worker", nowMs: 0, untilMs: 1 });
    const verdict = { verdict: "failed", score: 20, json: VERDICT_JSON, createdAt } as const;
    await storeVerdict(db, submissionId, "worker", verdict);
  }
}

const VERDICT_JSON = JSON.stringify({
  ...{ version: 1, slug, verdict: "failed", reason: "", score: 20, checks: [], seeds: [] },
  hashes: { submission: "", grader: "", engine: "" },
  stats: { schedules: 0, events: 0, states: 0, milliseconds: 0 },
});

async function addRegrade({ db }: FakeSite, cohortId: string): Promise<void> {
  await db.insertInto("regrades").values({
    ...{ id: "r", slug, cohort_id: cohortId, scope: "all", state: "cancelled", reason: "" },
    ...{ created_at: new Date().toISOString(), created_by: "t", grader_hash: "", engine_hash: "" },
  }).execute();
  await db.insertInto("regrade_jobs").values(PEOPLE.map(({ id }) => ({
    ...{ id, regrade_id: "r", submission_id: `${id}-3`, state: "done", deaths: 0 } as const,
    ...{ old_verdict: "failed", old_score: 20, verdict: "failed", score: 40 } as const,
    ...{ json: VERDICT_JSON, change: "higher" } as const,
  }))).execute();
}

/** Follows all links between staff pages, and returns each page's HTML by its path. */
async function crawl({ get }: StaffSite): Promise<Map<string, string>> {
  const pages = new Map<string, string>();
  const urls = new Map([["/teach", "/teach"]]);
  for (const [path, url] of urls) {
    const response = await get(url);
    const html = await response.text();
    if (!response.headers.get("content-type")?.startsWith("text/html")) continue;
    assert.equal(response.status, 200, url);
    pages.set(path, html);
    for (const [, link, linkPath] of html.matchAll(/href="((\/teach[^"?#]*)[^"#]*)/g)) {
      if (!urls.has(linkPath)) urls.set(linkPath, link.replaceAll("&amp;", "&"));
    }
  }
  return pages;
}

/** The roster says which account belongs to an entry, and so has to name the account. */
const ACCOUNT_OF_ENTRY = /(?:shown as|Joined as|If) (?:<bdi[^>]*>)?nick-\w+/g;

Deno.test("no staff page shows a learner's nickname instead of the name on the roster", () =>
  inClass(async (site) => {
    const { cohortPath, send } = site;
    const grade = { exercise: slug, state: "failed", score: "5", reason: "Copied" };
    assert.equal((await send(`${cohortPath}/learners/jose`, grade)).status, 303);
    await send("/teach/submissions/zoe-3", { line: "1", text: "Why?", signature: "Petra" });

    const pages = await crawl(site);

    const withNickname = [...pages].filter(([path, html]) =>
      (path.startsWith(`${cohortPath}/people`) ? html.replace(ACCOUNT_OF_ENTRY, "") : html)
        .includes("nick-")
    );
    assert.deepEqual(withNickname.map(([path]) => path), []);
    const naming = [
      ...["/learners/zoe", "/people", "/extensions", `/exercises/${slug}`]
        .map((path) => cohortPath + path),
      ...["submissions", "submissions/zoe-3", "similar", "regrade/r", "audit"]
        .concat("people", "people/zoe").map((path) => `/teach/${path}`),
    ];
    assert.deepEqual(naming.filter((path) => !pages.get(path)?.includes("Zoë Adams")), []);
    assert.match(pages.get("/teach/similar/pair")!, /Zoë Adams|José Müller/);
  }));

Deno.test("every long list of people is searched by name, address and student number", () =>
  inClass(async ({ site, cohortPath, get, send }) => {
    for (const { id } of PEOPLE) {
      const grade = { exercise: slug, state: "passed", score: "90", reason: "Oral exam" };
      await send(`${cohortPath}/learners/${id}`, grade);
    }
    const lists = [
      ...["people", "extensions"].map((path) => `${cohortPath}/${path}?q=`),
      ...["submissions?q=", "people?q=", "regrade/r?q=", "audit?person="]
        .map((path) => `/teach/${path}`),
    ];

    for (const list of lists) {
      for (const search of ["MULLER jose", "jm@uni", "7002", "nick-two"]) {
        const html = await (await get(list + encodeURIComponent(search))).text();
        const shown = PEOPLE.map(({ name }) => name).filter((name) => html.includes(name));
        assert.deepEqual(shown, ["José Müller"], list + search);
      }
    }
    enlargeFakeExercise(site);
    assert.match(await (await get("/teach/similar?q=7002")).text(), /finds 1 pair/);
    assert.match(await (await get("/teach/similar?q=7003")).text(), /finds 0 pairs/);
  }));

Deno.test("the list of people is sorted by first or by last name", () =>
  inClass(async ({ cohortPath, get }) => {
    const readFirst = async (query: string) =>
      (await (await get(`${cohortPath}/people${query}`)).text()).match(/Zoë|José/)![0];

    assert.equal(await readFirst(""), "José");
    assert.equal(await readFirst("?sort=last_name"), "Zoë");
  }));

Deno.test("an extension for everybody in a searched list goes only to those who match", () =>
  inClass(async ({ cohortPath, get, extendAll }) => {
    await extendAll("jose", { days: "5", reason: "Flu" });

    assert.match(await (await get(`${cohortPath}/extensions?q=jose`)).text(), /Flu/);
    assert.doesNotMatch(await (await get(`${cohortPath}/extensions?q=zoe`)).text(), /Flu/);
  }));
