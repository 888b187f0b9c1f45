import assert from "node:assert/strict";
import { readExcerpts } from "./SourceLines.tsx";

const SOURCE = "a\nb\nc\nd\ne\nf\ng\nh";

Deno.test("readExcerpts() returns the lines that ran with their neighbors", () => {
  const excerpts = readExcerpts(SOURCE, [7, 2, 3]);

  assert.deepEqual(excerpts.map((lines) => lines.map(({ text }) => text).join("")), [
    "abcd",
    "fgh",
  ]);
  assert.deepEqual(excerpts.flat().filter(({ hasRun }) => hasRun).map(({ number }) => number), [
    2,
    3,
    7,
  ]);
});

Deno.test("readExcerpts() stays within the file", () => {
  assert.deepEqual(readExcerpts("a\nb", [1, 2, 9]).flat().map(({ number }) => number), [1, 2]);
  assert.deepEqual(readExcerpts("a", []), []);
});

Deno.test("readExcerpts() removes the indentation that all lines have", () => {
  const source = "class A {\n  b() {\n    c();\n\n    d();\n  }\n}";

  assert.deepEqual(readExcerpts(source, [3]).flat().map(({ text }) => text), [
    "b() {",
    "  c();",
    "",
  ]);
});
