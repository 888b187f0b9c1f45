import assert from "node:assert/strict";
import { createBrowser } from "@/tests/platform/create_browser.ts";
import type { Person, PlatformKind } from "@/tests/platform/create_platform.ts";
import {
  LINKED_SLUG,
  openSchoolCourse,
  type SchoolCourse,
} from "@/tests/support/storage/open_school_course.ts";
import {
  openTestSchool,
  SITE_URL,
  type TestSchool,
} from "@/tests/support/storage/open_test_school.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { findLearner } from "@/server/learners/learners.ts";

const BOTH = ["moodle", "canvas"] as const;
const UPDATE = { deed: "course" };

function test(
  kinds: readonly PlatformKind[],
  name: string,
  body: (school: TestSchool, course: SchoolCourse) => Promise<void>,
): void {
  for (const kind of kinds) {
    Deno.test(`${kind}: ${name}`, () =>
      withDatabase(async (db, { dataDir }) => {
        using school = await openTestSchool(db, dataDir, kind);
        await body(school, await openSchoolCourse(school));
        assert.deepEqual(school.platform.mistakes, []);
      }));
  }
}

/** Opens the link as a person. Returns a function that finds out what their browser may do. */
async function watchRights({ launch, cohortUrl }: SchoolCourse, person: Person) {
  const { browser } = await launch(person);
  const mayOpen = async (path: string) => {
    const response = await browser.fetch(cohortUrl + path);
    await response.body?.cancel();
    return response.ok;
  };
  return async () => await mayOpen("/settings") ? "change" : await mayOpen("") ? "look" : "none";
}

async function readRights(course: SchoolCourse, person: Person) {
  return await (await watchRights(course, person))();
}

async function readNotes({ read }: SchoolCourse): Promise<string> {
  const notes = (await read("/people")).match(/At the last update.*?<p[^>]*>(.*?)<\/section>/);
  return notes?.[1] ?? "";
}

test(BOTH, "an assistant cannot grade or remove instructors, and is on no roster", async (
  _,
  course,
) => {
  const tom = course.enroll("Tom Tutor", "assistant");
  await course.post("/people", UPDATE);
  const { browser, page } = await course.launch(tom);
  assert.equal(page.url, `${course.cohortUrl}/exercises/${LINKED_SLUG}`);
  assert.equal(page.status, 200);
  const forms: Record<string, Record<string, string>> = {
    "/settings": { deed: "remove instructor", instructor: await course.idOf(course.eve) },
    [`/learners/${await course.idOf(course.ada)}`]: { exercise: LINKED_SLUG, score: "100" },
  };
  for (const [path, fields] of Object.entries(forms)) {
    const body = new URLSearchParams(fields);
    const response = await browser.fetch(course.cohortUrl + path, { method: "POST", body });
    assert.equal(response.status, 403, await response.text());
  }
  assert.deepEqual(await course.readRoster(), ["Ada Birch"]);
  await course.post("/people", UPDATE);
  assert.deepEqual(await course.readRoster(), ["Ada Birch"]);
  assert.equal(await readRights(course, tom), "look");
});

test(BOTH, "a role follows the course at each launch", async (school, course) => {
  const bob = course.enroll("Bob Reed");
  const steps = [
    ["student", "none", ["Ada Birch", "Bob Reed"]],
    ["teacher", "change", ["Ada Birch"]],
    ["assistant", "look", ["Ada Birch"]],
    ["student", "none", ["Ada Birch", "Bob Reed"]],
  ] as const;
  for (const [role, rights, roster] of steps) {
    course.course.enroll(bob, role);
    assert.deepEqual([await readRights(course, bob), await course.readRoster()], [rights, roster]);
  }
  assert.equal((await findLearner(school.db, await course.idOf(bob)))?.role, "learner");
});

test(["moodle"], "an assistant who becomes a student has the extension of their old entry", async (
  { db },
  course,
) => {
  const tom = course.enroll("Tom Tutor", "assistant");
  await course.post("/people", UPDATE);
  const { id } = await db.selectFrom("roster").where("name", "=", "Tom Tutor").select("id")
    .executeTakeFirstOrThrow();
  const extension = { action: "extend", deed: "save", days: "3", reason: "Illness" };
  await course.post("/people/actions", { [`learner-${id}`]: "on", ...extension });

  await course.launch(tom);
  course.course.enroll(tom, "student");
  await course.launch(tom);

  const extensions = await db.selectFrom("extensions").select(["learner_id", "days"]).execute();
  assert.deepEqual(extensions.map(Object.values), [[await course.idOf(tom), 3]]);
});

