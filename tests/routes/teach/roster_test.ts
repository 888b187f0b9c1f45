import assert from "node:assert/strict";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { createCohort, findCohort } from "@/server/classes/cohorts.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { enqueueSubmission } from "@/server/submissions/queue/queue.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";
import { fillForm } from "@/tests/support/fill_form.ts";
import { readFormFields } from "@/tests/support/read_forms.ts";
import { confirmClaims } from "@/tests/support/storage/confirm_claims.ts";

/** The roster pages of a cohort, with functions that send requests as its instructor. */
interface RosterPages extends FakeSite {
  /** Path of the roster. */
  readonly people: string;
  readonly read: (path: string) => Promise<string>;
  readonly send: (path: string, fields: Record<string, string>) => Promise<Response>;
  /** Sends a file to the import page. */
  readonly upload: (file: Blob) => Promise<Response>;
  readonly join: (...names: string[]) => Promise<void>;
}

async function inCohort(body: (pages: RosterPages) => Promise<void>): Promise<void> {
  await withFakeSite(async (site) => {
    const token = await createInstructorToken(site.dataDir);
    const signedIn = await site.post("/teach/open", { body: new URLSearchParams({ token }) });
    const cookie = signedIn.headers.getSetCookie().map((text) => text.split(";")[0]).join("; ");
    const headers = { cookie };
    const id = await createCohort(
      site.db,
      {
        name: "Autumn",
        timeZone: "UTC",
        lateRule: "mark",
        latePercent: 10,
        hiddenNames: "all",
        solutionsOpen: "passed",
      },
      { actorId: "teacher", slugs: [] },
    );
    await body({
      ...site,
      people: `/teach/cohorts/${id}/people`,
      read: async (path) => await (await site.get(path, { headers })).text(),
      send: async (path, fields) =>
        site.post(path, { headers, body: await fillForm(site.get, path, fields, headers) }),
      upload(file) {
        const form = new FormData();
        form.set("file", file);
        return site.post(`/teach/cohorts/${id}/people/import`, { headers, body: form });
      },
      async join(...names) {
        const { join_code } = (await findCohort(site.db, id))!;
        for (const name of names) {
          await insertLearnerIfMissing(site.db, { id: name, name, createdAt: "2026" });
          await joinCohort(site.db, join_code, name);
        }
      },
    });
  });
}

/** Uploads a file, and confirms the preview. */
async function importFile({ send, upload, people }: RosterPages, file: Blob): Promise<void> {
  const preview = await upload(file);
  assert.equal(preview.status, 200);
  const fields = readFormFields(await preview.text(), "packed");
  const imported = await send(`${people}/import`, { ...fields, deed: "import" });
  assert.equal(imported.status, 303);
}

/** Returns the rows of the exported roster, without the times of joining. */
async function exportRoster({ read, people }: RosterPages): Promise<string[]> {
  const lines = (await read(`${people}/export`)).trim().split("\r\n").slice(1);
  return lines.map((line) => line.replace(/\d{4}-\d\d-\d\dT[^,]*/, "joined").replace(/,$/, ""));
}

Deno.test("the file from the preview is imported unchanged", () =>
  inCohort(async (pages) => {
    const text = "\uFEFFName;E-Mail\r\nJörg Weiß;jweiss@uni.example\r\n";
    const utf16 = Uint16Array.from(text, (letter) => letter.charCodeAt(0));

    await importFile(pages, new Blob([utf16]));

    assert.deepEqual(await exportRoster(pages), ["Jörg Weiß,jweiss@uni.example,,,"]);
  }));

Deno.test("learners who joined before the roster was imported are recognized, and listed once", () =>
  inCohort(async (pages) => {
    await pages.join("Jörg Weiß", "Siobhán O’Neill", "Ada Byron");

    await importFile(
      pages,
      new Blob([
        'Name,Email,Student number\n"Weiß, Jörg",,s1\n"O\'Neill, Siobhán",,s2\nBob Ray,,s3\n',
      ]),
    );
    await confirmClaims(pages.db, pages.people.split("/")[3]);

    assert.deepEqual(await exportRoster(pages), [
      "Ada Byron,,Ada Byron,joined,",
      "Bob Ray,,,,s3",
      '"O\'Neill, Siobhán",,Siobhán O’Neill,joined,s2',
      '"Weiß, Jörg",,Jörg Weiß,joined,s1',
    ]);
  }));

Deno.test("a roster can have 16 MiB, and a larger one is rejected with the limit", () =>
  inCohort(async ({ upload }) => {
    const line = (index: number) => `Ada ${index},${"8.00,".repeat(2_000)}\n`;
    const megabyte = Array.from({ length: 100 }, (_, index) => line(index)).join("");
    const tooLarge = new Blob([new Uint8Array(16 * 1024 * 1024)]);

    const read = await upload(new Blob(["name\n", megabyte]));
    const refused = await upload(tooLarge);

    assert.match(await read.text(), /100 new people/);
    assert.equal(refused.status, 413);
    assert.match(await refused.text(), /the limit is 16 MiB/);
  }));

