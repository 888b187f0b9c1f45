import assert from "node:assert/strict";
import { openFigure } from "../open_figure.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertAccessible, visit } from "../visit.ts";

const ID = "figure-kept-checklist";
const { url, browser } = await openSharedSite();

Deno.test("checked points are counted, kept after a reload and across tabs, and part of the link", async () => {
  const { page, errors, close } = await visit(browser);
  try {
    const address = `${url}/chapter/checklist`;
    const figure = await openFigure(page, address, ID);
    await page.getByRole("checkbox", { name: /^The invariants/ }).press("Space");
    await page.getByText("so that a retry does no harm").click();
    await figure.getByText("2 of 23 points are checked").first().waitFor();
    const linked = page.url();
    await assertAccessible(page, "main");

    const reopenedFigure = await openFigure(page, address, ID);
    await reopenedFigure.getByText("2 of 23 points are checked").first().waitFor();

    const friend = await visit(browser);
    await friend.page.goto(linked);
    const linkedFigure = friend.page.locator(`#${ID}`);
    await linkedFigure.getByText("2 of 23 points are checked").first().waitFor();
    assert.equal(
      await friend.page.evaluate(() => localStorage.getItem("truthlab:checklist")),
      null,
    );
    await friend.close();

    await page.getByRole("checkbox", { name: /so that a retry does no harm/ }).press("Space");
    await reopenedFigure.getByText("1 of 23 points are checked").first().waitFor();

    const otherTab = await page.context().newPage();
    await openFigure(otherTab, address, ID);
    await otherTab.getByText("so that a retry does no harm").click();
    await page.getByRole("checkbox", { name: /so that a retry does no harm/, checked: true })
      .waitFor();
    await otherTab.close();
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});
