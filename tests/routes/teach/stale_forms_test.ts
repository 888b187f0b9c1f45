/** No form of staff overwrites a change that its sender has not seen. */
import assert from "node:assert/strict";
import { storeInstructor } from "@/server/classes/cohort_instructors.ts";
import { findCohort, listCohortExercises } from "@/server/classes/cohorts.ts";
import { listCheckoffs } from "@/server/classes/checkoffs/checkoffs.ts";
import { listGrades } from "@/server/classes/grades/grades.ts";
import { changeRosterEntry } from "@/server/classes/roster/roster_entries.ts";
import { importRoster, listRoster } from "@/server/classes/roster/roster.ts";
import { promoteToAccount } from "@/server/learners/learners.ts";
import { listRoutes } from "@/server/site/route_methods.ts";
import { createVisitorHeaders } from "@/tests/server/visitors.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";
import { fillForm } from "@/tests/support/fill_form.ts";
import { readFormFields, readForms } from "@/tests/support/read_forms.ts";
import { stopClock } from "@/tests/support/stop_clock.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";

type Fields = Readonly<Record<string, string>>;

const { slug } = FAKE_EXERCISE;
const CLASS = "/teach/cohorts/:id";
const EXTEND = `${CLASS}/people/actions?action=extend&learner-ada=on`;
const GRADE = { exercise: slug, state: "failed", score: "55", reason: "Their reason" };
const EXTENSION = {
  action: "extend",
  deed: "save",
  "learner-ada": "on",
  slug,
  days: "2",
  reason: "Their reason",
};

/** Two changes of one thing: a colleague's, and then one from a page that was loaded before. */
interface Clash {
  readonly route: string;
  /** Text in the form. */
  readonly form: string;
  readonly theirs: Fields;
  readonly mine: Fields;
  /** Text that the refusal shows. */
  readonly shows: RegExp;
}

const CLASHES: readonly Clash[] = [{
  route: `${CLASS}/settings`,
  form: "timeZone",
  theirs: { deed: "change", languages: "python" },
  mine: { deed: "change", languages: "typescript" },
  shows: /Only Python.*Changed by Colleague.*Only TypeScript/s,
}, {
  route: `${CLASS}/exercises`,
  form: "Save all",
  theirs: { [`due-${slug}`]: "2030-01-05T10:00" },
  mine: { [`use-${slug}`]: "" },
  shows: /Due: 2030-01-05 10:00.*Changed by Colleague.*Not in this class/s,
}, {
  route: `${CLASS}/learners/:learner`,
  form: "Set grade",
  theirs: GRADE,
  mine: { ...GRADE, score: "70", reason: "My reason" },
  shows: /55 of 100\nTheir reason.*Changed by Colleague.*70 of 100\nMy reason/s,
}, {
  route: EXTEND,
  form: "Give more time",
  theirs: EXTENSION,
  mine: { ...EXTENSION, slug: "", days: "3", reason: "My reason" },
  shows: /2 more days\nTheir reason.*Changed by Colleague.*3 more days\nMy reason/s,
}, {
  route: `${CLASS}/people/:person`,
  form: "studentNumber",
  theirs: { action: "change", email: "theirs@uni.example" },
  mine: { action: "change", email: "mine@uni.example" },
  shows: /theirs@uni.example.*Changed by Colleague.*mine@uni.example/s,
}, {
  route: `${CLASS}/people/:person`,
  form: "Remove from",
  theirs: { action: "change", name: "Ada Birch", studentNumber: "41" },
  mine: { action: "remove" },
  shows: /Ada Birch.*Changed by Colleague.*Removed/s,
}, {
  route: `${CLASS}/people`,
  form: "Members stay",
  theirs: { deed: "code" },
  mine: { deed: "code" },
  shows: /Join code.*Changed by Colleague/s,
}, {
  route: "/teach/people",
  form: 'value="ada"',
  theirs: { role: "assistant" },
  mine: { role: "instructor" },
  shows: /assistant.*Changed by Colleague.*instructor/s,
}, {
  route: "/teach/people/:id",
  form: "make link",
  theirs: { deed: "make link" },
  mine: { deed: "take back link" },
  shows: /A link from.*Changed by Colleague.*No link/s,
}];

