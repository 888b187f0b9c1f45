import { equal, notEqual } from "node:assert/strict";
import { Shapes } from "./shapes.ts";

const shapes = new Shapes({
  nodes: { min: 2, usual: 2, max: 2 },
  faults: [],
  values: { value: { what: "values", stem: "v", unusual: ["tea"] } },
});

Deno.test("a message's type decides its shape, whatever its field is called", () => {
  for (const field of ["type", "what", "t"]) {
    notEqual(shapes.ofMessage({ [field]: "ask" }), shapes.ofMessage({ [field]: "ack" }));
  }
  notEqual(shapes.ofMessage(["request", 1]), shapes.ofMessage(["reply", 1]));
  notEqual(shapes.ofMessage({ ask: 1 }), shapes.ofMessage({ ack: 1 }));
});

Deno.test("ids, numbers and the values of commands do not change a message's shape", () => {
  const shapeOf = (from: string, tag: string, round: number) =>
    shapes.ofMessage({ what: "store", from, tag, round });

  equal(shapeOf("n1", "v1", 1), shapeOf("n2", "tea", 2));
  equal(shapeOf("n1", "v1", 1), shapeOf("n11", "", 3));
});

Deno.test("timers have the same shape only if their names differ in an id", () => {
  equal(shapes.ofTimer("retry c1"), shapes.ofTimer("retry c20"));
  notEqual(shapes.ofTimer("retry"), shapes.ofTimer("reelect"));
});
