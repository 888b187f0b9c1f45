import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import { listSections } from "@/server/chapter/sections.ts";
import type { Question } from "@/lib/section.ts";
import { assertPartAccessible } from "../visit.ts";
import { openChapter } from "./open_chapter.ts";

const chapter = await openChapter();
const sections = await listSections();

/** Returns the first question of a kind in the chapter. */
function firstOf(kind: Question["kind"]): { path: string; question: Question; id: string } {
  for (const { slug, questions } of sections) {
    const question = questions.find((each) => each.kind === kind);
    if (question !== undefined) {
      return { path: `/chapter/${slug}`, question, id: `question-${question.key.split("/")[1]}` };
    }
  }
  throw new Error(`The chapter has no question of the kind ${kind}`);
}

const card = (page: Page, id: string): Locator => page.locator(`#${id}`);
const removeTags = (html: string) => html.replace(/<[^>]*>/g, "");

for (const kind of ["choose", "predict", "find"] as const) {
  Deno.test(`${kind}: a wrong answer and then the right one, by keyboard, with reasons`, () => {
    const { path, question, id } = firstOf(kind);
    const rightIndex = question.options.findIndex(({ isRight }) => isRight);
    const wrongIndex = rightIndex === 0 ? 1 : 0;
    return chapter.on(path, async (page) => {
      const radios = card(page, id).getByRole("radio");
      await card(page, id).getByRole("button", { name: "Check" }).waitFor();
      const box = (await radios.first().locator("xpath=..").boundingBox())!;
      assert.ok((await radios.first().boundingBox())!.x > box.x + 8, "outside its option's box");
      await radios.nth(wrongIndex).focus();
      await page.keyboard.press("Space");
      await page.keyboard.press("Enter");
      const feedback = card(page, id).getByRole("status");
      await feedback.getByText("Not quite.").waitFor();
      const rightMark = card(page, id).getByRole("img", { name: "Right" });
      assert.equal(await rightMark.count(), 0);

      // The focus moves to the button that replaces the old one.
      await card(page, id).locator("button:focus", { hasText: "Try again" }).waitFor();
      const firstFeedback = await feedback.innerText();
      await card(page, id).getByRole("button", { name: "Show the answer" }).press("Enter");
      await rightMark.waitFor();
      assert.ok((await feedback.innerText()).length > firstFeedback.length);
      await page.keyboard.press("Shift+Tab");
      await page.keyboard.press("Enter");
      await card(page, id).locator("input:focus").waitFor();
      await radios.nth(rightIndex).focus();
      await page.keyboard.press("Space");
      await page.keyboard.press("Enter");
      await feedback.getByText("Right.").waitFor();
      const reason = removeTags(question.options[rightIndex].because || question.because);
      assert.ok((await feedback.innerText()).length > "Right.".length && reason.length > 0);

      await assertPartAccessible(page, `#${id}`);
      await page.reload();
      await feedback.getByText("Right.").waitFor();
    });
  });
}

Deno.test("order: two buttons move each item, and its new place is announced", () => {
  const { path, question, id } = firstOf("order");
  return chapter.on(path, async (page) => {
    const orderCard = card(page, id);
    const places = async () => {
      const texts = await orderCard.locator("[data-item]").allInnerTexts();
      return texts.map((text) =>
        question.items.find((item) => removeTags(item.text) === text)!.place
      );
    };
    await orderCard.getByRole("button", { name: "Check" }).click();
    await orderCard.getByText("Not quite.").waitFor();
    assert.equal(await orderCard.getByText("belongs at").count(), 0);
    await orderCard.getByRole("button", { name: "Show the answer" }).click();
    await orderCard.getByText("belongs at").first().waitFor();
    await orderCard.getByRole("button", { name: "Try again" }).click();

    // Sort the items with bubble sort.
    for (let swap = 0; swap < question.items.length ** 2; swap++) {
      const order = await places();
      const at = order.findIndex((place, index) => place > order[index + 1]);
      if (at < 0) break;
      const down = orderCard.getByRole("button", { name: "Move down" }).nth(at);
      await down.press("Enter");
      assert.match(
        await orderCard.getByRole("status").first().innerText(),
        /now at position \d of \d/,
      );
    }
    await orderCard.getByRole("button", { name: "Check" }).click();
    await orderCard.getByText("Right.").waitFor();
    await assertPartAccessible(page, `#${id}`);
  });
});

Deno.test("open: your own answer is stored, and the model answer is behind a click", () => {
  const { path, id } = firstOf("open");
  return chapter.on(path, async (page) => {
    await card(page, id).getByRole("textbox").fill("What I think.");
    await card(page, id).getByText("Show a model answer").click();
    await page.reload();

    await card(page, id).getByRole("textbox").waitFor();
    assert.equal(await card(page, id).getByRole("textbox").inputValue(), "What I think.");
    assert.equal(await card(page, id).locator("details").getAttribute("open"), null);
  });
});
