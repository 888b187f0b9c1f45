import assert from "node:assert/strict";
import type { Locator } from "playwright-core";
import { type FigurePlace, openFigure } from "./open_figure.ts";
import { openSharedSite } from "./shared_site.ts";
import { assertAccessible, visit } from "./visit.ts";

export interface FigureDriver {
  /**
   * Opens the figure and passes it to `body`. Then checks its accessibility, that its permalink
   * restores the same task, and that the browser has logged no error.
   */
  drive(body: (figure: Locator) => Promise<void>): Promise<void>;
}

/** Opens the shared browser for the tests of one figure. */
export async function driveFigure({ section, id }: FigurePlace): Promise<FigureDriver> {
  const { url, browser } = await openSharedSite();
  const address = `${url}/chapter/${section}`;
  const drive = async (body: (figure: Locator) => Promise<void>) => {
    const { page, errors, close } = await visit(browser);
    try {
      const figure = await openFigure(page, address, id);
      await body(figure);
      const status = await readFigureStatus(figure);
      const { hash } = new URL(page.url());
      await assertAccessible(page, `#${id}`);
      const linkedVisit = await visit(browser);
      await linkedVisit.page.goto(`${address}${hash}`);
      await linkedVisit.page.locator(`#${id} .scene-task`).filter({ hasText: status }).waitFor();
      assert.deepEqual([...errors, ...linkedVisit.errors], []);
      await linkedVisit.close();
    } finally {
      await close();
    }
  };
  return { drive };
}

/** Returns the reader's task, or its result. */
export async function readFigureStatus(figure: Locator): Promise<string> {
  return (await figure.locator(".scene-task").innerText()).trim();
}

/**
 * Presses buttons with the keyboard, one after the other. Each name may be the beginning of a
 * label.
 */
export async function pressButtons(figure: Locator, ...names: readonly string[]): Promise<void> {
  for (const name of names) {
    const escaped = name.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
    await figure.getByRole("button", { name: new RegExp(`^${escaped}`) }).first().press("Enter");
  }
}

/** Returns the text of a table's body by row and cell. */
export async function readTableCells(figure: Locator, name: string | RegExp): Promise<string[][]> {
  const rows = await figure.getByRole("table", { name }).locator("tbody tr").all();
  return await Promise.all(
    rows.map(async (row) =>
      (await row.locator("th, td").allInnerTexts()).map((text) => text.trim())
    ),
  );
}
