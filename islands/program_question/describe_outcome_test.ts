import assert from "node:assert/strict";
import type { Trace } from "@/engine/types.ts";
import type { Difference, Outcome, ProgramQuestion } from "@/sandbox/questions/question.ts";
import { describeOutcome, explainWrongOption, introduceChange } from "./describe_outcome.ts";

const VOTE: Difference = { kind: "send", name: "Vote", to: ["n2", "n3"], how: "missing" };

function createOutcome(step: number, ...differences: Difference[]): Outcome {
  return { change: { line: 7, lastLine: 7, statementLine: 7 }, step, differences };
}

Deno.test("an option is a sentence with only the data that differs", () => {
  const trace = { events: [{ node: "n1" }] } as unknown as Trace;
  const describe = (...differences: Difference[]) =>
    describeOutcome(createOutcome(1, ...differences), trace)
      .map(({ text, data }) => `${text} ${data}`.trim()).join(" ");

  assert.equal(
    describe({ ...VOTE, name: "Ask", how: "altered", payload: { term: 0 } }, VOTE),
    "In step 1, n1 sends Ask to n2 and n3 with term: 0 and doesn't send Vote to n2 and n3",
  );
  assert.equal(
    describe({ kind: "note", name: "clock", to: [], how: "altered", payload: { n1: 0 } }),
    "In step 1, n1 has the clock {n1: 0}",
  );
  assert.equal(describe(), "Nothing differs in this run");
});

Deno.test("a wrong option's reason fits where the change really shows", () => {
  const options = [...[1, 2, 2, 3].map((step) => createOutcome(step, VOTE)), createOutcome(3)];
  const explain = (index: number, answer = 1) =>
    explainWrongOption({ options, answer } as unknown as ProgramQuestion, index);

  assert.match(explain(0), /nobody would notice a difference in step 1/);
  assert.match(explain(2), /Step 2 is the first to differ, but not in this way/);
  assert.match(explain(3), /already shows before step 3/);
  assert.match(explain(4), /does show/);
  assert.match(explain(3, 4), /nobody would notice a difference in step 3/);
  assert.equal(introduceChange(options[0]), "Your choice is what happens without line 7:");
});

Deno.test("an option about a program in Python has its class and its values", () => {
  const types = { kind: "instance", name: "Put", parts: { seen: { kind: "set" } } } as const;
  const payload = { seen: [], last: null };
  const differences = [{ kind: "send", name: "put", to: ["n2"], how: "altered", payload, types }];
  const trace = { events: [{ node: "n1" }] };

  assert.deepEqual(describeOutcome({ step: 1, differences } as never, trace as never), [
    { text: "In step 1, n1 sends Put to n2 with", data: "seen=set(), last=None" },
  ]);
});
