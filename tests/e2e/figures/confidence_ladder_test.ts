import assert from "node:assert/strict";
import { locateTask, playScene, pressButtons } from "../play_scene.ts";

const player = await playScene({ section: "how-sure-are-you", id: "figure-confidence-ladder" });

Deno.test("the link restores the reader's place, and the bets are stored but not linked", () =>
  player.byKeyboard(async (figure, page) => {
    await figure.getByRole("slider", { name: "How sure are you?" }).fill("90");
    await pressButtons(figure, "Test the claim");
    assert.match(await locateTask(figure).innerText(), /On a bad day, this is false\./);
    await figure.getByRole("slider", { name: "How sure are you now?" }).fill("5");
    for (let claim = 2; claim <= 7; claim++) {
      await pressButtons(figure, "Next claim", "Test the claim");
    }
    assert.match(await locateTask(figure).innerText(), /On a bad day, this is still true\./);
    await pressButtons(figure, "See all your bets");
    assert.equal(new URL(page.url()).hash, "#figure-confidence-ladder=8");

    await page.reload();
    const claims = figure.getByRole("list", { name: "Claims" }).getByRole("button");
    await claims.first().getByText("90% before, 5% after").waitFor();
    assert.deepEqual(
      await claims.getByText(/^. (true|false)$/).allInnerTexts(),
      [...Array(5).fill("✗ false"), "✓ true", "✓ true"],
    );
    await pressButtons(figure, "Delete all bets");
    await locateTask(figure).getByText("How sure are you that this is true?").waitFor();
  }));
