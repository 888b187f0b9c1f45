import type { Page } from "playwright-core";

/** Resolves when the server has stored a draft with this text. Call it before typing. */
export async function waitForSavedDraft(page: Page, text: string): Promise<void> {
  await page.waitForResponse((response) =>
    response.url().includes("/api/drafts?") && response.ok() &&
    (response.request().postData() ?? "").includes(JSON.stringify(text).slice(1, -1))
  );
}
