import assert from "node:assert/strict";
import { h } from "preact";
import { renderToString } from "preact-render-to-string";
import { ChoiceQuestion } from "./ChoiceQuestion.tsx";

Deno.test("a choice question marks the chosen option, and the right one only with the solution", () => {
  const options = ["a", "b", "c"].map((text) => ({ text, isRight: text === "c", because: "" }));
  const listMarks = (answer, isSolutionShown) =>
    renderToString(
      h(ChoiceQuestion, { question: { options, because: "" }, answer, isSolutionShown }),
    )
      .split("<li").slice(1).map((html) => /aria-label="(\w+)"/.exec(html)?.[1] ?? "");
  const wrong = { given: [0], isRight: false };

  assert.deepEqual(listMarks(undefined, false), ["", "", ""]);
  assert.deepEqual(listMarks(wrong, false), ["Wrong", "", ""]);
  assert.deepEqual(listMarks(wrong, true), ["Wrong", "", "Right"]);
});
