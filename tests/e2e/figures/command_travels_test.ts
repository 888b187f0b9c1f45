import assert from "node:assert/strict";
import type { Locator } from "playwright-core";
import { locateTask, playScene, playUntil, stepUntil } from "../play_scene.ts";

const player = await playScene({ section: "working-cluster", id: "figure-command-travels" });

/** Returns the button for a message from the leader. */
const copyOf = (figure: Locator) =>
  figure.getByRole("button", { name: /^x=\d, from n1 to n\d\. Lose it/ }).first();

Deno.test("a command is committed even if you lose one of its messages", () =>
  player.byMouse(async (figure) => {
    await playUntil(figure, /Now tap a command/);
    await playUntil(figure, copyOf(figure));
    await copyOf(figure).click({ force: true });

    await playUntil(figure, /Committed anyway/);
  }));

Deno.test("the keyboard can lose a message, and the focus moves to the nearest button", () =>
  player.byKeyboard(async (figure) => {
    await stepUntil(figure, /Now tap a command/);
    for (let step = 0; await copyOf(figure).count() === 0 && step < 20; step++) {
      await figure.getByRole("button", { name: "Next step" }).press("Enter");
      assert.equal(await figure.getByRole("button", { name: /from client/ }).count(), 0);
    }
    await copyOf(figure).press("Enter");
    assert.match((await locateTask(figure).textContent())!, /You have lost a message/);
    // The message is gone, so the focus has moved to the nearest button.
    assert.equal(await figure.locator(":focus").innerText(), "Next step");

    await stepUntil(figure, /Committed anyway/);
  }));
