import type { Page } from "playwright-core";

/** Makes the next Run show the failures of any stage. */
export async function chooseLastStage(page: Page): Promise<void> {
  await page.getByRole("radio", { name: /^Stage \d/ }).last().check();
}
