import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { startSite } from "@/tests/server/start_site.ts";
import { readFormFields } from "@/tests/support/read_forms.ts";
import { toTimeFields } from "@/tests/support/to_time_fields.ts";
import { openSharedBrowser } from "../shared_site.ts";
import { assertAccessible, visit } from "../visit.ts";
import { openAsOwner } from "@/tests/e2e/open_as_owner.ts";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";

const browser = await openSharedBrowser();
const site = await startSite();
Deno.test.afterAll(async () => assert.equal(await site.stop(), 0));
const LAPTOP = { width: 1366, height: 650 };

Deno.test("a laptop's first screen has eight people, and the buttons for grades", async () => {
  const teacher = await visit(browser);
  try {
    const { page } = teacher;
    await page.setViewportSize(LAPTOP);
    await openAsOwner(page, site);
    await page.getByRole("button", { name: "Open a sample class" }).click();
    const tabs = page.getByRole("navigation", { name: /^Sample class/ });
    const wanted = {
      People: page.locator("tbody tr").nth(7),
      Grades: page.getByRole("button", { name: "Moodle" }),
    };

    for (const [name, part] of Object.entries(wanted)) {
      await tabs.getByRole("link", { name }).click();
      await part.waitFor();
      await page.evaluate(() => document.fonts.ready);
      const { y, height } = (await part.boundingBox())!;
      assert.ok(y + height <= LAPTOP.height, `${name} needs ${y + height} pixels`);
      await assertAccessible(page);
    }
  } finally {
    await teacher.close();
  }
});

/** A page of the class, the fields to change, the button to press, and the answer. */
const UNSAVED_FORMS: readonly [string, Record<string, string>, string, RegExp][] = [
  ["settings", { lateRule: "refuse" }, "Save", /^Refuse late work.*Nothing was saved yet/],
  ["settings", { lateDaysMax: "soon" }, "Save", /^Enter a number of days/],
  [
    "announcements#main",
    { title: "Exam", text: " ", signature: "Eve" },
    "Send",
    /^Enter a message/,
  ],
  ["people/import", { text: "name\nZoe Park" }, "Preview", /Nothing is stored yet/],
  ["people/actions?action=excuse&all=on", { reason: "Ill" }, "Excuse", /^Choose at least one/],
  ["people", {}, "Excuse", /^Tick somebody first/],
];

for (const viewport of [LAPTOP, { width: 390, height: 650 }]) {
  Deno.test(`an unsaved form says so on screen, with the focus, at ${viewport.width}`, async () => {
    const { page, close } = await visit(browser);
    try {
      await page.setViewportSize(viewport);
      const post = (url: string, form: Record<string, string>) => page.request.post(url, { form });
      await post(`${site.url}/teach/open`, { token: await createInstructorToken(site.dataDir) });
      const created = await post(`${site.url}/teach/cohorts/new`, { name: "Fall", preset: "all" });
      const classUrl = created.url().replace(/\/people$/, "");
      const exercises = await page.request.get(`${classUrl}/exercises`);
      await post(`${classUrl}/exercises`, {
        ...readFormFields(await exercises.text(), "Save all"),
        ...toTimeFields("gcounter", { due: "2020-01-20T12:00" }),
      });
      const preview = await post(`${classUrl}/people/import`, { text: "name\nAda Birch" });
      await post(`${classUrl}/people/import`, {
        ...readFormFields(await preview.text(), "packed"),
        deed: "import",
      });

      for (const [path, fields, button, answer] of UNSAVED_FORMS) {
        await page.goto(`${classUrl}/${path}`);
        await page.evaluate((fields) => {
          for (const field of document.querySelectorAll<HTMLInputElement>("main [name]")) {
            field.value = fields[field.name] ??
              field.value;
          }
        }, fields);
        await page.getByRole("button", { name: button, exact: true }).click();

        const alert = page.locator("[role=alert]:focus", { hasText: answer });
        const isInSight = await alert.evaluate((element) => {
          const { left, top, bottom } = element.getBoundingClientRect();
          return [top + 1, bottom - 1].every((y) =>
            element.contains(document.elementFromPoint(left + 1, y))
          );
        });
        assert.ok(isInSight, `the answer of ${path} is off screen or covered`);
      }
    } finally {
      await close();
    }
  });
}

Deno.test("an instructor chooses a roster's encoding by keyboard, on the first screen", async () => {
  const { page, close } = await visit(browser);
  try {
    await page.setViewportSize(LAPTOP);
    const post = (url: string, form: Record<string, string>) => page.request.post(url, { form });
    await post(`${site.url}/teach/open`, { token: await createInstructorToken(site.dataDir) });
    const created = await post(`${site.url}/teach/cohorts/new`, { name: "Fall", preset: "all" });
    await page.goto(`${created.url()}/import`);
    const buffer = Buffer.from("Name\nJörg Weiß\n", "latin1");
    await page.locator("[type=file]").setInputFiles({
      name: "a.csv",
      mimeType: "text/csv",
      buffer,
    });
    await page.getByRole("button", { name: "Preview" }).press("Enter");

    await page.locator("[role=alert]:focus", { hasText: "Line 2" }).waitFor();
    const first = page.getByRole("button", { name: /^Windows-1252 .* Jörg Weiß$/ });
    const { y, height } = (await first.boundingBox())!;
    assert.ok(y + height <= LAPTOP.height, `the first choice needs ${y + height} pixels`);
    await assertAccessible(page);
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await page.getByRole("button", { name: "Add 1 person" }).press("Enter");

    await page.waitForURL(/added=1/);
    await page.locator("tbody", { hasText: "Jörg Weiß" }).waitFor();
  } finally {
    await close();
  }
});
