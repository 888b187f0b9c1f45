import assert from "node:assert/strict";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { createCohort, findCohort, setCohortExercise } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { importRoster, listRoster } from "@/server/classes/roster/roster.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { FAKE_EXERCISE, withFakeSite } from "@/tests/server/with_fake_site.ts";
import { fillForm } from "@/tests/support/fill_form.ts";

const SLUG = FAKE_EXERCISE.slug;
const SETTINGS = {
  name: "Autumn",
  timeZone: "Europe/Berlin",
  lateRule: "refuse",
  latePercent: 10,
  hiddenNames: "all",
  solutionsOpen: "passed",
} as const;

Deno.test("an instructor gives a learner more time, and the learner sees it with the reason", () =>
  withFakeSite(async (site) => {
    const { db } = site;
    const token = await createInstructorToken(site.dataDir);
    const signedIn = await site.post("/teach/open", { body: new URLSearchParams({ token }) });
    const cookie = signedIn.headers.getSetCookie().map((text) => text.split(";")[0]).join("; ");
    const id = await createCohort(db, SETTINGS, { actorId: "teacher", slugs: [SLUG] });
    const due = "2027-01-31T22:59:00.000Z";
    await setCohortExercise(db, { cohort_id: id, slug: SLUG, opens_at: null, due_at: due }, "eve");
    const ada = await site.sessions.newLearner(new Request("http://localhost:8000/"));
    await insertLearnerIfMissing(db, { id: ada.learner.id, name: "Ada", createdAt: "2026" });
    await joinCohort(db, (await findCohort(db, id))!.join_code, ada.learner.id);
    const page = `/teach/cohorts/${id}/extensions`;
    const send = async (fields: Record<string, string>) => {
      const [path, headers] = [`/teach/cohorts/${id}/people/actions`, { cookie }];
      const changes = { action: "extend", deed: "save", ...fields };
      return await site.post(path, {
        headers,
        body: await fillForm(site.get, path, changes, headers),
      });
    };
    const read = async (path: string, headers: HeadersInit = { cookie }) =>
      await (await site.get(path, { headers })).text();

    const fields = { [`learner-${ada.learner.id}`]: "on", slug: SLUG, days: "2", reason: "Ill." };
    const refused = await send({ ...fields, percent: "10", reason: "" });
    assert.equal(refused.status, 422);
    assert.match(await refused.text(), /Fill in one of these.*Give a reason/s);
    assert.match(await (await send({ days: "2" })).text(), /Choose at least one learner/);
    const bookmark = await site.get(`${page}?learner=${ada.learner.id}`, { headers: { cookie } });
    assert.match(await read(bookmark.headers.get("location")!), /1 person.*Ada.*Give more time/s);

    assert.equal((await send(fields)).status, 303);

    assert.match(await read(page), /2 more days, until 2 Feb 2027, 23:59 \(Europe\/Berlin\)/);
    const exercisePage = await read(`/exercises/${SLUG}`, { cookie: ada.cookie.split(";")[0] });
    assert.match(exercisePage, /due 2 Feb 2027, 23:59 [^.]*\. This is your own due time: Ill\./);
    await importRoster(db, id, [{ name: "Cyd Ray", email: null }], "eve");
    const cyd = (await listRoster(db, id)).find(({ name }) => name === "Cyd Ray")!;
    const cydExtension = {
      [`learner-${cyd.id}`]: "on",
      slug: "",
      percent: "50",
      reason: "Longer exams",
    };
    const newTime = /31 Jan 2027, 23:59<\/td><td[^>]*>4 Feb 2027, 11:59/;
    assert.match(await (await send({ ...cydExtension, deed: "preview" })).text(), newTime);
    assert.doesNotMatch(await read(page), /50% more time/);
    assert.equal((await send(cydExtension)).status, 303);
    assert.match(
      await read(page),
      /Cyd Ray<\/bdi> \(not joined yet\).*All exercises: 50% more time/s,
    );
    assert.match(await read(page), newTime);
    const log = await read("/teach/audit?action=extension.give");
    assert.match(log, /Cyd Ray/);
    const person = `/teach/cohorts/${id}/learners/${encodeURIComponent(ada.learner.id)}`;
    assert.match(await read(person), /Due 2 Feb 2027[^.]*, extended from 31 Jan 2027, 23:59/);
  }));
