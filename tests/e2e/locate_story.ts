import type { Locator, Page } from "playwright-core";

/** Returns the element in which the viewer's story scrolls. */
export function locateStory(parent: Page | Locator): Locator {
  return parent.getByRole("group", { name: /^Story of the run/ });
}

/** Returns the row of a step. A folded step has none. */
export function locateStep(page: Page, step: number): Locator {
  return locateStory(page).locator("button", { hasText: new RegExp(`^Step ${step} `) });
}

/** Waits until the selected row is that of a step, or contains a text. */
export async function waitForSelection(page: Page, stepOrText: number | string): Promise<void> {
  const hasText = typeof stepOrText === "number" ? new RegExp(`^Step ${stepOrText} `) : stepOrText;
  await locateStory(page).locator("[aria-current=step]", { hasText }).waitFor();
}

/** Waits for a stall's first answer, and closes it. While it is open, a click on a step keeps it. */
export async function closeAnswer(page: Page): Promise<void> {
  const answer = page.getByRole("region", { name: "Why", exact: true });
  await answer.waitFor();
  await page.getByRole("button", { name: /^Why/, expanded: true }).click();
  await answer.waitFor({ state: "hidden" });
}
