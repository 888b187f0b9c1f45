import assert from "node:assert/strict";
import type { Locator } from "playwright-core";
import { clickFigureButton, locateTask, playScene, playUntil, stepUntil } from "../play_scene.ts";

const player = await playScene({ section: "multi-region", id: "figure-nearest-majority" });

const region = (figure: Locator, name: string) =>
  figure.getByRole("button", { name: new RegExp(`^${name}: `) });

Deno.test("a near voter makes writes fast, until it fails", () =>
  player.byMouse(async (figure) => {
    await clickFigureButton(figure, region(figure, "Ireland"));
    await clickFigureButton(figure, region(figure, "Sydney"));
    await playUntil(figure, /Fast!/);
    await clickFigureButton(figure, region(figure, "Tokyo"));
    await playUntil(figure, figure.getByRole("status").getByText("Tokyo is down, but"));
    await clickFigureButton(figure, region(figure, "Tokyo"));
    await clickFigureButton(figure, region(figure, "Ireland"));
    await playUntil(figure, /Slow again/);
  }));

Deno.test("one near voter among four does not help, step by step with the keyboard", () =>
  player.byKeyboard(async (figure) => {
    const status = figure.getByRole("status");
    await region(figure, "Ireland").press("Enter");
    await stepUntil(figure, status.getByText("Ireland and Tokyo"));
    assert.match((await locateTask(figure).textContent())!, /Get writes below/);

    await region(figure, "Oregon").press("Enter");
    await stepUntil(figure, /Fast!/);
  }));