test(BOTH, "an update ends the rights of former staff, and names who has left", async (
  _,
  course,
) => {
  const [ian, tom] = [course.enroll("Ian Ash", "teacher"), course.enroll("Tom Oak", "assistant")];
  const bob = course.enroll("Bob Reed");
  const watchers = [await watchRights(course, ian), await watchRights(course, tom)];
  await course.post("/people", UPDATE);
  assert.deepEqual([await watchers[0](), await watchers[1]()], ["change", "look"]);
  assert.equal(await readNotes(course), "");

  course.course.enroll(ian, "student");
  for (const person of [tom, bob, course.ada]) course.course.unenroll(person);
  await course.post("/people", UPDATE);

  assert.deepEqual([await watchers[0](), await watchers[1]()], ["none", "none"]);
  assert.match(await readNotes(course), /have left the course.*: Ada Birch; Bob Reed\./);
});

test(["canvas"], "only students are on the roster", async (school, course) => {
  const roles = ["designer", "observer", "test student"] as const;
  const admin = school.platform.addPerson({ name: "Al Admin", isAdministrator: true });
  for (const person of [admin, ...roles.map((role) => course.enroll(`${role} X`, role))]) {
    assert.equal(await readRights(course, person), "none", person.name);
  }
  course.enroll("Olga Observer", "observer");
  await course.post("/people", UPDATE);
  assert.deepEqual(await course.readRoster(), ["Ada Birch"]);
});

test(["canvas"], "designers and administrators can add the first link", async (school) => {
  const course = school.platform.addCourse({ title: "New" });
  const designer = school.platform.addPerson({ name: "Dee Sign" });
  course.enroll(designer, "designer");
  const admin = school.platform.addPerson({ name: "Al Admin", isAdministrator: true });
  for (const person of [designer, admin]) {
    const page = await createBrowser(school.send).visit(course.deepLinkingUrl(person));
    assert.equal(page.status, 200, person.name);
    assert.match(page.text, /Vector clocks/);
  }
});

test(["canvas"], "a link is chosen among the class's exercises, however long that takes", async (
  school,
  { course, eve, post },
) => {
  await post("/exercises", { "use-gcounter": "" });
  const browser = createBrowser(school.send);
  const page = await browser.visit(course.deepLinkingUrl(eve));
  assert.doesNotMatch(page.text, /Counters/);
  const count = course.listLinks().length;

  school.advance(20 * 60_000);
  const choice = { link: `to-${LINKED_SLUG}`, [`link-to-${LINKED_SLUG}`]: "on" };
  await browser.submit(await browser.submit(page, { fields: choice }));

  assert.equal(course.listLinks().length, count + 1);
  assert.deepEqual(school.platform.mistakes, []);
});

test(BOTH, "a link to a renamed exercise gets the column that it always got", async (school) => {
  const slug = "two-phase-commit";
  school.exercises.push({ ...school.exercises[0], slug, title: "Two-phase commit" });
  const course = school.platform.addCourse({ title: "New" });
  const teacher = school.platform.addPerson({ name: "Ian Ash" });
  course.enroll(teacher, "teacher");
  const browser = createBrowser(school.send);
  const page = await browser.visit(course.deepLinkingUrl(teacher));

  const choice = { link: `to-${slug}`, [`link-to-${slug}`]: "on" };
  await browser.submit(await browser.submit(page, { fields: choice }));
  course.publish(course.listLinks()[0]);

  assert.deepEqual(course.readGradebook().map(({ label }) => label), ["All or nothing"]);
});

test(["moodle"], "a teacher who switches roles stays a teacher", async (school, course) => {
  const admin = school.platform.addPerson({ name: "Al Admin", isAdministrator: true });
  const readOldRights = await watchRights(course, course.eve);
  for (const person of [course.eve, course.enroll("Ian Ash", "teacher"), admin]) {
    const { page } = await course.launch(person, { hasSwitchedRole: true });
    assert.equal(page.url, `${SITE_URL}/exercises/${LINKED_SLUG}`);
  }
  assert.deepEqual(await course.readRoster(), ["Ada Birch"]);
  assert.equal(await readOldRights(), "change");
});

