import type { Locator } from "playwright-core";
import { clickFigureButton, playScene, playUntil, stepUntil } from "../play_scene.ts";

const player = await playScene({ section: "bitcoin-fork", id: "figure-chain-split" });

const minerButton = (figure: Locator, number: number) =>
  figure.getByRole("button", { name: `Miner ${number} works on` });

Deno.test("the split ends when the longer chain is given up", () =>
  player.byMouse(async (figure) => {
    for (const number of [1, 2, 3]) await clickFigureButton(figure, minerButton(figure, number));
    await playUntil(figure, /One chain again/);
    await playUntil(
      figure,
      figure.getByRole("img", { name: "Berlin: follows the chain of Madrid" }),
    );
  }));

Deno.test("the split does not end when all miners move to the longer chain", () =>
  player.byKeyboard(async (figure) => {
    for (const number of [4, 5]) await minerButton(figure, number).press("Enter");
    await figure.getByRole("status").getByText("Madrid still cannot process").waitFor();

    for (const number of [1, 2, 3, 4, 5]) await minerButton(figure, number).press("Enter");
    await stepUntil(figure, /One chain again/);
  }));
