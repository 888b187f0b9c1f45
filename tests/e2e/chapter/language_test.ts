import assert from "node:assert/strict";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { openSharedSite } from "../shared_site.ts";
import { visit } from "../visit.ts";

const { url, browser } = await openSharedSite();

Deno.test("one choice of a language changes the chapter's code, tasks and programs to read", async () => {
  const { page, errors, close } = await visit(browser, { reducedMotion: "reduce" });
  const choose = async (name: string) => {
    const button = page.getByRole("group", { name: "Programming language" })
      .getByRole("button", { name });
    // The switch works once its script has loaded.
    await waitUntil(`${name} is chosen`, async () => {
      await button.press("Enter");
      return await button.getAttribute("aria-pressed") === "true";
    });
  };
  const readText = () => page.locator("main").innerText();
  try {
    await page.goto(url);
    await choose("Python");

    await page.goto(`${url}/chapter/leader-reads`);
    assert.match(await readText(), /def accepts/);
    assert.doesNotMatch(await readText(), /console\.log/);

    await page.goto(`${url}/chapter/split-brain`);
    assert.doesNotMatch(await readText(), /voteGranted/);

    await page.goto(`${url}/find/spreading-news/2`);
    assert.match(await readText(), /on_command runs when/);
    await choose("TypeScript");
    assert.match(await readText(), /this\.known/);
    assert.doesNotMatch(await readText(), /self\.known/);

    await choose("Python");
    await page.getByRole("radio", { name: /return$/ }).press("Space");
    await page.getByRole("radio", { name: /the same news twice/ }).press("Space");
    await page.getByRole("button", { name: "Check my answer" }).press("Enter");
    await page.locator(".program-view").getByText(/self\.context\.note/).first().waitFor();
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});
