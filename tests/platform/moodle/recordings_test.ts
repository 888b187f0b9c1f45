import assert from "node:assert/strict";
import type { Course, Role } from "../create_platform.ts";
import type { Unchecked } from "../http.ts";
import { DEEP_LINKING_CLAIM, GRADES_CLAIM, LTI_CLAIM } from "../lti_names.ts";
import { ITEM, setUpCourse, setUpPlatform, TOOL_URL } from "../set_up_course.ts";

type SetUp = ReturnType<typeof setUpPlatform>;

async function readRecording(name: string): Promise<Unchecked> {
  return JSON.parse(await Deno.readTextFile(`tests/platform/recordings/${name}.json`));
}

/** Sends the recorded requests at their times, and compares the answers. */
async function replay(
  { platform, clock, call }: SetUp,
  exchanges: Unchecked[],
  day = "2026-12-25",
): Promise<void> {
  assert.notEqual(exchanges.length, 0);
  for (const { time, method, path, request, status, response } of exchanges) {
    clock.time = Date.parse(`${day}T${time}Z`);
    const answer = await call(method, platform.issuer + path, request);
    assert.deepEqual([time, answer.status, answer.body], [time, status, response]);
  }
  assert.deepEqual(platform.mistakes, []);
}

/** Removes the values that Moodle draws at random. */
function dropRandomValues(claims: object): unknown {
  const text = JSON.stringify({ ...claims, nonce: undefined });
  return JSON.parse(text.replaceAll(/(sesskey=|launchid\\":|hash\\":\\")\w+/g, "$1"));
}

function addExercise(
  course: Course,
  resourceId: string,
  columnId: string,
  title = "",
  id?: string,
) {
  const lineItem = { scoreMaximum: 100, resourceId };
  return course.addLink({ url: TOOL_URL, title, lineItem }, { id, columnId });
}

Deno.test("Moodle describes itself and registers a tool as recorded", async () => {
  const { platform, fetchJson } = setUpPlatform("moodle");
  const query = new URL(platform.registrationUrl(TOOL_URL)).searchParams;
  const [configuration, registration] = await readRecording("registration");

  const described = await fetchJson(query.get("openid_configuration")!);
  const registered = await fetchJson(described.body.registration_endpoint, {
    method: "POST",
    headers: { authorization: `Bearer ${query.get("registration_token")}` },
    body: JSON.stringify(registration.request),
  });

  assert.deepEqual(described.body, configuration.response);
  assert.deepEqual(registered.body, registration.response);
});

const ROLES: Record<string, Role | undefined> = {
  "teacher choosing links": "teacher",
  "non-editing teacher": "assistant",
  "student": "student",
  "student without name and address": "student",
  "teacher with a switched role": "teacher",
  "administrator": undefined,
};

for (const [title, role] of Object.entries(ROLES)) {
  Deno.test(`Moodle sends the recorded claims: ${title}`, async () => {
    const { platform, clock, launch } = setUpPlatform("moodle");
    const recorded = (await readRecording("launches"))[title];
    const claim = (name: string) => recorded[LTI_CLAIM + name];
    const course = platform.addCourse(claim("context"));
    const person = platform.addPerson({
      id: recorded.sub,
      name: recorded.name ?? "Ada Cedar",
      email: recorded.email ?? "s20@uni.example",
      username: claim("ext").user_username ?? "s20",
      number: claim("lis").person_sourcedid || undefined,
      isAdministrator: role === undefined,
    });
    if (role) course.enroll(person, role);
    if (title.includes("without")) platform.setPrivacy({ sharesNames: false, sharesEmails: false });
    const link = claim("resource_link") && course.addLink(
      { ...ITEM, url: claim("target_link_uri"), title: claim("resource_link").title },
      {
        id: claim("resource_link").id,
        columnId: recorded[GRADES_CLAIM].lineitem.match(/lineitems\/(\d+)/)[1],
      },
    );
    clock.time = recorded.iat * 1000;

    const claims = await launch(
      link
        ? course.launchUrl(person, link, { hasSwitchedRole: title.includes("switched") })
        : course.deepLinkingUrl(person),
    );

    assert.deepEqual(dropRandomValues(claims), dropRandomValues(recorded));
  });
}

Deno.test("Moodle makes an activity with a column of the recorded choice", async () => {
  const { course, chooseLinks } = setUpCourse("moodle");
  const items = (await readRecording("deep_linking"))[`${DEEP_LINKING_CLAIM}content_items`];

  const { status } = await chooseLinks(items, 10 * 60_000);

  const { label, resourceId, owner, link } = course.readGradebook()[1];
  assert.equal(status, 200);
  assert.deepEqual(
    [label, resourceId, owner, link?.url, link?.isPublished],
    [ITEM.title, "gcounter", "link", ITEM.url, true],
  );
});

for (const privacy of ["shared", "private"]) {
  Deno.test(`Moodle lists the recorded members: ${privacy}`, async () => {
    const setUp = setUpPlatform("moodle");
    const { platform } = setUp;
    const recorded = (await readRecording("members"))[privacy];
    const course = platform.addCourse(recorded.response.context);
    const isShared = privacy === "shared";
    platform.setPrivacy({ sharesNames: isShared, sharesEmails: isShared });
    const staff: Record<string, Role> = { 3: "teacher", 5: "assistant" };
    for (const member of recorded.response.members.toReversed()) {
      const person = platform.addPerson({
        id: member.user_id,
        name: member.name ?? "Withheld",
        givenName: member.given_name ?? "Ada",
        familyName: member.family_name ?? (member.user_id === "3" ? "Müller-Åström" : "Cedar"),
        email: member.email ?? "withheld@uni.example",
        username: member.ext_user_username,
        number: member.lis_person_sourcedid,
      });
      course.enroll(person, staff[person.id] ?? "student");
    }
    const suspended = platform.addPerson({ id: "62", name: "Hana Fir" });
    course.enroll(suspended, "student");
    course.suspend(suspended);

    await replay(setUp, [recorded]);
  });
}

Deno.test("Moodle answers as recorded with overrides, locks and a deleted activity", async () => {
  const setUp = setUpPlatform("moodle");
  const { platform } = setUp;
  const recorded: Unchecked[] = await readRecording("one_course");
  const replayUntil = (end: string) =>
    replay(setUp, recorded.splice(0, recorded.filter(({ time }) => time < end).length));
  const course = platform.addCourse({ id: "2", title: "Distributed Systems" });
  const [jorg, zoe] = ["6", "7"].map((id) => platform.addPerson({ id, name: "A Student" }));
  for (const student of [jorg, zoe]) course.enroll(student, "student");
  const counter = addExercise(course, "gcounter", "2");
  addExercise(course, "lamport-clock", "4");
  const vectorClock = addExercise(course, "vector-clock", "5", "Vector clocks", "3");
  addExercise(course, "raft-kv", "29");
  const read = (id: string) => course.readGradebook().find((column) => column.id === id)!.grades;

  await replayUntil("19:15:20");
  course.gradeByHand({ id: "2" }, zoe, { points: 42, comment: "See me" });
  course.gradeByHand({ id: "30" }, jorg, { points: 60, comment: "Copied: see me" });
  course.lock({ id: "4" }, jorg);
  course.lock({ id: "5" });
  await replayUntil("19:16:30");
  const override = { points: 42, comment: "See me", isOverridden: true, isByHand: true };
  assert.deepEqual(read("2")[zoe.id], override);
  assert.deepEqual(read("30")[jorg.id], { points: 95, comment: undefined, isOverridden: false });

  addExercise(course, "pncounter", "36");
  course.duplicateLink(counter);
  course.unlock({ id: "4" }, jorg);
  course.deleteLink(vectorClock);
  await replayUntil("19:30:00");
  const points = ["2", "37", "30", "36", "4"].map((id) => read(id)[jorg.id].points);
  assert.deepEqual(points, [100, 77, 95, 78, 50]);

  await replayUntil("24:00:00");
  assert.equal(read("30")[jorg.id].points, undefined);
});

Deno.test("Moodle answers as recorded for other courses' students and repeated scores", async () => {
  const setUp = setUpPlatform("moodle");
  const { platform } = setUp;
  const [french, seminar, summer] = ["3", "4", "5"].map((id) =>
    platform.addCourse({ id, title: id })
  );
  const person = (id: string) => platform.addPerson({ id, name: "A Person" });
  french.enroll(person("4"), "teacher");
  seminar.enroll(person("25"), "student");
  for (const id of ["6", "35"]) summer.enroll(person(id), "student");
  addExercise(french, "gcounter", "11");
  addExercise(seminar, "gcounter", "7");
  addExercise(summer, "gcounter", "32");
  addExercise(summer, "pncounter", "38");

  await replay(setUp, await readRecording("two_courses"));
});

Deno.test("Moodle answers as recorded with a returning student and a changed link", async () => {
  const setUp = setUpPlatform("moodle");
  const { platform } = setUp;
  const recorded: Unchecked[] = await readRecording("changed_columns");
  const replayUntil = (end: string) =>
    replay(
      setUp,
      recorded.splice(0, recorded.filter(({ time }) => time < end).length),
      "2026-12-27",
    );
  const course = platform.addCourse({ id: "2", title: "Distributed Systems" });
  const students = ["5", "6", "7", "8"].map((id) => platform.addPerson({ id, name: "A Student" }));
  const [, , locked, returning] = students;
  for (const student of students) course.enroll(student, "student");
  const lamport = addExercise(course, "lamport-clock", "2", "Lamport clocks");
  addExercise(course, "vector-clock", "3", "Vector clocks");
  const counter = addExercise(course, "gcounter", "4", "A counter that only grows");
  const read = (id: string) => {
    const { grades } = course.readGradebook().find((column) => column.id === id)!;
    return students.map(({ id }) => grades[id]?.points);
  };

  await replayUntil("08:43:35");
  course.unenroll(returning);
  course.lock({ id: "3" }, locked);
  await replayUntil("08:44:00");
  course.lock({ id: "6" });
  const copy = course.duplicateLink(counter);
  addExercise(course, "pncounter", "8", "A counter that goes up and down");
  await replayUntil("08:45:00");
  course.enroll(returning, "student");
  course.unlock({ id: "3" }, locked);
  await replayUntil("08:45:30");
  assert.deepEqual(read("4"), [100, 100, undefined, undefined]);

  const lineItem = { scoreMaximum: 100, resourceId: "raft-election" };
  course.changeLink(copy, { url: TOOL_URL, title: "Raft: electing a leader", lineItem });
  await replayUntil("08:45:50");
  assert.deepEqual(read("7"), [100, 100, 77, 55]);

  await replayUntil("08:46:00");
  course.deleteLink(lamport);
  await replayUntil("24:00:00");
  assert.deepEqual(read("7"), [undefined, 20, undefined, undefined]);
});
