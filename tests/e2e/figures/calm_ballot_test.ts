import assert from "node:assert/strict";
import { playFor } from "../frame_clock.ts";
import { playScene } from "../play_scene.ts";

const player = await playScene({ section: "paxos", id: "figure-calm-ballot" });

Deno.test("no label of a message covers the text beside a node", () =>
  player.byMouse(async (figure, page) => {
    const labels = new Set<string>();
    for (let glance = 0; glance < 40; glance++) {
      await playFor(page, 100);
      const wish = (await figure.getByText("wants Ana", { exact: true }).boundingBox())!;
      for (const label of await figure.locator(".scene-message text").all()) {
        const { x, y, height } = (await label.boundingBox())!;
        const middleY = y + height / 2;
        assert.ok(x >= wish.x + wish.width || middleY < wish.y || middleY > wish.y + wish.height);
        labels.add((await label.textContent())!);
      }
    }
    assert.ok(labels.has("prepare 1") && labels.has("promise"));
  }));
