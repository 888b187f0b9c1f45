import assert from "node:assert/strict";
import { openChapter } from "./open_chapter.ts";

const chapter = await openChapter();

Deno.test("a term shows its definition where it first occurs, even without JavaScript", () =>
  chapter.on("/chapter/vector-clocks", async (page) => {
    const term = page.locator("button.term", { hasText: "concurrent" });
    assert.equal(await term.count(), 1, "only the first occurrence is marked");
    await term.focus();
    await page.keyboard.press("Enter");
    const card = page.locator("#term-concurrent");
    await card.waitFor();
    assert.match(await card.innerText(), /neither could/);
    // The definition is shown near its term.
    const [place, by] = [(await card.boundingBox())!, (await term.boundingBox())!];
    assert.ok(Math.abs(place.y - by.y) < 300, `${place.y} is far from ${by.y}`);
    await page.keyboard.press("Escape");
    await card.waitFor({ state: "hidden" });
  }, { javaScriptEnabled: false }));

Deno.test("a definition stays inside a narrow screen", () =>
  chapter.on("/chapter/vector-clocks", async (page) => {
    const terms = await page.locator("button.term").all();
    for (const term of terms.slice(0, 4)) {
      await term.click();
      const card = page.locator(":popover-open");
      const { x, width } = (await card.boundingBox())!;
      assert.ok(x >= 0 && x + width <= 390, `from ${x}, ${width} wide`);
      await page.keyboard.press("Escape");
    }
    assert.ok(terms.length > 0);
  }, { viewport: { width: 390, height: 800 } }));
