import assert from "node:assert/strict";
import { dragClock, playScene } from "../play_scene.ts";

const player = await playScene({ section: "truetime", id: "figure-commit-wait" });

Deno.test("the mouse drags a clock only as far as its error allows", () =>
  player.byKeyboard(async (figure) => {
    await dragClock(figure, "Berlin", 200);

    const clock = figure.getByRole("slider", { name: "Clock of Berlin" });
    const offsetMs = await clock.getAttribute("aria-valuenow");
    assert.equal(offsetMs, await clock.getAttribute("aria-valuemax"));
  }));
