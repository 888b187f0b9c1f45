/** The slips of beginners and the output of their programs, with real runs in both languages. */
import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { chooseHint } from "@/explanations/hints/choose_hint.ts";
import { describeFirstNaN } from "@/explanations/results/describe_first_nan.ts";
import { formatSentence } from "@/explanations/sentence.ts";
import { recordSampleOutput } from "@/engine/counterexamples/record_output.ts";
import { runSuite } from "@/engine/run_suite.ts";
import type { Suite } from "@/engine/suite.ts";
import { findStartStep } from "@/explanations/story/find_start_step.ts";
import type { LanguageName } from "@/languages/languages.ts";
import { loadProgram } from "@/tools/check/load_program.ts";
import { formatFailure } from "@/tools/terminal/format_failure.ts";

async function load(slug: string, source: string, language?: LanguageName) {
  const { suite } = await import(`@/exercises/${slug}/examples.ts`) as { suite: Suite };
  return { suite, guest: await loadProgram(suite, { slug, source, language }) };
}

async function findFailure(slug: string, source: string, language?: LanguageName) {
  const { suite, guest } = await load(slug, source, language);
  return runSuite(suite, guest, { seed: 1 }).checks.find(({ verdict }) => verdict === "failed")!;
}

const inPython = (line: string, head = "def on_command(self, command):") => `class PaxosNode:
    def __init__(self, context):
        self.context = context
        self.value = None
    def on_start(self): pass
    def on_timer(self, name): pass
    def on_message(self, sender, message): pass
    ${head}
        ${line}
`;
const inTypeScript = (line: string) => `export class PaxosNode {
  value = null;
  constructor(context) { this.context = context; }
  onCommand(command) {
    ${line}
  }
}`;

const SLIPS: readonly (readonly [string, LanguageName, RegExp])[] = [
  [inPython("value.add(1)"), "python", /^Look at line 9\. .*write `self\.value`/],
  [inPython("Prepare(1)"), "python", /^Look at line 9\. .*`from api import Prepare`/],
  [inPython("self.context.random(150, 600)"), "python", /line 9\. .* takes no arguments/],
  [inPython("self.context.send(1)"), "python", /line 9\. .* `context\.send`/],
  [inPython("pass", "def on_command(command):"), "python", /line 8\. .*`on_command`.* `self`/],
  [inPython("self.on_start(1)"), "python", /`on_start`.* Is `self` its first/],
  [inPython("self.valeu"), "python", /line 9\. Check the spelling of `valeu`/],
  [inPython("self.value.x"), "python", /line 9\. .* is `None`\. Where should it have been set\?$/],
  [inPython("{}['n1']"), "python", /line 9\. A dict lacks this key/],
  [inTypeScript("value.add(1);"), "typescript", /^Look at line 5\. .*write `this\.value`/],
  [inTypeScript("for (const k of {});"), "typescript", /line 5\. .*`Object\.keys`/],
  [inTypeScript("this.value.x;"), "typescript", /line 5\. .* Where should it have been set\?$/],
  [inTypeScript("[].add(1);"), "typescript", /line 5\. Check the spelling of `add`/],
];

Deno.test("each kind of exception gets its own hint, with a line or a name", async () => {
  for (const [source, language, hint] of SLIPS) {
    assert.match(
      chooseHint({}, await findFailure("paxos", source, language), language) ?? "",
      hint,
    );
  }
});

const clocks = (increment: string, end = "") => `export function create() { return {}; }
export function increment(clock, node) { ${increment} }
export function merge(one, other) { return { ...one, ...other }; }
export function compare(one, other) { console.log("compared"); return "equal"; }
${end}`;

Deno.test("a NaN is reported at the step and the field where it first appears", async () => {
  const source = clocks("return { ...clock, [node]: clock[node] + 1 };");

  const failure = await findFailure("vector-clock", source);

  const counterexample = failure.counterexample!;
  assert.match(
    formatSentence(describeFirstNaN(counterexample)),
    /^NaN first appears at step 1, in the state of (n\d): `clock\.\1`\.$/,
  );
  assert.equal(findStartStep(counterexample), 1);
  assert.match(chooseHint({}, failure)!, /^A calculation gives NaN/);
});

Deno.test("a field that starts as NaN on purpose does not replace the hint", async () => {
  const source = inTypeScript("this.value = 1;").replace("value = null", "value = NaN");

  const failure = await findFailure("paxos", source);

  assert.equal(failure.counterexample!.firstNaN?.step, 0);
  assert.equal(chooseHint({ [failure.name]: "Answer it." }, failure), "Answer it.");
});

Deno.test("the terminal prints the top level's output once, and a handler's under its step", async () => {
  const programs = [
    [`${inTypeScript('console.log("got", command.body);')}\nconsole.log("top\\n\\x1b[2J");`],
    [`${inPython('print("got", command.body.value)')}print("top\\n\\x1b[2J")\n`, "python"],
  ] as const;
  for (const [source, language] of programs) {
    const text = formatFailure(await findFailure("paxos", source, language), { hasColor: false });

    assert.equal(text.match(/^ +> top$/gm)?.length, 1, text);
    assert.match(text, /^ +1 {2} *\d+ ms {2}n\d .*\n +> got .*Ana/m);
    assert.ok(!text.includes("\x1b"));
  }
});

Deno.test("a failure has only the output of its own run, and of the calls that show it", async () => {
  const source = clocks('console.log("counted"); return { ...clock, [node]: 1 };');

  const { output, trace } = (await findFailure("vector-clock", source)).counterexample!;

  const count = (text: string) => output!.lines.filter((line) => line.text === text).length;
  assert.deepEqual([count("counted"), count("compared")], [trace.events.length, 1]);
});

Deno.test("output is bounded, and keeps its beginning and its end", async () => {
  const line = 'for (let i = 1; i <= 5000; i++) console.log(i, "x".repeat(1000));';

  const { output } = (await findFailure("paxos", inTypeScript(line))).counterexample!;

  assert.ok(JSON.stringify(output).length < 80_000 && output!.gapAt !== undefined);
  assert.match(output!.lines[0].text, /^1 x+…$/);
  assert.match(output!.lines.at(-1)!.text, /^5000 x+…$/);
});

Deno.test("a program that passes, or never ends, has output too", async () => {
  const solution = await Deno.readTextFile("solutions/paxos/solution.ts");
  const printing = solution.replace(/onCommand\(.*\{/, '$& console.log("asked");');
  const sources = [`${printing}\nconsole.log("top");`, inTypeScript('console.log("a"); for (;;);')];
  const outputs = [];
  for (const source of sources) {
    const { suite, guest } = await load("paxos", source);
    const stats = { schedules: 0, events: 0, states: 0 };
    outputs.push(recordSampleOutput(suite, { guest, seed: 1, slug: "paxos", stats })?.lines);
  }

  assert.deepEqual(outputs, [
    [{ text: "top" }, { step: 1, node: "n2", text: "asked" }],
    [{ step: 1, node: "n2", text: "a" }],
  ]);
});
