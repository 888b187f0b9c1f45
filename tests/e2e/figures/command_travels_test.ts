import { playScene, playUntil, stepUntil } from "../play_scene.ts";

const player = await playScene({ section: "working-cluster", id: "figure-command-travels" });

Deno.test("the mouse can catch a moving message", () =>
  player.byMouse(async (figure, page) => {
    const copy = figure.getByRole("button", { name: /^x=\d, from n1 to n\d\. Lose it/ }).first();
    // Steps take less CPU time than frames.
    await page.emulateMedia({ reducedMotion: "reduce" });
    await stepUntil(figure, /Now tap a command/);
    await page.emulateMedia({ reducedMotion: "no-preference" });
    await playUntil(figure, copy);
    await copy.click({ force: true });

    await playUntil(figure, /You have lost a message/);
  }));
