import assert from "node:assert/strict";
import { startSite } from "@/tests/server/start_site.ts";
import { writeUpToStage } from "@/tests/exercises/stages/write_up_to_stage.ts";
import { pasteProgram } from "../edit_program.ts";
import { openSharedBrowser } from "../shared_site.ts";
import { assertAccessible, visit } from "../visit.ts";
import { waitForSavedDraft } from "../wait_for_draft.ts";

const browser = await openSharedBrowser();
const site = await startSite();
Deno.test.afterAll(async () => assert.equal(await site.stop(), 0));

Deno.test("the reminder to submit appears with the first draft and goes away after Submit", async () => {
  const { page, close } = await visit(browser, { viewport: { width: 1366, height: 650 } });
  try {
    const post = (path: string, form: Record<string, string>) =>
      page.request.post(site.url + path, { form });
    await post("/teach/open", { token: site.token });
    const created = await post("/teach/cohorts/new", { name: "A", timeZone: "UTC", preset: "all" });
    const code = (await created.text()).match(/sign-up\?code=([\w-]+)/)![1];
    await page.context().clearCookies();
    await post("/account/sign-up", {
      code,
      name: "Ada",
      email: "reminded@uni.example",
      password: "correct horse battery",
    });
    const reminder = page.getByText(/Run doesn't count/);
    const urgent = page.getByText("You've passed the public checks, but Run doesn't count").first();

    await Promise.all([
      page.waitForResponse(`${site.url}/api/drafts`),
      page.goto(`${site.url}/exercises/raft-election`),
    ]);
    await page.locator(".cm-content").waitFor();
    assert.equal(await reminder.count(), 0);
    // Running the unchanged starter creates a draft, so staff see that the student is working.
    await Promise.all([
      waitForSavedDraft(page, "export"),
      page.getByRole("button", { name: "Run", exact: true }).click(),
    ]);
    await page.getByText("Not submitted yet.").waitFor();
    await pasteProgram(page, writeUpToStage(5));
    await page.getByRole("button", { name: "Run", exact: true }).click();
    const { y, height } = (await urgent.boundingBox())!;
    assert.ok(y + height <= 650, `The reminder ends at ${y + height}`);
    await assertAccessible(page);

    for (const path of ["/chapter", "/exercises/raft-election"]) {
      await page.goto(site.url + path);
      await urgent.waitFor();
    }
    await page.getByRole("button", { name: "Submit", exact: true }).click();
    await reminder.waitFor({ state: "detached" });
    await page.goto(`${site.url}/exercises`);
    assert.equal(await reminder.count(), 0);
  } finally {
    await close();
  }
});