test(["moodle"], "without the list, a teacher is only an assistant", async (school, course) => {
  const ian = course.enroll("Ian Ash", "teacher");
  school.intercept(({ url }) =>
    url.includes("memberships") ? new Response(null, { status: 503 }) : undefined
  );
  assert.equal(await readRights(course, ian), "look");
  school.intercept(undefined);
  assert.equal(await readRights(course, ian), "change");
});

test(["moodle"], "stand-in names are explained, and replaced", async (school, course) => {
  const { platform } = school;
  platform.setPrivacy({ sharesNames: false, sharesEmails: false });
  const [bob] = [course.enroll("Bob Reed"), course.enroll("Cyd Ray")];
  const dan = platform.addPerson({ name: "Dan Nonumber", id: "77" });
  course.course.enroll(dan, "student");
  await course.launch(bob);
  await course.post("/people", UPDATE);
  const { id } = course.course;
  assert.deepEqual(
    await course.readRoster(),
    ["Ada Birch", `n-bob-${id}`, `n-cyd-${id}`, "Student 77"],
  );
  assert.match(await readNotes(course), /^The platform withholds the names of 4 students/);

  platform.setPrivacy({ sharesNames: true, sharesEmails: true });
  await course.launch(bob);
  assert.ok((await course.readRoster()).includes("Bob Reed"));
  assert.equal((await findLearner(school.db, await course.idOf(bob)))?.name, "Bob Reed");
  await course.post("/people", UPDATE);
  assert.deepEqual(await course.readRoster(), ["Ada Birch", "Bob Reed", "Cyd Ray", "Dan Nonumber"]);
  assert.equal(await readNotes(course), "");
});

test(["canvas"], "a list that was cut is reported, and takes no rights", async (school, course) => {
  school.intercept(({ method, url }) =>
    method === "GET"
      ? Response.json({ members: [] }, { headers: { link: `<${url}>; rel="next"` } })
      : undefined
  );
  await course.post("/people", UPDATE);
  assert.match(await readNotes(course), /^The course.+s list of participants is too long/);
  assert.match(await course.read("/settings"), /Save gradebook settings/);
});

test(["canvas"], "staff who study elsewhere get no solutions there", async (school, course) => {
  const { eve, cohortId } = course;
  const readStatuses = async () => {
    const { browser } = await course.launch(eve);
    const read = async () =>
      (await browser.visit(`${SITE_URL}/exercises/${LINKED_SLUG}/solution`)).status;
    const asStaff = await read();
    const body = new URLSearchParams({ cohort: cohortId });
    await browser.fetch(`${SITE_URL}/student-view`, { method: "POST", body });
    return [asStaff, await read()].map((status) => status === 403 ? "closed" : "open");
  };
  await school.db.updateTable("cohorts").set({ solutions_open: "due" }).execute();
  await school.db.updateTable("cohort_exercises").set({ due_at: "2020-01-01T00:00:00.000Z" })
    .execute();
  assert.deepEqual(await readStatuses(), ["open", "open"]);

  const other = await openSchoolCourse(school, "Other");
  other.course.enroll(eve, "student");
  await other.launch(eve);

  assert.deepEqual(await readStatuses(), ["closed", "closed"]);
});

test(["canvas"], "incomplete launches are refused, and variables ignored", async (_, course) => {
  const prefix = "https://purl.imsglobal.org/spec/lti/claim/";
  const bob = course.enroll("Bob Reed");
  for (const name of ["roles", "resource_link", "target_link_uri"]) {
    const { page } = await course.launch(bob, { claims: { [prefix + name]: undefined } });
    assert.equal(page.status, 400, name);
  }
  const claims = { [`${prefix}lis`]: { person_sourcedid: "$Person.sourcedId" } };
  await course.launch(bob, { claims });
  const html = await course.read("/people/export");
  assert.match(html, /Bob Reed/);
  assert.doesNotMatch(html, /sourcedId/);
});
