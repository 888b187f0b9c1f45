import assert from "node:assert/strict";
import { storeAssistant } from "@/server/classes/cohort_staff.ts";
import { findCohort, listCohorts } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { storeDraft } from "@/tests/support/storage/store_draft.ts";
import { createVisitorHeaders } from "@/tests/server/visitors.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";
import { fillForm } from "@/tests/support/fill_form.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";
import { storeGraded } from "@/tests/support/storage/store_graded.ts";

const { slug, title } = FAKE_EXERCISE;
const DAY_MS = 86_400_000;

/** Creates a class of six: Ada and Bob have passed, Cyd, Dan and Eli fail, and Fay has not begun. */
async function makeClass({ db }: FakeSite): Promise<string> {
  const dueAt = new Date(Date.now() + 3.5 * DAY_MS).toISOString();
  const id = await joinClass(db, "Ada", { slug, solutionsOpen: "never", dueAt });
  for (const name of ["Bob", "Cyd", "Dan", "Eli", "Fay"]) {
    await insertLearnerIfMissing(db, { id: name, name, createdAt: "2026" });
    await joinCohort(db, (await findCohort(db, id))!.join_code, name);
  }
  for (const learnerId of ["Ada", "Bob"]) {
    await storeGraded(db, { learnerId, slug, verdict: "passed" });
  }
  for (const learnerId of ["Cyd", "Dan", "Dan", "Dan"]) {
    await storeGraded(db, { learnerId, slug, failed: ["order"] });
  }
  await storeGraded(db, { learnerId: "Eli", slug, failed: ["votes"] });
  return `/teach/cohorts/${id}`;
}

async function signIn(site: FakeSite, role: "assistant" | "owner") {
  const headers = await createVisitorHeaders(site, role);
  if (role === "assistant") await storeAssistant(site.db, (await listCohorts(site.db))[0].id, role);
  const read = async (path: string) => await (await site.get(path, { headers })).text();
  return {
    read,
    /** Returns the text of the overview's part with this title. */
    async readPart(path: string, label: string): Promise<string> {
      const part = new RegExp(`<section aria-label="${label}.*?</section>`, "s");
      return (await read(path)).match(part)![0].replace(/<[^>]+>/g, " ").replace(/\s+/g, " ");
    },
    send: async (path: string, fields: Record<string, string>) =>
      site.post(path, { headers, body: await fillForm(site.get, path, fields, headers) }),
  };
}

Deno.test("a class opens on what is due, its mistakes and who needs help", () =>
  withFakeSite(async (site) => {
    const home = await makeClass(site);
    const { readPart } = await signIn(site, "owner");

    const due = await readPart(home, "Due next");
    assert.match(
      due,
      new RegExp(`${title} due in 3 days.* 2 of 6 passed , 3 not passed yet , 1 not begun`),
    );
    const mistakes = await readPart(home, "Most common mistakes");
    assert.match(mistakes, /2 programs break .*keeps order.*Cyd ; Dan .*1 program .*votes.*Eli/);
    const help = await readPart(home, "Needs help");
    assert.match(help, /Needs help \(1\) Dan .*3 attempts without progress .*Write to them/);
    assert.match(await readPart(home, "Waiting for staff"), /Nothing is waiting/);
  }));

Deno.test("every staff page shows a member with only a draft as working", () =>
  withFakeSite(async (site) => {
    const home = await makeClass(site);
    const { read, readPart } = await signIn(site, "owner");
    const readMatrix = async (query = "") => JSON.parse(await read(`${home}/matrix?${query}`));
    const readExport = () => read(`${home}/exports/grades?format=json`);
    const [{ revision }, exported] = [await readMatrix(), await readExport()];
    const draft = { slug, source: "//", updatedAt: "2027-01-02T10:00:00.000Z" };
    for (const learnerId of ["Ada", "Cyd", "Fay"]) {
      await storeDraft(site.db, { ...draft, learnerId });
    }
    const later = { language: "python", updatedAt: "2027-01-03T11:00:00.000Z" } as const;
    await storeDraft(site.db, { ...draft, ...later, learnerId: "Fay" });

    assert.notEqual((await readMatrix()).revision, revision);
    assert.equal(await readExport(), exported);
    assert.match(await readPart(home, "Due next"), /3 not passed yet , 1 working $/);
    assert.match(await readPart(home, "Working"), /1 learner in .*Write to them Fay draft changed/);
    const totals = ["only draft", "no draft", "not begun"].map(async (progress) =>
      (await readMatrix(`progress=${progress}`)).total
    );
    assert.deepEqual(await Promise.all(totals), [1, 0, 1]);

    const due_at = new Date(Date.now() - 2.5 * DAY_MS).toISOString();
    await site.db.updateTable("cohort_exercises").set({ due_at }).execute();
    for (const page of ["", `/exercises/${slug}`, "/people?progress=behind", "/learners/Fay"]) {
      const text = (await read(home + page)).replace(/<(script|select).*?<\/\1>|<[^>]+>/gs, "");
      assert.match(text, /3 Jan( 2027)?, \d\d:00/, page);
      assert.doesNotMatch(text, /not begun(?!0)/i, page);
    }
    const [fay] = (await readMatrix("q=Fay")).rows;
    assert.deepEqual(fay.overdue, { [slug]: "nothing submitted, 2 days overdue" });
  }));

