import assert from "node:assert/strict";
import { measureRoom, placeBesideLink } from "./avoid_link_buttons.ts";

const [LEFT, RIGHT, BUTTON] = [{ x: 0, y: 50 }, { x: 200, y: 50 }, { x: 100, y: 50 }];

Deno.test("a message has room for its whole dot all the way past its link's button", () => {
  for (let share = 0; share <= 1; share += 0.01) {
    for (const [from, to] of [[LEFT, RIGHT], [RIGHT, LEFT]]) {
      const at = placeBesideLink(from, to, share, BUTTON);
      assert.ok(measureRoom(at, [BUTTON]) >= 5.5, JSON.stringify(at));
    }
  }
});

Deno.test("a message stays close to its link away from the button, or if there is none", () => {
  assert.deepEqual(placeBesideLink(LEFT, RIGHT, 0.2, BUTTON), { x: 40, y: 56 });
  assert.deepEqual(placeBesideLink(RIGHT, LEFT, 0.5), { x: 100, y: 44 });
});

Deno.test("the room for a message ends before the nearest button", () => {
  assert.equal(measureRoom({ x: 115, y: 50 }, [LEFT, BUTTON]), 4);
  assert.equal(measureRoom({ x: 105, y: 50 }, [LEFT, BUTTON]), 0);
  assert.equal(measureRoom(BUTTON, []), Infinity);
});