Deno.test("the preview shows how columns were understood, and applies corrections", () =>
  inCohort(async ({ send, upload, people }) => {
    const file = new Blob(["Who,Pseudonym\nAda Byron,Countess\n"]);

    const preview = await (await upload(file)).text();
    const packed = /name="packed" value="([^"]+)"/.exec(preview)![1];
    const changedPreview = await send(`${people}/import`, { packed, titleLine: "1", name: "1" });

    assert.match(preview, /The file has no row of titles, so check the columns/);
    const html = await changedPreview.text();
    assert.match(html, /full name from (?:"|&quot;)Pseudonym/);
    assert.match(html, /1 new person/);
    assert.match(html, /<td[^>]*><bdi[^>]*>Countess/);
    const titles = await send(`${people}/import`, { text: "name,email\n" });
    assert.match(await titles.text(), /No people found/);
    const numbers = await send(`${people}/import`, {
      text: "student number,email\n1,a@x.example\n",
    });
    assert.match(await numbers.text(), /No column of names was recognized/);
    assert.equal((await send(`${people}/import`, { text: "" })).status, 422);
    assert.equal((await send(`${people}/import`, { packed: "junk" })).status, 400);
  }));

Deno.test("the preview shows whose student number a person has", () =>
  inCohort(async (pages) => {
    await importFile(pages, new Blob(["name,student number\nAda Byron,s17\n"]));

    const text = "name,student number\nBob Reed,s17\n";
    const preview = await pages.send(`${pages.people}/import`, { text });

    assert.match(await preview.text(), /exists as Ada Byron/);
  }));

/** Returns the path of a person's page from the link in the roster. */
async function findPerson({ read, people }: RosterPages, name: string): Promise<string> {
  const link = (await read(people)).match(/<a [^>]*>/g)!
    .find((each) => each.includes(`aria-label="Edit ${name}"`));
  assert.ok(link, name);
  return /href="([^"]+)"/.exec(link)![1];
}

Deno.test("an instructor can correct every person of a roster, even members who were not on it", () =>
  inCohort(async (pages) => {
    const { send } = pages;
    await importFile(pages, new Blob(["name,email\nAnn,ann@uni.example\n"]));
    await pages.join("max");
    const entry = { action: "change", name: "Ann Lee", email: "ann.lee@uni.example" };

    const ann = await findPerson(pages, "Ann");
    const refused = await send(ann, { ...entry, email: "ann.lee" });
    assert.equal(refused.status, 422);
    assert.match(await refused.text(), /value="ann.lee"[^]*is not an e-mail address/);
    await send(ann, { ...entry, studentNumber: "s1" });
    const max = await findPerson(pages, "max");
    const takenAddress = await send(max, {
      ...entry,
      name: "Max Frei",
      email: "Ann.Lee@uni.example",
    });
    assert.equal(takenAddress.status, 422);
    assert.match(await takenAddress.text(), /Ann Lee has this e-mail address already/);
    await send(max, { ...entry, name: "Max Frei", email: "" });

    assert.deepEqual(await exportRoster(pages), [
      "Ann Lee,ann.lee@uni.example,,,s1",
      "Max Frei,,max,joined,",
    ]);
  }));

Deno.test("two rows of one person are merged, and a wrong match is separated again", () =>
  inCohort(async (pages) => {
    const { send, people } = pages;
    await importFile(
      pages,
      new Blob(["name,email,student number\nMaximilian Frei,max@x.example,\n"]),
    );
    await importFile(pages, new Blob(["name,email,student number\nMax Frei,,s1\n"]));
    await pages.join("max", "Eve");
    const keyOf = async (name: string) => (await findPerson(pages, name)).split("/").at(-1)!;

    const first = await findPerson(pages, "Maximilian Frei");
    await send(first, { action: "merge", other: await keyOf("Max Frei") });
    await send(await findPerson(pages, "max"), {
      action: "merge",
      other: await keyOf("Maximilian Frei"),
    });
    const merged = "Maximilian Frei,max@x.example,max,joined,s1";
    assert.deepEqual(await exportRoster(pages), ["Eve,,Eve,joined,", merged]);

    await send(first, { action: "separate" });
    assert.deepEqual(await exportRoster(pages), [
      "Eve,,Eve,joined,",
      "max,,max,joined,",
      "Maximilian Frei,max@x.example,,,s1",
    ]);
    assert.match(await pages.read(people), /3<\/span> people, 1 not joined/);
  }));

Deno.test("an instructor can remove every person of a roster, and learners keep their submissions", () =>
  inCohort(async (pages) => {
    const { send, db } = pages;
    await pages.join("Ann", "Bob");
    const work = {
      slug: FAKE_EXERCISE.slug,
      source: "let a;",
      createdAt: "2026-11-25T10:00:00.000Z",
    };
    await enqueueSubmission(db, { id: "s1", learnerId: "Ann", learnerName: "Ann", ...work });
    await importFile(pages, new Blob(["name\nAnn\nCyd\n"]));
    await confirmClaims(db, pages.people.split("/")[3]);

    for (const name of ["Ann", "Bob", "Cyd"]) {
      const address = await findPerson(pages, name);
      assert.equal((await send(address, { action: "remove" })).status, 303);
      assert.match(await pages.read(address), /not on the roster any more/);
    }

    assert.deepEqual(await exportRoster(pages), []);
    const submissions = await db.selectFrom("submissions").select("learner_id").execute();
    assert.deepEqual(submissions.map(({ learner_id }) => learner_id), ["Ann"]);
  }));
