import assert from "node:assert/strict";
import { loadProgram } from "@/tests/support/warm_ups.ts";
import { findMistake } from "./find_mistake.ts";
import type { Program } from "./program.ts";
import type { LearnerFunction, WarmUp } from "./warm_up.ts";

const SUM: LearnerFunction<[number[]], number> = {
  name: "sum",
  returns: "a number",
  isResult: (value) => typeof value === "number",
};

const writeSum = (body: string) => `export function sum(items: number[]) {\n${body}\n}`;

const CODE = {
  starter: writeSum("return items.length;"),
  solution: writeSum("return items.reduce((sum, item) => sum + item, 0);"),
};

const WARM_UP: WarmUp<[number[]], number> = {
  name: "merge",
  function: SUM,
  task: "",
  code: { typescript: CODE, python: CODE },
  runStarter: (items) => items.length,
  examples: [
    { args: [[1]], expected: 1, because: "One." },
    { args: [[2, 3]], expected: 5, because: "Add them." },
  ],
  whatToTry: "",
  exercise: { slug: "", exports: { Tally: "class" }, programName: "Tally", whatToTry: "" },
};

const check = (source: string) => findMistake(WARM_UP, loadProgram(WARM_UP, source));
const waitForResults = (program: Program) =>
  new Promise<void>((resolve) => program.subscribe(resolve));

Deno.test("a right function has no mistake, and a wrong one gets its first failing example", async () => {
  assert.equal(await check(CODE.solution), undefined);
  assert.equal(
    await check(CODE.starter),
    "`sum([2, 3])` returned `2`, but it should return `5`. Add them.",
  );
});

const FAILURES: Readonly<Record<string, readonly [source: string, message: RegExp]>> = {
  "a syntax error": [writeSum("return 1 +;"), /^Line 2, column \d+: /],
  "a missing export": ["function sum() {}", /must export a function named sum/],
  "an exception": [
    writeSum("return items[5].x;"),
    /^sum\(\[1\]\) threw TypeError: .*\(line 2\)\.$/,
  ],
  "an endless loop": [writeSum("while (true) {}"), /^sum\(\[1\]\) ran too long .* in line 2\./],
  "an endless recursion": [writeSum("return 1 + sum(items);"), /was stopped\. .* levels deep/],
  "an endless getter": [writeSum("return { get x() { for (;;); } };"), /ran too long/],
  "an endless loop at the top": [`for (;;);${CODE.solution}`, /ran out of fuel/],
  "no result": [writeSum(""), /^sum\(\[1\]\) returned nothing\. It must return a number\.$/],
  "a result of the wrong type": [writeSum("return '1';"), /returned "1"\. It must return a number/],
  "a function as the result": [writeSum("return sum;"), /the result is a function/],
  "a huge result": [writeSum("return 'x'.repeat(2000);"), /up to 2000 characters/],
  "a changed argument": [writeSum("return items.pop();"), /^sum\(\[1\]\) changed an argument/],
  "too much code": [CODE.solution + " ".repeat(65_536), /too long\. The limit is 64 KiB/],
};

for (const [name, [source, message]] of Object.entries(FAILURES)) {
  Deno.test(`${name} gets a plain message`, async () =>
    assert.match(await check(source) ?? "", message));
}

Deno.test("a call has no result at first, and then answers without waiting", async () => {
  const program = loadProgram(WARM_UP, CODE.solution);
  const items = [4, 5];
  assert.equal(program.call(SUM, items), undefined);
  assert.ok(program.isWaiting);
  items.push(100);
  await waitForResults(program);
  assert.equal(program.call(SUM, [4, 5]), 9);
  assert.ok(!program.isWaiting);
});

Deno.test("a failed call is reported, is not repeated, and does not affect others", async () => {
  const program = loadProgram(WARM_UP, writeSum("while (items.length === 0); return 1;"));
  program.call(SUM, []);
  program.call(SUM, [1]);
  await waitForResults(program);
  assert.deepEqual([program.call(SUM, []), program.call(SUM, [1])], [undefined, 1]);
  assert.ok(!program.isWaiting);
  assert.match(program.problem!, /^sum\(\[\]\) ran too long/);
});

Deno.test("a program keeps no state between calls", async () => {
  const program = loadProgram(WARM_UP, `let count = 0;\n${writeSum("return ++count;")}`);
  await program.ask(SUM, [[1]]);
  assert.deepEqual(await program.ask(SUM, [[2]]), { result: 1 });
});

Deno.test("a method sees its object's history", async () => {
  const source = `export class Tally {
    #total: number;
    constructor(start: number) { this.#total = start; }
    add(amount: number) { this.#total += amount; }
    total() { return this.#total; }
  }`;
  const program = loadProgram(WARM_UP, source, "exercise");
  const read = (...amounts: number[]) =>
    program.read(
      {
        construction: { name: "Tally", args: [10] },
        history: amounts.map((amount) => ({ name: "add", args: [amount] })),
      },
      { name: "total", returns: SUM.returns, isResult: SUM.isResult },
    );
  read(1);
  read(1, 2);
  await waitForResults(program);
  assert.deepEqual([read(1), read(1, 2)], [11, 13]);
});
