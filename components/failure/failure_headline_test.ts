import { equal } from "node:assert/strict";
import { h } from "preact";
import { renderToString } from "preact-render-to-string";
import type { Counterexample } from "@/engine/types.ts";
import { FailureHeadline } from "./FailureHeadline.tsx";

/** Returns the headline's text, with each button in square brackets. */
function render(message: string, details: Partial<Counterexample>): string {
  const events = [{ step: 1 }, { step: 2 }];
  const trace = { slug: "lock", nodes: ["n3"], roles: { others: "Worker" }, events };
  const counterexample = { trace, ...details } as Counterexample;
  const failure = { promise: "It holds.", message, counterexample };
  return renderToString(h(FailureHeadline, { failure, onStep: () => {} }))
    .replace(/<button[^>]*>(.*?)<\/button>/g, "[$1]").replace(/<[^>]*>/g, "");
}

Deno.test("a headline shows the parts of a sentence, and introduces each node once", () => {
  const n3 = { node: "n3" };
  const step = { step: 2, text: "step 2", after: "," };
  const sentence = [{ ...n3, isQuoted: true as const }, " at ", step, " ", n3, ": step 1 of ", n3];

  equal(render("", { sentence, namedSteps: [2] }), "n3 at [step 2], Worker n3: step 1 of n3");
});

Deno.test("an older counterexample has a button for each step that it has, and no promise", () => {
  equal(
    render("n3 waits (step 1) for step 9. It holds.", {}),
    "Worker n3 waits ([step 1]) for step 9.",
  );
});
