import assert from "node:assert/strict";
import { startSite } from "@/tests/server/start_site.ts";
import { openSharedBrowser } from "../shared_site.ts";
import { assertAccessible, visit } from "../visit.ts";

const browser = await openSharedBrowser();
const site = await startSite();
Deno.test.afterAll(async () => assert.equal(await site.stop(), 0));
const LAPTOP = { width: 1366, height: 650 };

Deno.test("a laptop's first screen has eight people, and the buttons for grades", async () => {
  const teacher = await visit(browser);
  try {
    const { page } = teacher;
    await page.setViewportSize(LAPTOP);
    await page.goto(`${site.url}/teach/open#${site.token}`);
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
