import type { Page } from "playwright-core";

/** Opens the menu of the run that is shown, and presses one of its items. */
export async function chooseInMenu(page: Page, label: string): Promise<void> {
  await page.getByRole("button", { name: "More", exact: true }).click();
  await page.getByRole("menu").getByText(label).first().click();
}