Deno.test("every count leads to a list of that many people, also within a section", () =>
  withFakeSite(async (site) => {
    const home = await makeClass(site);
    const { read, send } = await signIn(site, "owner");
    const act = (names: string[], fields: Record<string, string>) =>
      send(`${home}/people/actions`, {
        ...Object.fromEntries(names.map((name) => [`learner-${name}`, "on"])),
        ...fields,
        deed: "save",
      });
    await send(`${home}/people/import`, {
      deed: "import",
      text: "Name,Section\nGil Gray,A\nHal Hart,B",
    });
    await act(["Ada", "Cyd", "Dan"], { action: "section", "new-section": "A" });
    await act(["Cyd"], { action: "excuse", [`excuse-${slug}`]: "on", reason: "Ill" });

    // Passed, not passed yet, not begun (if any), excused, mistakes, not joined.
    for (
      const [query, counts] of [["", [2, 2, 1, 1, 1, 1, 2]], ["?section=A", [1, 1, 1, 1, 1]]]
    ) {
      const links = [
        ...(await read(home + query)).matchAll(/href="([^"]*people\?[^"]*)"[^>]*>(\d+) /g),
      ];
      assert.deepEqual(links.map(([, , count]) => Number(count)), counts);
      for (const [, href, count] of links) {
        const list = await read(href.replaceAll("&amp;", "&"));
        assert.equal(list.match(/name="learner-/g)?.length, Number(count), href);
      }
    }
  }));

Deno.test("the overview shows the due time that applies", () =>
  withFakeSite(async (site) => {
    const home = await makeClass(site);
    const { readPart, send } = await signIn(site, "owner");
    const act = (fields: Record<string, string>) =>
      send(`${home}/people/actions`, { ...fields, deed: "save" });
    const everybody = Object.fromEntries(
      ["Ada", "Bob", "Cyd", "Dan", "Eli", "Fay"].map((name) => [`learner-${name}`, "on"]),
    );
    const extension = { action: "extend", slug, days: "7", reason: "Outage" };

    await act({ ...extension, ...everybody });
    await act({ ...extension, "learner-Ada": "on" });
    assert.match(await readPart(home, "Due next"), /due in 10 days:/);
    await act({ action: "section", ...everybody, "new-section": "A" });
    await act({ action: "section", "learner-Ada": "on", "new-section": "B" });
    assert.match(await readPart(home, "Due next"), /first section due \d.*; last \d/);
    assert.match(await readPart(`${home}?section=B`, "Due next"), /due in 17 days:/);
  }));

Deno.test("a section stays picked from tab to tab, and People finds those without one", () =>
  withFakeSite(async (site) => {
    const home = await makeClass(site);
    const { read, send } = await signIn(site, "owner");
    const move = { action: "section", deed: "save", "new-section": "A+B", "learner-Ada": "on" };
    await send(`${home}/people/actions`, move);

    let html = await read(home);
    for (const text of ["A\\+B", "People", "Ada", "Exercises", "Checkoffs", "Announcements"]) {
      html = await read(html.match(`href="(/teach[^"]*)"[^>]*>${text}<`)![1]);
    }
    assert.deepEqual(html.match(/(?<=<option[^>]*>)[^<]+/g), [
      "Everybody (6)",
      "Section “A+B” (1)",
    ]);
    assert.match(html, /selected>Section/);
    assert.match(await read(`${home}/exports?section=Gone`), /Grades for a gradebook/);
    assert.equal(JSON.parse(await read(`${home}/matrix?progress=no+section`)).total, 5);
  }));

Deno.test("checkoffs wait from the first mark until everybody who passed has been seen", () =>
  withFakeSite(async (site) => {
    const home = await makeClass(site);
    const { readPart, send } = await signIn(site, "assistant");
    const mark = async (learner: string, mark: string) => {
      await send(`${home}/checkoffs/${slug}/${learner}`, { mark });
      return await readPart(home, "Waiting for staff");
    };

    assert.match(await mark("Ada", "explained"), /1 checkoff to hold/);
    assert.match(await mark("Bob", "come back"), /1 checkoff to hold/);
    await site.db.updateTable("checkoffs").set({ mark: "partly" }).execute();
    assert.match(await readPart(home, "Waiting for staff"), /Nothing is waiting/);
  }));

Deno.test("only instructors are offered what only they can do", () =>
  withFakeSite(async (site) => {
    const home = await makeClass(site);
    const owner = await signIn(site, "owner");
    await owner.send(`${home}/people/import`, { deed: "import", text: "Gil Gray\nHal Hart" });

    assert.match(await owner.read(home), /2 people on the roster have not joined/);
    assert.match(await owner.read(`${home}/exports`), /6 students are waiting for confirmation/);
    await site.db.updateTable("roster").set({ account_deleted_at: "2026" }).where(
      "name",
      "=",
      "Gil Gray",
    ).execute();
    assert.match(await owner.read(home), /1 person on the roster has not joined/);
    assert.deepEqual(
      new Set((await owner.read(`${home}/people?progress=not+joined`)).match(/Gil Gray|Hal Hart/g)),
      new Set(["Hal Hart"]),
    );
    const page = await (await signIn(site, "assistant")).read(home);
    assert.match(page, /Show one/);
    assert.doesNotMatch(page, /not joined/);
  }));
