/** The forms on a class's "Settings" leave each other's edits alone. */
import assert from "node:assert/strict";
import { startSite } from "@/tests/server/start_site.ts";
import { openSharedBrowser } from "../shared_site.ts";
import { assertAccessible, visit } from "../visit.ts";
import { openAsOwner } from "@/tests/e2e/open_as_owner.ts";

const browser = await openSharedBrowser();
const site = await startSite();
Deno.test.afterAll(async () => assert.equal(await site.stop(), 0));

Deno.test("an edit of the settings outlasts every other button, until it is saved", async () => {
  const { page, errors, close } = await visit(browser);
  try {
    await openAsOwner(page, site);
    await page.getByRole("link", { name: "New class" }).click();
    await page.getByLabel("Name", { exact: true }).fill("Autumn");
    await page.getByRole("button", { name: "Create class" }).click();
    await page.getByRole("link", { name: "Settings" }).click();
    const lastDay = page.locator("[name=lateDaysMax]");
    const note = page.getByText("Your changes here are not saved yet.");
    const press = async (name: string) => {
      await page.locator("form[data-keeps-edits]").waitFor();
      const loaded = page.waitForEvent("load");
      await page.getByRole("button", { name, exact: true }).click();
      await loaded;
    };
    await lastDay.fill("5");

    for (const name of ["Create invitation link", "Revoke link", "Archive", "Restore"]) {
      await press(name);
      await note.waitFor();
      assert.equal(await lastDay.inputValue(), "5", name);
    }
    await assertAccessible(page);
    await press("Save");
    await press("Create invitation link");

    await page.locator("form[data-keeps-edits]").waitFor();
    assert.equal(await lastDay.getAttribute("value"), "5");
    assert.equal(await note.count(), 0);
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});
