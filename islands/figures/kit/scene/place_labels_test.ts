import assert from "node:assert/strict";
import { createSquare, placeLabels } from "./place_labels.ts";

Deno.test("a label is left out where it would cover something", () => {
  const messageAt = (x: number, y: number) => ({ at: { x, y }, name: "vote?" });
  const first = messageAt(100, 100);
  const onLabel = messageAt(110, 96);
  const onDot = messageAt(100, 115);
  const far = messageAt(160, 100);
  const onButton = messageAt(200, 100);
  const unnamed = { at: { x: 300, y: 100 } };

  const labeled = placeLabels(
    [first, onLabel, onDot, far, onButton, unnamed],
    [createSquare({ x: 205, y: 90 }, 8)],
  );

  assert.deepEqual([...labeled.keys()], [first, far]);
});

Deno.test("a label below its message is clear of a button above it", () => {
  const above = { at: { x: 100, y: 119 }, name: "vote?" };
  const below = { ...above, isLabelBelow: true };

  const labeled = placeLabels([above, below], [createSquare({ x: 100, y: 100 }, 11)]);

  assert.deepEqual([...labeled.keys()], [below]);
});
