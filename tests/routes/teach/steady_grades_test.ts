/** Archiving, new section names and assistants move no grade behind the instructor's back. */
import assert from "node:assert/strict";
import { storeInstructor } from "@/server/classes/cohort_instructors.ts";
import { storeAssistant } from "@/server/classes/cohort_staff.ts";
import { listExtensions } from "@/server/classes/due_times/learner_due_time.ts";
import { listGrades } from "@/server/classes/grades/grades.ts";
import { readSectionTimes } from "@/server/classes/sections/sections.ts";
import { FAKE_EXERCISE } from "@/tests/server/with_fake_site.ts";
import { stopClock } from "@/tests/support/stop_clock.ts";
import { readFormFields } from "@/tests/support/read_forms.ts";
import { inClass } from "./in_class.ts";

const { slug } = FAKE_EXERCISE;

Deno.test("work after archiving counts only after a restore, which names its authors first", async () => {
  using clock = stopClock(Date.parse("2020-01-21T09:00Z"));
  await inClass(async ({ db, id, ask, passOn }) => {
    await ask("/settings", { deed: "archive" });
    assert.doesNotMatch((await ask("/settings")).html, /Restoring can change/);
    clock.nowMs = Date.parse("2020-01-21T11:00Z");
    await ask("/settings", { deed: "archive" });
    await passOn(21);

    assert.equal((await listGrades(db, id))[0].score, 0);
    assert.match((await ask("/learners/ada")).html, /after the class was archived/);
    assert.match(
      (await ask("/settings")).html,
      /Restoring can change the grades of <bdi[^>]*>ada</,
    );
    await ask("/settings", { deed: "unarchive" });
    assert.equal((await listGrades(db, id))[0].score, 100);
  });
});

for (const role of ["assistant", "instructor", "owner"] as const) {
  Deno.test(`an archived class keeps the grade of a student who becomes an ${role}`, async () => {
    await inClass(async ({ db, id, ask, passOn }) => {
      await passOn(19);
      await ask("/settings", { deed: "archive" });
      const grades = await listGrades(db, id);
      assert.equal(grades[0].score, 100);
      await db.updateTable("learners").set({ role }).where("id", "=", "ada").execute();
      if (role === "assistant") await storeAssistant(db, id, "ada");
      if (role === "instructor") await storeInstructor(db, id, "ada");
      await ask("/settings", { deed: "archive" });
      assert.deepEqual(await listGrades(db, id), grades);

      assert.match((await ask("/settings")).html, /Restoring hides the grades of <bdi[^>]*>ada</);
      for (const deed of ["unarchive", "archive"]) {
        await ask("/settings", { deed });
        assert.deepEqual(await listGrades(db, id), grades.slice(1));
      }
    });
  });
}

/** Sections of five students in a newer file, where "-" leaves one out. They were in A A A B B. */
const NEWER_FILES = [
  ["X X X Y Y", "X 25, Y 22", /“X” gets the due times of “A”/],
  ["X X - B B", "A 25, B 22, X 25", /“X” gets the due times/],
  ["X X Y Y Y", "X 25, Y 22", /“Y”, which has 1 earlier due time than “A”: Cy Doe\./],
  ["X X A B B", "A 25, B 22", /“X”, which has 1 earlier due time than “A”/],
  ["X - - - -", "A 25, B 22", /1 earlier due time than “A”: Al Doe\./],
  ["X X X X X", "A 25, B 22", /1 earlier due time than “B”/],
  ["a a a b b", "A 25, B 22", /Section: A/],
  ["A A A A A", "A 25, B 22", /1 later due time than “B”/],
] as const;

function writeRoster(sections: string): string {
  const lines = sections.split(" ").flatMap((section, index) =>
    section === "-" ? [] : `${["Al", "Bo", "Cy", "Di", "Ed"][index]} Doe,${section}`
  );
  return ["Name,Section", ...lines].join("\n");
}

for (const [sections, expected, preview] of NEWER_FILES) {
  Deno.test(`a roster with the sections ${sections} leaves the due days ${expected}`, () =>
    inClass(async ({ db, id, ask }) => {
      await ask("/people/import", { text: writeRoster("A A A B B"), deed: "import" });
      await db.insertInto("section_due_times").values([
        { cohort_id: id, slug, section: "A", due_at: "2020-01-25T12:00:00.000Z" },
        { cohort_id: id, slug, section: "B", due_at: "2020-01-22T12:00:00.000Z" },
      ]).execute();
      const text = writeRoster(sections);

      assert.match((await ask("/people/import", { text })).html, preview);
      await ask("/people/import", { text, deed: "import" });

      const days = (await readSectionTimes(db, id))
        .map(({ section, due_at }) => `${section} ${new Date(due_at).getUTCDate()}`);
      assert.equal(days.sort().join(", "), expected);
    }));
}

Deno.test("an assistant removes no instructor's extension, and extends no group unnoticed", () =>
  inClass(async ({ db, id, ask, signIn, unread }) => {
    const assist = await signIn("assistant");
    await storeAssistant(db, id, "assistant");
    const extendAll = async (send: typeof ask) => {
      const form = readFormFields(
        (await send("/people/actions?action=extend&all=on")).html,
        "days",
      );
      await send("/people/actions", { ...form, deed: "save", days: "5", reason: "Outage" });
    };
    await extendAll(ask);
    const given = await listExtensions(db, {});

    for (const together of ["", "yes"]) {
      assert.equal((await assist("/extensions", { remove: given[0].id, together })).status, 403);
    }
    assert.deepEqual(await listExtensions(db, {}), given);
    assert.doesNotMatch((await assist("/extensions")).html, /name="remove"/);

    await db.insertInto("cohort_instructors")
      .values({ cohort_id: id, learner_id: "owner", added_at: "" }).execute();
    await extendAll(assist);
    assert.equal(await unread("owner"), "An assistant gave 2 people more time");
  }));
