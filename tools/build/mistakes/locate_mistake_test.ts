import assert from "node:assert/strict";
import { locateMistake } from "./locate_mistake.ts";

const CORRECT = `class Counter {
  private count = 0;

  add(amount: number): void {
    if (amount < 0) return;
    this.count += amount;
  }

  private reset(): void {
    this.count = 0;
    this.show();
  }
}
`;

Deno.test("locateMistake() accepts changed lines, and names their method", () => {
  const { lines, where, part } = locateMistake(CORRECT.replace("+=", "="), CORRECT);

  assert.deepEqual([lines, where, part], [[6], "add", [1, 13]]);
});

Deno.test("locateMistake() accepts the lines next to a missing one", () => {
  const source = CORRECT.replace("    if (amount < 0) return;\n", "");

  assert.deepEqual(locateMistake(source, CORRECT).lines, [4, 5]);
  assert.equal(locateMistake(CORRECT.replace("    this.show();\n", ""), CORRECT).where, "reset");
});

Deno.test("locateMistake() names the class if several have such a method", () => {
  const correct = `export ${CORRECT}\nclass Other {\n  add(): void {\n    this.show();\n  }\n}\n`;
  const { where, whereLines } = locateMistake(correct.replace("+=", "="), correct);

  assert.deepEqual([where, whereLines], ["Counter.add", [4, 7]]);
  assert.equal(
    locateMistake(correct.replace("    this.show();\n  }\n}\n\n", "  }\n}\n\n"), correct).where,
    "reset",
  );
});

Deno.test("locateMistake() names no method for a mistake outside of all", () => {
  assert.equal(
    locateMistake(CORRECT.replace("count = 0;\n\n", "count = 1;\n\n"), CORRECT).where,
    "",
  );
});

Deno.test("locateMistake() splits a long program in the same places for all mistakes", () => {
  const method = (index: number) => `  method${index}(): void {\n    run(${index});\n  }\n`;
  const longProgram = `class Long {\n${
    Array.from({ length: 40 }, (_, i) => method(i)).join("\n")
  }}\n`;
  const partOf = (index: number) =>
    locateMistake(longProgram.replace(`run(${index});`, "run(-1);"), longProgram).part;

  const parts = Array.from({ length: 40 }, (_, index) => partOf(index));
  const distinct = [...new Map(parts.map((part) => [part[0], part])).values()];
  assert.deepEqual(
    [distinct[0][0], distinct.at(-1)![1]],
    [1, longProgram.trimEnd().split("\n").length],
  );
  distinct.forEach(([first, last], index) => {
    assert.ok(last - first < 75, `${first} to ${last}`);
    if (index > 0) assert.equal(first, distinct[index - 1][1] + 2);
  });
});