/** Routes whose conflicts have tests of their own: below, or in the file named. */
const TESTED_ELSEWHERE = [
  `${CLASS}/people/claims`, // claims_test.ts
  `${CLASS}/people/actions`, // people_actions_test.ts
  `${CLASS}/people/import`,
  `${CLASS}/checkoffs/:slug/:learner`,
  `${CLASS}/exports`, // server/lti/write_cell_test.ts
  "/teach/platforms", // tests/terms/stale_course_forms_test.ts
];

/** Routes that replace nothing: they add, remove by id, or refuse what has already been decided. */
const NEVER_REPLACING = [
  ...[`${CLASS}/people/links`, `${CLASS}/clock-times`],
  ...["/teach", "/teach/open", "/teach/sample", "/teach/cohorts/new", "/teach/cohorts/import"],
  ...[`${CLASS}/announcements`, `${CLASS}/extensions`],
  ...["/teach/submissions/:id", "/teach/regrade", "/teach/regrade/:id"],
];

/** Buttons of such forms on the other routes. */
const NEVER_REPLACING_BUTTON =
  /value="(?:(?:un)?archive|write|(?:add|remove) instructor|remove assistant|invite|revoke invitation|tokens|shares)"|name="remove"|action="\/(?:student-view|account\/sign-out)"/;

async function withColleagues(body: (school: Awaited<ReturnType<typeof open>>) => Promise<void>) {
  await withFakeSite(async (site) => await body(await open(site)));
}

/** Creates a cohort with the member Ada, and signs in two owners. */
async function open(site: FakeSite) {
  const { db } = site;
  const id = await joinClass(db, "ada", { slug, solutionsOpen: "never", dueAt: null });
  await db.updateTable("cohorts").set({ late_percent: 10 }).execute();
  await promoteToAccount(db, "ada", { since: "2026-11-25T10:00:00.000Z" });
  await db.insertInto("passwords")
    .values({ learner_id: "ada", email: "ada@uni.example", hash: "", changed_at: "" }).execute();
  const entry = { name: "Ada", email: "ada@uni.example", studentNumber: "41" };
  const entryId = await changeRosterEntry(db, id, { entryId: null, learnerId: "ada", entry }, "");
  const toPath = (route: string): string =>
    route.replace("people/:id", "people/ada").replace(":id", id).replace(":learner", "ada")
      .replace(":person", entryId).replace(":slug", slug);
  const signIn = async (role: "owner" | "instructor") => {
    const headers = await createVisitorHeaders(site, role);
    return {
      read: async (route: string) => await (await site.get(toPath(route), { headers })).text(),
      async send(route: string, fields: Fields) {
        const body = await fillForm(site.get, toPath(route), fields, headers);
        const response = await site.post(toPath(route), { headers, body });
        return { status: response.status, html: await response.text() };
      },
      /** Posts exactly these fields. */
      post: (route: string, fields: Fields) =>
        site.post(toPath(route), { headers, body: new URLSearchParams(fields) }),
    };
  };
  const [me, colleague] = [await signIn("owner"), await signIn("instructor")];
  await storeInstructor(db, id, "instructor");
  await db.updateTable("learners").set({ name: "Colleague", role: "owner" })
    .where("id", "=", "instructor").execute();
  const countChanges = async () => (await db.selectFrom("audit").select("id").execute()).length;
  return { db, id, me, colleague, countChanges };
}

function toText(html: string): string {
  return html.replace(/<[^>]*>/g, "");
}

for (const { route, form, theirs, mine, shows } of CLASHES) {
  Deno.test(`the form "${form}" of ${route} replaces a colleague's change only on purpose`, () =>
    withColleagues(async ({ me, colleague, countChanges }) => {
      const loaded = readFormFields(await me.read(route), form);
      assert.ok((await colleague.send(route, { ...loaded, ...theirs })).status < 400);
      const countBefore = await countChanges();

      const refused = await me.send(route, { ...loaded, ...mine });

      assert.equal(refused.status, 409);
      assert.match(toText(refused.html), shows);
      assert.equal(await countChanges(), countBefore);

      const confirmed = readFormFields(refused.html, "Save mine anyway");
      assert.equal((await me.send(route, confirmed)).status, 303);
      const countAfter = await countChanges();
      assert.ok(countAfter > countBefore);
      assert.equal((await me.send(route, confirmed)).status, 303, "A double click is refused");
      assert.equal(await countChanges(), countAfter, "A double click is saved twice");
    }));

  Deno.test(`the form "${form}" of ${route} is refused unless it says what its page showed`, () =>
    withColleagues(async ({ me, countChanges }) => {
      const { seen, ...fields } = { ...readFormFields(await me.read(route), form), ...theirs };
      const countBefore = await countChanges();

      const refused = await me.post(route, fields);

      assert.equal(refused.status, 400);
      assert.match(await refused.text(), /reload the page and try again/);
      assert.equal(await countChanges(), countBefore);
      await me.post(route, { ...fields, seen });
      assert.ok(await countChanges() > countBefore);
    }));
}

