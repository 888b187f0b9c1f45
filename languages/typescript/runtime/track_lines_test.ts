import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { recordWalk } from "@/engine/schedulers/run_scenario.ts";
import type { Scenario } from "@/engine/suite.ts";
import type { Node } from "@/engine/types.ts";
import { callGuest } from "@/engine/world/guest.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";

const PRELUDE = "function nothing(): any {\n  return undefined;\n}\n";

/** Bodies of a function that fail in the line with the comment. */
const FAILURES: Readonly<Record<string, string>> = {
  "a statement": "nothing();\n(undefined as any).foo; // here",
  "a statement after its call has returned": "const a = 1;\nreturn nothing().foo; // here",
  "a statement after a constructor": "class A {\nx = 1;\n}\nreturn (new A() as any).y.z; // here",
  "a called function": "const f = () =>\nnothing().foo; // here\n f();",
  "a function of the site": "nothing();\nreturn structuredClone(nothing); // here",
  "a comparison": "[1, 2].sort((a: any) => {\nreturn a.b.c; // here\n});",
  "a loop's condition": "let a: any = { b: 1 };\nwhile (a.b) { // here\na = null;\n}",
  "an else branch": "if (nothing()) return;\nelse if (nothing().a) return; // here",
  "a field's value": "class A {\nx = (null as any).y; // here\n}\nnew A();",
  "a try with a finally": "try {\nthrow new Error('x'); // here\n} finally {\nnothing();\n}",
  "a try that throws again": "try {\nnothing().a; // here\n} catch (e) {\nthrow e;\n}",
  "an endless loop": "let n = 0;\nwhile (true) { // here\nn++;\n}",
  "an endless recursion": "function f(): any { // here\nconst a = 1;\nreturn f() + a;\n}\n f();",
  "a growing text": "let s = 'x';\nfor (;;) {\ns += s; // here\n}",
};

function readFailure(source: string, tracksLines: boolean): string {
  try {
    const guest = createGuest(source, { run: "function" }, { tracksLines });
    callGuest(guest, guest.instantiate().run as () => unknown);
  } catch (error) {
    return (error as Error).message;
  }
  return "no failure";
}

for (const [name, body] of Object.entries(FAILURES)) {
  Deno.test(`a program that tracks its lines names the same line as V8: ${name}`, () => {
    const source = `${PRELUDE}export function run(): any {\n${body}\n}`;
    const line = source.split("\n").findIndex((text) => text.endsWith("// here")) + 1;

    assert.match(readFailure(source, true), new RegExp(`line ${line}\\b`));
    assert.match(readFailure(source, false), new RegExp(`line ${line}\\b`));
  });
}

Deno.test("a program that tracks its lines names the line at which loading fails", () => {
  const source = `${PRELUDE}export const a = nothing().b;\nexport default function run() {}`;

  assert.match(readFailure(source, true), /throws while it loads: .* \(line 4\)$/);
});

Deno.test("a program that tracks its lines names the line in a recorded run, too", () => {
  // This error has no stack, so V8 does not know its line either.
  const source =
    "export class Node {\nonTimer() {\nthrow Object.create(TypeError.prototype);\n}\n}";
  const guest = createGuest(source, { Node: "class" }, { tracksLines: true });
  const runContext = { guest, seed: 1, slug: "a", stats: { schedules: 0, events: 0, states: 0 } };
  const scenario: Scenario = {
    nodes: ["n1"],
    spawn: (context, program) =>
      Object.assign(new (program.Node as new () => Node)(), {
        onStart: () => context.setTimer("a", 1),
      }),
    stepsMax: 1,
  };

  const { trace } = recordWalk({ runContext, scenario, seed: 1, monitors: [] });

  assert.match(JSON.stringify(trace), /TypeError: [^"]* \(line 3\)/);
});
