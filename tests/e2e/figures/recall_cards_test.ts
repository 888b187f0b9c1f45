import assert from "node:assert/strict";
import { scrollToFigure } from "../open_figure.ts";
import { playScene, pressButtons } from "../play_scene.ts";

const ID = "figure-recall-cards";

/** Noon, since cards become due at midnight in the reader's time zone. */
const TODAY_MS = Date.parse("2027-03-01T12:00:00");

const player = await playScene({ section: "summary", id: ID });

Deno.test("a card that you got wrong comes back after three others, also on another day", () =>
  player.byKeyboard(async (figure, page) => {
    await page.clock.setFixedTime(TODAY_MS);
    await page.reload();
    await scrollToFigure(page, ID);
    const card = figure.getByRole("group", { name: /^The card$/ });
    const first = await card.innerText();
    assert.match(first, /what decides the system's answers/);
    await pressButtons(figure, "Turn the card", "I did not");
    await figure.getByText("You did not know that card. It comes back after 3 others.").waitFor();
    for (let time = 0; time < 3; time++) {
      assert.notEqual(await card.innerText(), first);
      await pressButtons(figure, "Turn the card", "I knew it");
    }
    await figure.getByText("You knew that card. It comes back in 1 day.").waitFor();
    assert.equal(await card.innerText(), first);
    await figure.getByText("17 of 20 cards are due today.").first().waitFor();

    await page.goto(page.url().split("#")[0]);
    await scrollToFigure(page, ID);
    await figure.getByText("17 of 20 cards are due today.").first().waitFor();
    await page.clock.setFixedTime(TODAY_MS + 86_400_000);
    await page.reload();
    await scrollToFigure(page, ID);
    await figure.getByText("20 of 20 cards are due today.").first().waitFor();
  }));

Deno.test("the bets from the beginning are compared with today's", () =>
  player.byKeyboard(async (figure, page) => {
    await page.evaluate(() =>
      localStorage.setItem("truthlab:bets", JSON.stringify({ ev: { before: 90, after: 40 } }))
    );
    await page.reload();
    await scrollToFigure(page, ID);
    await pressButtons(figure, "Your bets");
    const claim = figure.getByRole("list", { name: "Bets" }).getByRole("listitem").first();
    await claim.getByText("At the beginning: 90%, probably true. After the test: 40%").waitFor();
    await claim.getByRole("slider").fill("5");

    await claim.getByText("You have changed your mind.").waitFor();
    await claim.getByText("On a bad day, it is false.").waitFor();
    await figure.getByText(/by 90 points on average, and you are off by 5 now/).first().waitFor();
  }));
