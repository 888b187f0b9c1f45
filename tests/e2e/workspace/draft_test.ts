import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { appendText, pasteProgram } from "../edit_program.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertPartAccessible, visit } from "../visit.ts";
import { waitForSavedDraft } from "../wait_for_draft.ts";

const SLUG = "vector-clock";

const site = await openSharedSite();

function editor(page: Page) {
  return page.locator(".cm-content").first();
}

/** Returns the complete program. The editor only renders visible lines. */
function program(page: Page): Promise<string> {
  return page.locator("textarea[name=source]").inputValue();
}

async function open(page: Page): Promise<void> {
  await page.goto(`${site.url}/exercises/${SLUG}`);
  await editor(page).waitFor();
}

/** Adds text at the end, and waits until the server has stored it. */
async function appendAndSend(page: Page, text: string): Promise<void> {
  const draftResponse = waitForSavedDraft(page, text);
  await appendText(page, text);
  await draftResponse;
}

Deno.test("a draft follows its learner to another browser, and conflicting drafts are both kept", async () => {
  const firstVisit = await visit(site.browser);
  await open(firstVisit.page);
  await appendAndSend(firstVisit.page, "\n// from the first");
  await firstVisit.page.getByText("Your draft is saved.").waitFor();
  const secondVisit = await visit(site.browser);
  await secondVisit.page.context().addCookies(await firstVisit.page.context().cookies());
  try {
    await open(secondVisit.page);
    await editor(secondVisit.page).click();
    await secondVisit.page.keyboard.press("Control+End");
    await secondVisit.page.locator(".cm-line", { hasText: "// from the first" }).waitFor();

    await appendAndSend(secondVisit.page, "\n// from the second");
    await appendAndSend(firstVisit.page, "\n// from the first again");
    const question = firstVisit.page.getByRole("alert");
    await question.getByText("There is another version of this draft").waitFor();
    await question.getByRole("button", { name: "Compare" }).click();
    await firstVisit.page.getByText(
      "Your program differs from the other draft in one place.",
    ).waitFor();
    await assertPartAccessible(firstVisit.page, "#code");
    await firstVisit.page.getByRole("button", { name: "Use the other draft" }).click();
    await question.waitFor({ state: "detached" });
    await firstVisit.page.getByRole("button", { name: "Close" }).click();
    await editor(firstVisit.page).click();
    await firstVisit.page.keyboard.press("Control+End");
    await firstVisit.page.locator(".cm-line", { hasText: "// from the second" }).waitFor();
    // Undo restores the previous text.
    await firstVisit.page.keyboard.press("Control+z");
    await firstVisit.page.locator(".cm-line", { hasText: "// from the first again" }).waitFor();
    assert.deepEqual(secondVisit.errors, []);
    assert.deepEqual(firstVisit.errors, []);
  } finally {
    await firstVisit.close();
    await secondVisit.close();
  }
});

Deno.test("a guest whose cookie is gone keeps their draft", async () => {
  const { page, errors, close } = await visit(site.browser);
  try {
    await open(page);
    await appendAndSend(page, "\n// the guest's");
    await page.context().clearCookies();

    await open(page);
    await appendAndSend(page, "\n// more");

    assert.match(await program(page), /the guest's\n\/\/ more/);
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test("a draft near the limit is saved in any script, and one past it says why it is not", async () => {
  const { page, close } = await visit(site.browser);
  try {
    await open(page);
    const longest = `// ${"注释".repeat(9)}\n`.repeat(1_120);
    await Promise.all([waitForSavedDraft(page, longest), pasteProgram(page, longest)]);

    await pasteProgram(page, longest.repeat(3));
    await page.getByText(/^Your draft is only in this browser\..* The limit is 64 KiB/).waitFor();
    await page.getByRole("button", { name: "Run", exact: true }).click();
    await page.locator("#result").getByText(/190\.3 KiB\. The limit is 64 KiB/).waitFor();
  } finally {
    await close();
  }
});

Deno.test("a program is compared with the starter and with an earlier attempt", async () => {
  const { page, errors, close } = await visit(site.browser);
  try {
    await open(page);
    await page.getByRole("button", { name: "Submit" }).click();
    await page.getByText(/^Not yet: \d+ of \d+ hidden checks/).waitFor();
    await page.locator("button:focus", { hasText: "Submit" }).waitFor();
    await appendText(page, "\nexport const more = 1;");

    await page.getByRole("button", { name: "Compare", exact: true }).click();
    const compared = page.getByRole("region", { name: "Compared with" });
    await compared.getByText("Your program differs from the starter in one place.").waitFor();
    await compared.getByText("export const more = 1;").waitFor();
    const versionList = compared.getByRole("combobox", { name: "Compared with" });
    await versionList.selectOption({ index: 1 });
    assert.match(await versionList.locator("option").nth(1).innerText(), /^attempt 1, failed/);
    await compared.getByText("Your program differs from attempt 1 in one place.").waitFor();
    await compared.getByRole("button", { name: "Close" }).press("Enter");
    const opener = page.locator("button:focus", { hasText: /^Compare$/ });
    await opener.press("Enter");
    await compared.getByText("Your program differs from the starter in one place.").waitFor();
    await page.keyboard.press("Escape");
    await compared.waitFor({ state: "detached" });
    await opener.waitFor();
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test("a reset can be undone, until the program is edited again", async () => {
  const { page, close } = await visit(site.browser);
  try {
    await open(page);
    const starter = await program(page);
    await appendText(page, "\n// mine");

    await page.getByRole("button", { name: "Reset", exact: true }).click();
    assert.equal(await program(page), starter);
    await page.getByRole("button", { name: "Undo the reset" }).click();

    assert.equal(await program(page), `${starter}\n// mine`);

    await page.getByRole("button", { name: "Reset", exact: true }).click();
    await page.getByRole("button", { name: "Undo the reset" }).waitFor();
    await appendText(page, "\n// newer");
    await page.getByRole("button", { name: "Reset", exact: true }).waitFor();
  } finally {
    await close();
  }
});
