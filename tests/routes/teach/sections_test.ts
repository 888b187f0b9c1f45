import assert from "node:assert/strict";
import { readSchedule } from "@/server/classes/due_times/schedule.ts";
import { listPeople } from "@/server/classes/roster/list_people.ts";
import { setSection } from "@/server/classes/sections/change_sections.ts";
import { readSectionTimes } from "@/server/classes/sections/sections.ts";
import { createVisitorHeaders } from "@/tests/server/visitors.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";
import { agreeToLosses, fillForm } from "@/tests/support/fill_form.ts";
import { readFormFields } from "@/tests/support/read_forms.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";
import { storeGraded } from "@/tests/support/storage/store_graded.ts";
import { confirmClaims } from "@/tests/support/storage/confirm_claims.ts";

type Fields = Readonly<Record<string, string>>;

const { slug } = FAKE_EXERCISE;
const [PAST, DUE, LATER] = ["2020-01-01T10:00", "2090-01-01T10:00", "2090-01-02T10:00"];
const LAB_TIME = `section-0-${slug}`;

/** Opens a class that refuses late work. Ada is in "Lab T", and has just passed. */
async function openClass(site: FakeSite) {
  const { db } = site;
  const id = await joinClass(db, "ada", { slug, solutionsOpen: "due", dueAt: `${DUE}:00.000Z` });
  await db.updateTable("cohorts").set({ late_rule: "refuse" }).execute();
  await setSection(db, id, { personIds: ["ada"], section: "Lab T" }, { actorId: "owner" });
  await storeGraded(db, { learnerId: "ada", slug, verdict: "passed" });
  const headers = await createVisitorHeaders(site, "owner");
  const read = async (page: string) =>
    await (await site.get(`/teach/cohorts/${id}/${page}`, { headers })).text();
  const send = async (page: string, fields: Fields) => {
    const url = `/teach/cohorts/${id}/${page}`;
    const body = await fillForm(site.get, url, fields, headers);
    return await (await site.post(url, { headers, body })).text();
  };
  const saveTimes = async (edits: Fields, html?: string) =>
    send("exercises", { ...readFormFields(html ?? await read("exercises"), "Save all"), ...edits });
  const readScore = async () => (await db.selectFrom("standings").selectAll().execute())[0].score;
  return { db, id, read, send, saveTimes, readScore };
}

function testInClass(
  name: string,
  body: (pages: Awaited<ReturnType<typeof openClass>>) => unknown,
) {
  Deno.test(name, () => withFakeSite(async (site) => void await body(await openClass(site))));
}

testInClass("a section's due time asks before it lowers a score, and notifies", async (pages) => {
  const { db, saveTimes, readScore } = pages;
  const question = await saveTimes({ [LAB_TIME]: PAST });
  assert.match(question, /Lower 1 score\?/);
  assert.equal(await readScore(), 100);
  await saveTimes({}, question);
  assert.equal(await readScore(), 0);
  const [{ text }] = await db.selectFrom("notifications").select("text").execute();
  assert.match(text, /Now due 1 Jan 2020/);
  await saveTimes({ [LAB_TIME]: "" });
  assert.equal(await readScore(), 100);
});

testInClass(
  "a section's due time is checked, moved and dropped with the class's",
  async (pages) => {
    const { db, id, read, saveTimes } = pages;
    const stalePage = await read("exercises");
    await saveTimes({ [LAB_TIME]: LATER });
    assert.match(
      await saveTimes({ [`use-${slug}`]: "" }, stalePage),
      /Saved now.*Lab T: 2090-01-02/s,
    );
    assert.match(await saveTimes({ [`due-${slug}`]: "" }), /the class needs one too/);
    const postponed = { [`opens-${slug}`]: LATER, [`due-${slug}`]: "2091-01-01T10:00" };
    assert.match(await saveTimes(postponed), /due before it opens/);
    await saveTimes({}, await read(`exercises?from=${id}&days=7`));
    assert.equal((await readSchedule(db, id)).dueTimeOf("ada", slug), "2090-01-09T10:00:00.000Z");
    await saveTimes({}, await saveTimes({ [`use-${slug}`]: "" }));
    assert.deepEqual(await readSectionTimes(db, id), []);
  },
);

