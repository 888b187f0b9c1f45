import type { Locator, Page } from "playwright-core";

/** The section that contains a figure, and the figure's id on the page. */
export interface FigurePlace {
  readonly section: string;
  /** Such as `figure-who-knew`. */
  readonly id: string;
}

/**
 * Opens a page, scrolls to a figure and waits for its script.
 *
 * @param id of the figure's frame, such as `figure-who-knew`.
 */
export async function openFigure(page: Page, url: string, id: string): Promise<Locator> {
  await page.goto(url);
  return await scrollToFigure(page, id);
}

/** Scrolls to a figure and waits for its script, since earlier clicks have no effect. */
export async function scrollToFigure(page: Page, id: string): Promise<Locator> {
  const figure = page.locator(`#${id}`);
  await figure.scrollIntoViewIfNeeded();
  await page.locator(`#${id}[data-live="true"]`).waitFor();
  return figure;
}
