import assert from "node:assert/strict";
import { placeLabels } from "./place_labels.ts";

const arrow = (fromX: number, fromY: number, toX: number, toY: number) => ({
  from: { x: fromX, y: fromY },
  to: { x: toX, y: toY },
  bend: 0,
  text: "RequestVote 1",
});

Deno.test("placeLabels() keeps the labels of crossing arrows apart", () => {
  const labels = placeLabels([arrow(0, 0, 300, 100), arrow(300, 0, 0, 100)]);

  const [first, second] = labels.map((label) => label!.at);
  assert.ok(Math.hypot(first.x - second.x, first.y - second.y) > 80);
});

Deno.test("placeLabels() omits a label that would cover others", () => {
  const arrows = [0, 4, 8, 12].map((y) => arrow(0, y, 130, y));
  const [first, second, third, last] = placeLabels(arrows);

  assert.deepEqual([second, third], [undefined, undefined]);
  assert.ok(first!.at.y < 0 && last!.at.y > 12);
});

Deno.test("placeLabels() avoids the labels of events", () => {
  const [free] = placeLabels([arrow(0, 0, 300, 0)]);

  const [moved] = placeLabels([arrow(0, 0, 300, 0)], { occupiedPoints: [free!.at] });

  assert.ok(Math.abs(moved!.at.x - free!.at.x) > 40);
});

Deno.test("placeLabels() keeps a label away from arrows other than its own", () => {
  const text = "RequestVote 1";
  const [own] = placeLabels([{ ...arrow(0, 20, 300, 20), text }]);

  // The second arrow runs where the first one's label would be.
  const [moved] = placeLabels([arrow(0, 20, 300, 20), arrow(0, 10, 300, 10)]);

  assert.ok(own!.at.y < 20);
  assert.ok(moved!.at.y > 20);
});

Deno.test("placeLabels() shortens a label that would leave the diagram", () => {
  const text = "charge (order: A1, line: 1, id: c1)";
  const arrow = { from: { x: 30, y: 0 }, to: { x: 60, y: 400 }, bend: 0, text };

  assert.equal(placeLabels([arrow])[0]?.text, text);
  assert.equal(placeLabels([arrow], { width: 180 })[0]?.text, "charge (A1, line: 1)");
});
