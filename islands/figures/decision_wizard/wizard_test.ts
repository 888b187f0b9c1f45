import assert from "node:assert/strict";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import DecisionWizard from "../DecisionWizard.tsx";
import { DESIGN_KEYS } from "./designs.ts";
import { CONTRADICTIONS, WIZARD_QUESTIONS } from "./questions.ts";
import { describePath, followPath, listPaths } from "./wizard.ts";

const PATHS = listPaths();

Deno.test("every path ends at a design or at a contradiction", () => {
  for (const { letters, path } of PATHS) {
    assert.equal(path.remainingDesigns.length <= 1, true, letters);
  }
  const decidedPaths = PATHS.filter(({ path }) => path.remainingDesigns.length === 1);

  assert.deepEqual([decidedPaths.length, PATHS.length], [10, 22]);
  assert.deepEqual(
    new Set(decidedPaths.flatMap(({ path }) => path.remainingDesigns)),
    new Set(DESIGN_KEYS),
  );
});

Deno.test("the first two answers reject more than half of the designs that are rejected at all", () => {
  const count = (steps: readonly { excluded: readonly string[] }[]) =>
    steps.reduce((sum, { excluded }) => sum + excluded.length, 0);
  for (
    const { letters, path } of PATHS.filter(({ path }) => path.remainingDesigns[0] !== "liars")
  ) {
    assert.equal(count(path.steps.slice(0, 2)) * 2 > count(path.steps), true, letters);
  }
});

Deno.test("an invariant that requires agreement contradicts local answers and low latency", () => {
  assert.deepEqual(followPath("oy")!.remainingDesigns, []);
  assert.deepEqual(followPath("oda")!.remainingDesigns, []);
  assert.deepEqual(followPath("odrtf")!.remainingDesigns, []);
  assert.deepEqual(followPath("odrtb")!.remainingDesigns, ["object"]);
});

Deno.test("a path without a design names two answers that contradict each other", () => {
  assert.equal(
    describePath(followPath("oda")!),
    "Your answers to “Invariant” and “While cut off” contradict each other. Two copies that do " +
      "not ask each other can both sell the same seat. Change one of them.",
  );
  for (const { letters, path } of PATHS) {
    const contradicts = CONTRADICTIONS.some((each) =>
      each.letters.every((letter) => letters.includes(letter))
    );
    assert.equal(contradicts, path.remainingDesigns.length === 0, letters);
  }
});

Deno.test("a design against malicious nodes includes the design that it protects", () => {
  assert.equal(
    describePath(followPath("sdrlb")!),
    "This design fits: strict serializability across groups, even if some nodes lie.",
  );
});

Deno.test("each answer has its own letter, and followPath() rejects answers to other questions", () => {
  const letters = WIZARD_QUESTIONS.flatMap(({ answers }) => answers.map(({ letter }) => letter));
  assert.equal(new Set(letters).size, letters.length);
  for (const text of ["x", "ny", "oyr", "odrtbb"]) assert.equal(followPath(text), undefined, text);
});

Deno.test("a seat needs a consensus group, and contradicting answers can be changed", () => {
  const figure = new FigurePlayer(DecisionWizard);
  figure.press("Something that concerns one object", "No, because it", "Answer with the data");
  assert.match(figure.task, /^Your answers to “Invariant” and “While cut off” contradict/);
  figure.press("While cut off:", /^Refuse/, /^Crashes and lost/, /^Yes/);
  assert.match(figure.task, /This design fits: linearizability for each object\.$/);
  assert.match(figure.findTexts(/^(You can build|To test it)/).join(), /Raft.*Cut off the leader/);
});
