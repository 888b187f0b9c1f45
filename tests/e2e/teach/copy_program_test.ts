import assert from "node:assert/strict";
import { startSite } from "@/tests/server/start_site.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { passExercise } from "../pass_exercise.ts";
import { openSharedBrowser } from "../shared_site.ts";
import { visit } from "../visit.ts";
import { openAsOwner } from "@/tests/e2e/open_as_owner.ts";

const browser = await openSharedBrowser();
const site = await startSite();
Deno.test.afterAll(async () => assert.equal(await site.stop(), 0));

Deno.test("selecting, copying and downloading give the program without its comments", async () => {
  const { page, errors, close } = await visit(browser, {
    permissions: ["clipboard-read", "clipboard-write"],
  });
  const source = "// Größe: 100% <b> #1\n\n\n\tlet a;  \n  \nlet b;";
  const readClipboard = () => page.evaluate(() => navigator.clipboard.readText());
  try {
    await openAsOwner(page, site);
    await passExercise(page, "vector-clock", { source, language: "typescript" });
    await page.goto(`${site.url}/teach/submissions`);
    await page.getByRole("link", { name: "Vector clocks" }).click();
    await page.getByTitle("Comment on line 2").click();
    await page.locator("[name=signature]").fill("Grace Hopper");
    await page.locator("[name=text]").fill("Why?");
    await page.locator("[name=signature]").press("Enter");
    await page.locator(".remark").waitFor();

    await page.getByLabel("The submitted program").selectText();
    await page.keyboard.press("ControlOrMeta+C");
    assert.equal(await readClipboard(), source);
    await page.evaluate(() => navigator.clipboard.writeText(""));
    // The button does nothing until its island has loaded.
    await waitUntil("the program is copied", async () => {
      await page.getByRole("button", { name: "Copy program" }).click();
      return await page.getByText("Copied.").isVisible();
    });
    assert.equal(await readClipboard(), source);
    const download = page.waitForEvent("download");
    await page.getByRole("link", { name: "Download" }).click();
    assert.match((await download).suggestedFilename(), /^vector-clock_\w+\.ts$/);
    const chunks = await (await (await download).createReadStream()).toArray();
    assert.equal(await new Blob(chunks).text(), source);
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});