Deno.test("every route under /teach that takes a form is tested here, or replaces nothing", async () => {
  const routes = await listRoutes();
  const known = [...CLASHES.map(({ route }) => route), ...TESTED_ELSEWHERE, ...NEVER_REPLACING];

  const unknown = routes.filter(({ pattern, methods }) =>
    pattern.startsWith("/teach") && methods.includes("POST") && !known.includes(pattern)
  );

  const advice = "Save it with saveForm(), and add it to CLASHES";
  assert.deepEqual(unknown.map(({ pattern }) => pattern), [], advice);
});

Deno.test("every form on these routes says what its page showed, or replaces nothing", () =>
  withColleagues(async ({ me }) => {
    await me.send(`${CLASS}/learners/:learner`, GRADE);
    await me.send(EXTEND, EXTENSION);
    for (const route of new Set(CLASHES.map(({ route }) => route))) {
      const page = await me.read(route);
      for (
        const { html, fields } of readForms(
          page.slice(page.indexOf("<main"), page.indexOf("</main")),
        )
      ) {
        assert.ok(
          "seen" in fields || NEVER_REPLACING_BUTTON.test(html),
          `Add a SeenField: ${html}`,
        );
      }
    }
  }));

Deno.test("an old page of settings saves its own edits, and keeps a colleague's", () =>
  withColleagues(async ({ db, id, me, colleague }) => {
    const route = `${CLASS}/settings`;
    const loaded = { ...readFormFields(await me.read(route), "timeZone"), deed: "change" };
    await colleague.send(route, { ...loaded, languages: "python", latePercent: "30" });

    assert.equal((await me.send(route, { ...loaded, name: "Renamed" })).status, 303);
    const { html } = await me.send(route, { ...loaded, latePercent: "5", hiddenNames: "none" });
    const keep = html.match(/name="keep" value="([^"]*)"/)![1].replaceAll("&quot;", '"');
    await me.send(route, { ...readFormFields(html, "Save only my other changes"), keep });

    const { name, languages, late_percent, hidden_names } = (await findCohort(db, id))!;
    assert.deepEqual(
      [name, languages, late_percent, hidden_names],
      ["Renamed", "python", 30, "none"],
    );
  }));

Deno.test("of two forms that arrive at once, one is saved", () =>
  withColleagues(async ({ me, colleague }) => {
    const route = `${CLASS}/learners/:learner`;
    const loaded = { ...readFormFields(await me.read(route), "Set grade"), ...GRADE };

    const answers = await Promise.all(
      [me, colleague].map(({ send }, index) => send(route, { ...loaded, score: `${index}` })),
    );

    assert.deepEqual(answers.map(({ status }) => status).sort(), [303, 409]);
  }));

Deno.test("a form that was refused for a mistake still notices a colleague's change", () =>
  withColleagues(async ({ me, colleague }) => {
    const cases = [
      [`${CLASS}/learners/:learner`, "Set grade", GRADE, { score: "x" }],
      [EXTEND, "Give more time", EXTENSION, { days: "0" }],
      [`${CLASS}/checkoffs/:slug/:learner`, "replaces", { mark: "partly" }, { mark: "" }],
    ] as const;
    for (const [route, form, valid, mistake] of cases) {
      const loaded = readFormFields(await me.read(route), form);
      await colleague.send(route, valid);
      const { status, html } = await me.send(route, { ...loaded, ...valid, ...mistake });
      assert.equal(status, 422);

      const corrected = { ...readFormFields(html, form), ...valid, reason: "Mine" };

      assert.equal((await me.send(route, corrected)).status, 409, route);
    }
  }));

