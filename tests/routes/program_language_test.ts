/** The language of programs in the HTTP API, and on the pages that show them. */
import assert from "node:assert/strict";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { listAudit } from "@/server/audit/audit.ts";
import { DEFAULT_COHORT_DRAFT } from "@/server/classes/CohortForm.tsx";
import { listCohorts } from "@/server/classes/cohorts.ts";
import { findShare } from "@/server/submissions/shares/shares.ts";
import { fillForm } from "@/tests/support/fill_form.ts";
import { createLearnerWithVerdict } from "../server/create_learner_with_verdict.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "../server/with_fake_site.ts";

const { slug } = FAKE_EXERCISE;
const DRAFT = `/api/exercises/${slug}/draft`;
const PROGRAM = { slug, source: "mine = 1\n", language: "python" };

function asJson(value: object, cookie = ""): RequestInit {
  return { body: JSON.stringify(value), headers: { "content-type": "application/json", cookie } };
}

const readCookie = (response: Response) => response.headers.get("set-cookie")!.split(";")[0];

async function readPage({ get }: FakeSite, path: string, cookie: string): Promise<string> {
  return await (await get(path, { headers: { cookie } })).text();
}

Deno.test("a submission keeps the language of its JSON or form, and is TypeScript without one", () =>
  withFakeSite(async (site) => {
    const cookie = readCookie(await site.post("/api/submissions", asJson(PROGRAM)));
    const form = { body: new URLSearchParams(PROGRAM), headers: { cookie } };
    await site.post("/api/submissions", form);
    await site.post("/api/submissions", asJson({ slug, source: "let a;" }, cookie));

    const attempts = JSON.parse(await readPage(site, `/api/exercises/${slug}/attempts`, cookie));
    const languages = attempts.map(({ language }: typeof PROGRAM) => language);
    assert.deepEqual(languages, ["typescript", "python", "python"]);
    assert.match(await readPage(site, "/api/submissions/s1", cookie), /"language":"python"/);
    assert.match(await readPage(site, "/submissions/s1", cookie), / in Python</);
  }));

Deno.test("the routes of drafts pass on the language", () =>
  withFakeSite(async (site) => {
    const cookie = readCookie(await site.post("/api/submissions", asJson(PROGRAM)));
    const languages: unknown[] = [];
    const stored = { source: PROGRAM.source, version: 1, updatedAt: "" };
    const record = (language: unknown) => Promise.resolve((languages.push(language), stored));
    site.grading.draft = (_learnerId, _slug, language) => record(language);
    site.grading.saveDraft = (_learnerId, _slug, { language }) => record(language);

    await site.get(DRAFT, { method: "PUT", ...asJson(PROGRAM, cookie) });
    await readPage(site, `${DRAFT}?language=python`, cookie);
    await readPage(site, DRAFT, cookie);

    assert.deepEqual(languages, ["python", "python", undefined]);
  }));

Deno.test("an unknown language gets 400 with the known ones, and nothing is stored", () =>
  withFakeSite(async ({ get, post, grading }) => {
    for (const language of ["go", "Python", "__proto__", 3, ["python"]]) {
      const body = asJson({ ...PROGRAM, language });
      const responses = [
        await post("/api/submissions", body),
        await post("/api/shares", body),
        await get(DRAFT, { method: "PUT", ...body }),
        await get(`/api/exercises/${slug}/files?language=${JSON.stringify(language)}`),
        await get(`${DRAFT}?language=${JSON.stringify(language)}`),
      ];
      for (const response of responses) {
        const { error } = await response.json();
        assert.deepEqual([response.status, error.code], [400, "unknown-language"]);
        assert.match(error.message, /Send "typescript" or "python"\./);
      }
    }
    assert.deepEqual(grading.all, []);
  }));

Deno.test("the same text in two languages gets two shared links", () =>
  withFakeSite(async ({ post, db }) => {
    const first = await post("/api/shares", asJson(PROGRAM));
    const { source } = PROGRAM;
    const second = await post("/api/shares", asJson({ slug, source }, readCookie(first)));

    const languageOf = async (response: Response) =>
      (await findShare(db, (await response.json()).id))!.language;
    assert.deepEqual([await languageOf(first), await languageOf(second)], ["python", "typescript"]);
  }));

Deno.test("the solution is in the language of the latest attempt, and is compared only with such", () =>
  withFakeSite(async (site) => {
    const cookie = await createLearnerWithVerdict(site, { slug, verdict: "passed" });
    await site.post("/api/submissions", asJson(PROGRAM, cookie));

    const python = await readPage(site, `/exercises/${slug}/solution`, cookie);
    const other = await readPage(site, `/exercises/${slug}/solution?language=typescript`, cookie);

    assert.match(python, /def merge\(/);
    assert.match(python, /<del[^>]*>-mine = 1</);
    assert.match(python, /href="\?language=typescript"/);
    assert.doesNotMatch(python, /truthlab-hidden|export /);
    assert.match(other, /<del[^>]*>-let mine = 1;/);
    assert.doesNotMatch(other, /def merge\(/);
  }));

Deno.test("an instructor limits a cohort's languages, and the audit log says so", () =>
  withFakeSite(async (site) => {
    const token = await createInstructorToken(site.dataDir);
    const opened = await site.post("/teach/open", { body: new URLSearchParams({ token }) });
    const cookie = readCookie(opened);
    const save = async (path: string, languages: string) => {
      const fields = { ...DEFAULT_COHORT_DRAFT.values, name: "Autumn", deed: "change", languages };
      const body = await fillForm(site.get, path, fields, { cookie });
      return await site.post(path, { body, headers: { cookie } });
    };
    await save("/teach/cohorts/new", "all");
    const path = `/teach/cohorts/${(await listCohorts(site.db))[0].id}/settings`;

    assert.equal((await save(path, "python")).status, 303);
    assert.equal((await save(path, "go")).status, 422);

    assert.match(await readPage(site, path, cookie), /<option value="python" selected/);
    assert.match(JSON.stringify(await listAudit(site.db, { limit: 1 })), /all → python/);
  }));
