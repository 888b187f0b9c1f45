import assert from "node:assert/strict";
import { clickFigureButton, playScene, playUntil, stepUntil } from "../play_scene.ts";

const player = await playScene({ section: "reality-check", id: "figure-long-repair" });

Deno.test("the repair takes longer than the cut", () =>
  player.byMouse(async (figure) => {
    const link = figure.getByRole("button", { name: "the link between East and West" });
    const status = figure.getByRole("status");
    await clickFigureButton(figure, link);
    await playUntil(figure, status.getByText("both take writes"));
    await clickFigureButton(figure, link);
    await playUntil(figure, /The cut was short/);
    const [cutSeconds, repairSeconds] = (await status.innerText()).match(/\d+/g)!.map(Number);
    assert.ok(repairSeconds > 2 * cutSeconds, `${repairSeconds} s after ${cutSeconds} s`);
  }));

Deno.test("a cut that ends before West takes over does no harm", () =>
  player.byKeyboard(async (figure) => {
    const link = figure.getByRole("button", { name: "the link between East and West" });
    await link.press("Enter");
    await figure.getByRole("button", { name: "Next step" }).press("Enter");
    await link.press("Enter");
    await figure.getByRole("status").getByText("Cut the link for longer").waitFor();

    await link.press("Enter");
    await stepUntil(figure, figure.getByText("both take writes"));
    await link.press("Enter");
    await stepUntil(figure, /The cut was short/);
  }));
