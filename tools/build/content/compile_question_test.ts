import assert from "node:assert/strict";
import * as fc from "fast-check";
import { createMarkdownConverter } from "./markdown.ts";
import { compileQuestion, shuffle } from "./compile_question.ts";

const markdown = createMarkdownConverter({ sources: [], prefix: "", plugins: [] });

Deno.test("shuffle() returns the same new order for the same key", async () => {
  await fc.assert(
    fc.property(fc.uniqueArray(fc.integer(), { minLength: 2 }), fc.string(), (all, key) => {
      const shuffled = shuffle(all, key);

      assert.deepEqual(shuffled.toSorted(), all.toSorted());
      assert.deepEqual(shuffle(all, key), shuffled);
      assert.notDeepEqual(shuffled, all);
    }),
  );
});

Deno.test("compileQuestion() keeps the order of events, and stores the place of each item", async () => {
  const options = [{ text: "one" }, { text: "two", right: true }, { text: "three" }];
  const find = await compileQuestion(
    { id: "a", kind: "find", ask: "Which?", options },
    { section: "s", markdown },
  );
  const order = await compileQuestion(
    { id: "b", kind: "order", ask: "Order!", items: ["_x_", "y", "z"] },
    { section: "s", markdown },
  );

  assert.deepEqual(find.options.map(({ text }) => text), ["one", "two", "three"]);
  assert.equal(find.key, "s/a");
  const sorted = order.items.toSorted((one, other) => one.place - other.place);
  assert.deepEqual(sorted.map(({ text }) => text), ["<em>x</em>", "y", "z"]);
});

Deno.test("compileQuestion() rejects an option with several paragraphs", async () => {
  const options = [{ text: "one\n\ntwo" }];

  await assert.rejects(
    compileQuestion({ id: "a", kind: "choose", ask: "?", options }, { section: "s", markdown }),
    /must be a single paragraph/,
  );
});

Deno.test("a question that has moved keeps its key and the order of its options", async () => {
  const options = ["a", "b", "c", "d"].map((text) => ({ text, right: text === "a" }));
  const source = { id: "which", kind: "choose", ask: "Which?", options } as const;

  const before = await compileQuestion(source, { section: "old", markdown });
  const after = await compileQuestion(
    { ...source, formerlyIn: "old" },
    { section: "new", markdown },
  );

  assert.deepEqual(after, before);
});