Deno.test("an old page withdraws no grade that it has not shown", () =>
  withColleagues(async ({ db, id, me, colleague }) => {
    const route = `${CLASS}/learners/:learner`;
    await me.send(route, { ...GRADE, score: "10" });
    const loaded = readFormFields(await me.read(route), "withdraw");
    await colleague.send(route, GRADE);

    assert.equal((await me.send(route, { ...loaded, deed: "withdraw" })).status, 409);
    assert.equal((await listGrades(db, id))[0].score, 55);
  }));

Deno.test("an extension for another exercise does not conflict", () =>
  withColleagues(async ({ me, colleague }) => {
    const route = EXTEND;
    const loaded = readFormFields(await me.read(route), "Give more time");
    await colleague.send(route, { ...EXTENSION, slug: "gcounter" });

    assert.equal((await me.send(route, { ...loaded, ...EXTENSION })).status, 303);
  }));

Deno.test("an import replaces no address that was corrected after its preview", () =>
  withColleagues(async ({ db, id, me, colleague }) => {
    const route = `${CLASS}/people/import`;
    const preview = await me.send(route, { text: "Name,Email,Student ID\nAda,new@uni.example,41" });
    const correction = { name: "Ada", email: "right@uni.example", studentNumber: "41" };
    await colleague.send(`${CLASS}/people/:person`, { action: "change", ...correction });

    const refused = await me.send(route, {
      ...readFormFields(preview.html, "packed"),
      deed: "import",
    });

    assert.match(toText(refused.html), /E-mail of Ada.*right@uni.example.*new@uni.example/s);
    assert.equal((await listRoster(db, id))[0].email, "right@uni.example");
    await me.send(route, readFormFields(refused.html, "Save mine anyway"));
    assert.equal((await listRoster(db, id))[0].email, "new@uni.example");
  }));

Deno.test("a merge dissolves no row that was edited after the page was loaded", () =>
  withColleagues(async ({ db, id, me, colleague }) => {
    using clock = stopClock(Date.now());
    const route = `${CLASS}/people/:person`;
    await importRoster(db, id, [{ name: "Bob", email: null }], "owner");
    const other = (await listRoster(db, id))[1].id;
    const loaded = readFormFields(await me.read(route), "Merge");
    clock.nowMs++;
    const entry = { name: "Bob Ray", email: "bob@uni.example" };
    await changeRosterEntry(db, id, { entryId: other, learnerId: null, entry }, "instructor");

    const refused = await me.send(route, { ...loaded, action: "merge", other });

    assert.match(toText(refused.html), /Bob Ray, bob@uni.example.*Changed by Colleague/s);
    const confirmed = readFormFields(refused.html, "Save mine anyway");
    await me.send(route, confirmed);
    assert.equal((await listRoster(db, id)).length, 1);
    assert.equal((await me.send(route, confirmed)).status, 303, "A double click is refused");
    assert.equal((await colleague.send(route, confirmed)).status, 422);
  }));

Deno.test("dropping an exercise with results asks first, and notices a change made meanwhile", () =>
  withColleagues(async ({ db, id, me, colleague }) => {
    const route = `${CLASS}/exercises`;
    await me.send(`${CLASS}/checkoffs/:slug/:learner`, { mark: "partly" });
    const loaded = readFormFields(await me.read(route), "Save all");
    const unticked = { ...loaded, [`use-${slug}`]: "" };
    assert.match((await me.send(route, unticked)).html, /clocks: 1 checkoff</);
    await me.send(`${CLASS}/learners/:learner`, GRADE);

    const otherAnswer = await me.send(route, { ...unticked, asked: "drop:gcounter" });
    const { html } = await me.send(route, unticked);

    assert.equal(otherAnswer.status, 200);
    assert.match(toText(html), /Drop 1 exercise\?.*Vector clocks: 1 grade and 1 checkoff/s);
    assert.equal((await listCohortExercises(db, id)).length, 1);

    await colleague.send(route, { ...loaded, [`due-${slug}`]: "2030-01-05T10:00" });
    const refused = await me.send(route, readFormFields(html, "Save all"));
    assert.equal(refused.status, 409);
    assert.equal((await me.send(route, readFormFields(refused.html, "anyway"))).status, 303);
    assert.deepEqual(await listCohortExercises(db, id), []);
    assert.equal((await listCheckoffs(db, { cohort_id: id })).length, 1);
  }));
