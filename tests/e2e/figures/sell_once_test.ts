import assert from "node:assert/strict";
import type { Locator } from "playwright-core";
import { playFor } from "../frame_clock.ts";
import { clickFigureButton, playScene } from "../play_scene.ts";

const player = await playScene({ section: "split-brain", id: "figure-sell-once" });

/** Returns the dots and labels of messages that reach into a link's button. */
function listMessagesOnButtons(figure: Locator): Promise<string[]> {
  return figure.evaluate((element) => {
    const buttons = [...element.querySelectorAll(".handle circle")]
      .map((button) => button.getBoundingClientRect());
    return [...element.querySelectorAll(".scene-message > *")].filter((part) => {
      const box = part.getBoundingClientRect();
      return box.width > 0 && buttons.some(({ x, y, width }) => {
        const [middleX, middleY] = [x + width / 2, y + width / 2];
        const dx = Math.max(box.left - middleX, 0, middleX - box.right);
        const dy = Math.max(box.top - middleY, 0, middleY - box.bottom);
        // The box of a dot or a label is a little larger than what it paints.
        return Math.hypot(dx, dy) < 0.75 * width / 2;
      });
    }).map((part) => part.outerHTML);
  });
}

Deno.test("no message covers a link's button, whether it arrives or is lost", () =>
  player.byMouse(async (figure, page) => {
    const cutButton = figure.getByRole("button", { name: /^Cut the link between Berlin/ }).first();
    await clickFigureButton(figure, cutButton.locator(".handle"));
    let messageCount = 0;
    for (let glance = 0; glance < 30; glance++) {
      await playFor(page, 100);
      assert.deepEqual(await listMessagesOnButtons(figure), []);
      messageCount += await figure.locator(".scene-message").count();
    }
    assert.ok(messageCount > 0);
  }));
