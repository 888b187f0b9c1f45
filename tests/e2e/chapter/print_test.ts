import assert from "node:assert/strict";
import { assertPartAccessible } from "../visit.ts";
import { openChapter } from "./open_chapter.ts";

const chapter = await openChapter();

Deno.test("the print page fits a phone, and passes axe", () =>
  chapter.on("/healthz", async (page) => {
    await page.setViewportSize({ width: 390, height: 800 });
    await page.goto(`${chapter.url}/chapter/print`);
    // Check one section, since all have the same structure.
    await assertPartAccessible(page, '[aria-labelledby="vector-clocks"]');
  }));

Deno.test("printed pages have no controls, and a white background in dark mode", () =>
  chapter.on("/chapter/vector-clocks", async (page) => {
    await page.emulateMedia({ media: "print", colorScheme: "dark" });
    for (const hidden of ["body > header", "body > footer", "fieldset"]) {
      assert.ok(await page.locator(hidden).first().isHidden(), hidden);
    }
    const background = await page.evaluate(() => getComputedStyle(document.body).backgroundColor);
    assert.equal(background, "rgb(255, 255, 255)");
  }));