testInClass("copied times include sections that the class does not have yet", async (pages) => {
  const { db, id, read, saveTimes } = pages;
  const oldId = await joinClass(db, "bob", { slug, solutionsOpen: "due", dueAt: `${DUE}:00.000Z` });
  const time = { cohort_id: oldId, section: "Lab F", slug, due_at: `${LATER}:00.000Z` };
  await db.insertInto("section_due_times").values(time).execute();
  await saveTimes({}, await read(`exercises?from=${oldId}&days=7`));
  const { sectionDueTime } = await readSchedule(db, id);
  assert.equal(sectionDueTime("Lab F", slug), "2090-01-09T10:00:00.000Z");
});

for (
  const [page, move] of [
    ["people/import", { deed: "import", text: "name,section\nada,Early" }],
    ["people/ada", { action: "change", name: "ada", section: " Early " }],
  ] as const
) {
  testInClass(`${page} asks before a new section lowers a score`, async (pages) => {
    const { db, id, read, send, saveTimes, readScore } = pages;
    await send("people/import", { deed: "import", text: "name\nada" });
    await confirmClaims(db, id);
    await saveTimes({ "section-0": "Early", [LAB_TIME]: PAST });
    assert.match(await read("exercises"), /Empty sections with due times: &quot;Early&quot;/);
    const question = await send(page, move);
    assert.match(question, /Lower 1 score\?/);
    assert.equal(await readScore(), 100);
    await send(page, agreeToLosses(question));
    assert.equal(await readScore(), 0);

    await send("people/ada", { action: "change", name: "Ada", section: "Early" });
    await send("people/import", { deed: "import", text: "name\nAda" });
    assert.equal(await readScore(), 0, "a file without sections moves nobody");
    await send("people/ada", { action: "separate" });
    assert.equal(await readScore(), 100);
    assert.equal((await listPeople(db, id)).find(({ entryId }) => entryId)?.section, "Early");
  });

  for (const [late_rule, becomes] of [["refuse", "closed"], ["percent", "overdue"]] as const) {
    testInClass(`${page} asks before a new section leaves work ${becomes}`, async (pages) => {
      const { db, id, send, saveTimes } = pages;
      await send("people/import", { deed: "import", text: "name\nada" });
      await confirmClaims(db, id);
      await saveTimes({ "section-0": "Early", [LAB_TIME]: PAST });
      await db.updateTable("cohorts").set({ late_rule }).execute();
      await db.deleteFrom("standings").execute();
      const readSection = async () => (await readSchedule(db, id)).sectionOf("ada");

      const question = await send(page, move);

      assert.match(
        question,
        new RegExp(`Cut short 1 exercise\\?.*ada</bdi>, .*: ${becomes}<`, "s"),
      );
      assert.equal(await readSection(), "Lab T");
      await send(page, agreeToLosses(question));
      assert.equal(await readSection(), "Early");
    });
  }
}

testInClass("the roster's export reads back, and its preview shows moves", async (pages) => {
  const text = await pages.read("people/export");
  await pages.send("people/import", { text, deed: "import" });
  await confirmClaims(pages.db, pages.id);
  await pages.send("people/ada", { action: "change", name: "ada", section: "B" });
  assert.match(await pages.send("people/import", { text }), /moves from B to Lab T/);
});

testInClass(
  "a column with too many sections is read only if chosen, and refused",
  async (pages) => {
    const rows = Array.from({ length: 101 }, (_, index) => `Bo Li,${index}@uni.example,G${index}`);
    const text = ["name,email,group", ...rows].join("\n");
    assert.match(await pages.send("people/import", { text }), /cannot be used for sections/);
    const chosen = { text, deed: "import", titleLine: "1", name: "0", email: "1", section: "2" };
    assert.match(await pages.send("people/import", chosen), /at most 100 sections/);
    await pages.send("people/import", { text, deed: "import" });
    assert.equal((await listPeople(pages.db, pages.id)).length, 102);
  },
);
