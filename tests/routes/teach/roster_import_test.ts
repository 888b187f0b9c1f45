import assert from "node:assert/strict";
import { writeXlsx } from "hucre/xlsx";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { listCohorts } from "@/server/classes/cohorts.ts";
import { importRoster, listRoster, type RosterEntry } from "@/server/classes/roster/roster.ts";
import { withFakeSite } from "@/tests/server/with_fake_site.ts";
import { readFormFields } from "@/tests/support/read_forms.ts";

interface ImportPage {
  /** Sends the form of the import page, and returns the status and the HTML. */
  readonly send: (fields: Record<string, string | Blob>) => Promise<[number, string]>;
  /** Returns the stored roster as "name|address|number". */
  readonly listStored: () => Promise<string[]>;
}

const SETTINGS = {
  name: "Autumn",
  timeZone: "UTC",
  lateRule: "mark",
  latePercent: "10",
  hiddenNames: "all",
  solutionsOpen: "passed",
};

function withRoster(people: RosterEntry[], body: (page: ImportPage) => Promise<void>) {
  return withFakeSite(async ({ post, db, dataDir }) => {
    const token = await createInstructorToken(dataDir);
    const signedIn = await post("/teach/open", { body: new URLSearchParams({ token }) });
    const cookie = signedIn.headers.getSetCookie().map((text) => text.split(";")[0]).join("; ");
    const headers = { cookie };
    await post("/teach/cohorts/new", { headers, body: new URLSearchParams(SETTINGS) });
    const [{ id }] = await listCohorts(db);
    await importRoster(db, id, people, "eve");
    await body({
      async send(fields) {
        const body = new FormData();
        for (const [name, value] of Object.entries(fields)) body.set(name, value);
        const response = await post(`/teach/cohorts/${id}/people/import`, { headers, body });
        return [response.status, await response.text()];
      },
      listStored: async () =>
        (await listRoster(db, id)).map((row) => `${row.name}|${row.email}|${row.student_number}`),
    });
  });
}

const ANN = { name: "Ann Roth", email: "old@uni.example", studentNumber: "#700101" };

Deno.test("a newer list replaces a known person's address, and the preview shows both", () =>
  withRoster([ANN], async ({ send, listStored }) => {
    const text = "name,email,student number\nAnn Roth,new@uni.example,0700101";

    const [, preview] = await send({ text });
    assert.match(preview, /changes from old@uni.example to new@uni.example/);
    await send({ ...readFormFields(preview, "packed"), deed: "import" });

    assert.deepEqual(await listStored(), ["Ann Roth|new@uni.example|0700101"]);
  }));

Deno.test("an import takes nobody's address away for somebody else", () =>
  withRoster([ANN, { name: "Bob Ray", email: "bob@uni.example" }], async ({ send }) => {
    const [, html] = await send({ text: "name,email,student id\nAnn Roth,bob@uni.example,700101" });

    assert.match(html, /Bob Ray on the roster has the address bob@uni.example/);
    assert.doesNotMatch(html, /address changes/);
  }));

Deno.test("another person with a known number is added, and the preview says so", () =>
  withRoster([ANN], async ({ send, listStored }) => {
    const text = "name,student number\nLena Berg,700101";

    const [, preview] = await send({ text });
    assert.match(
      preview,
      /Line 2: .*Ann Roth on the roster has the same student/,
    );
    await send({ ...readFormFields(preview, "packed"), deed: "import" });

    assert.equal((await listStored()).length, 2);
  }));

Deno.test("choosing another sheet discards the columns of the sheet before", () =>
  withRoster([], async ({ send, listStored }) => {
    const bytes = await writeXlsx({
      sheets: [
        { name: "Monday", rows: [["Name", "Email"], ["Ada", "ada@uni.example"]] },
        { name: "Friday", rows: [["Email", "Name"], ["bob@uni.example", "Bob"]] },
      ],
    });
    const [, html] = await send({ file: new Blob([new Uint8Array(bytes)]) });

    const choices = { titleLine: "1", name: "0", email: "1", shownSheet: "0", sheet: "1" };
    await send({ ...readFormFields(html, "packed"), ...choices, deed: "import" });

    assert.deepEqual(await listStored(), ["Bob|bob@uni.example|null"]);
  }));

Deno.test("the import page says what kind of file it cannot read", () =>
  withRoster([], async ({ send }) => {
    const [status, html] = await send({ file: new Blob(["%PDF-1.7"]), deed: "import" });

    assert.equal(status, 422);
    assert.match(html, /role="alert"[^>]*>This file is a PDF document/);
  }));

Deno.test("a file in another encoding is imported after one choice, without a second upload", () =>
  withRoster([], async ({ send, listStored }) => {
    const windows1251 = Uint8Array.from(
      "Фамилия;Имя\nПетрова;Анна",
      (letter) => letter < "А" ? letter.charCodeAt(0) : letter.charCodeAt(0) - 0x350,
    );
    const [status, html] = await send({ file: new Blob([windows1251]), deed: "import" });
    const packed = /name="packed" value="([^"]+)"/.exec(html)![1];

    assert.equal(status, 422);
    assert.match(html, /Line 1 of this file is not valid text in UTF-8/);
    assert.match(html, /value="windows-1251"(?:(?!<button).)*Фамилия, Имя, Петрова, Анна/);
    assert.deepEqual(await listStored(), []);
    const [, preview] = await send({ packed, encoding: "windows-1251" });
    assert.match(preview, /Анна Петрова/);

    // The columns that were found in a wrong encoding do not count.
    const wrongPreview = { titleLine: "0", name: "0", shownEncoding: "windows-1252" };
    await send({
      ...readFormFields(preview, "packed"),
      ...wrongPreview,
      encoding: "windows-1251",
      deed: "import",
    });
    assert.deepEqual(await listStored(), ["Анна Петрова|null|null"]);
  }));

Deno.test("the preview of a long list shows its changes first, and the import takes all of it", () =>
  withRoster([ANN], async ({ send, listStored }) => {
    const others = Array.from(
      { length: 500 },
      (_, index) => `Bo Ray,bo${index}@uni.example,${800_000 + 7 * index}`,
    );
    const text = ["name,email,student number", ...others, "Ann Roth,new@uni.example,700101"].join(
      "\n",
    );

    const [, preview] = await send({ text });
    assert.match(preview, /500 of 501 rows are shown.*changes from old@uni.example/s);
    await send({ ...readFormFields(preview, "packed"), deed: "import" });

    assert.equal((await listStored()).length, 501);
  }));
