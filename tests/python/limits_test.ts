/** The limits of `docs/limits.md` on what a program hands over, in both languages. */
import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { runSuite } from "@/engine/run_suite.ts";
import type { CheckResult } from "@/engine/types.ts";
import { copyData } from "@/engine/world/copy_data.ts";
import { callGuest, type Guest, LimitExceededError } from "@/engine/world/guest.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { suite } from "../hostile/graders/node/grader.ts";
import { createPythonGuest, loadPython } from "./load_python.ts";

const api = (await Deno.readTextFile("tests/hostile/graders/node/api.py"))
  .replace("    def load(", "    def save(self, key: str, value: object) -> None: ...\n$&");

interface Language {
  /** Loads a node that runs a statement in line 4, with its context as `c`, and hides any error. */
  readonly loadNode: (statement: string) => Guest;
  /** Loads a function `call` that returns a value. */
  readonly loadFunction: (value: string) => Guest;
  /** Expressions that exceed a limit, each with the words for it. */
  readonly values: readonly (readonly [string, RegExp])[];
  readonly manyEffects: string;
  readonly cycle: string;
}

const LANGUAGES: Readonly<Record<string, Language>> = {
  TypeScript: {
    loadNode: (statement) =>
      createGuest(
        `export class Node {
          constructor(private c: any) {}
          onCommand({ id, body }: any) { const { c } = this;
            try { ${statement} } catch {}
            c.reply(id, body * 2);
          }
        }`,
        suite.exports,
      ),
    loadFunction: (value) => createGuest(`export const call = () => ${value};`, {}),
    values: [
      ["Array(100_001).fill(0)", /more than 100000 parts/],
      ["Array(102).fill(0).reduce((inner) => [inner], 0)", /nested deeper than 100 levels/],
    ],
    manyEffects: "for (let i = 0; i <= 2000; i++) c.sync();",
    cycle: "((list: any[]) => (list.push([list]), list))([])",
  },
  Python: {
    loadNode: (statement) =>
      createPythonGuest({
        api,
        exports: suite.exports,
        source: [
          "class Node:",
          "    def on_command(self, command):",
          "        c = self.c",
          `        try: ${statement}`,
          "        except BaseException: pass",
          "        c.reply(command.id, command.body * 2)",
          "    def __init__(self, c): self.c = c",
          "from functools import reduce",
        ].join("\n"),
      }),
    loadFunction: (value) =>
      loadPython(`from functools import reduce\ndef call(value): return ${value}`, {
        call: "function",
      }),
    values: [
      ["[0] * 100_001", /more than 100000 parts/],
      ["reduce(lambda inner, _: [inner], range(102), 0)", /nested deeper than 100 levels/],
      ["[dict.fromkeys(range(1000))] * 1000", /more than 1000000 keys and values/],
      ["'a' * 10_000_001", /more than 10000000 characters/],
    ],
    manyEffects: "[c.note('n', 0) for _ in range(2001)]",
    cycle: "(lambda items: items.append([items]) or items)([])",
  },
};

function assertRunsOut(guest: Guest, words: RegExp): void {
  const { verdict, checks } = runSuite(suite, guest, { seed: 1 });
  const stopped = checks.find((check: CheckResult) => check.verdict === "ran out");
  assert.equal(verdict, "ran out");
  assert.match(stopped!.message, /^Your program exceeded a limit in line 4: /);
  assert.match(stopped!.message, words);
}

function call(guest: Guest): unknown {
  const exports = guest.instantiate() as { call(value: null): unknown };
  return callGuest(guest, () => copyData(exports.call(null)));
}

for (const [name, language] of Object.entries(LANGUAGES)) {
  Deno.test(`${name}: too much data runs out, even if the program catches the error`, () => {
    for (const [value, words] of language.values) {
      for (const start of ['c.send("n1"', 'c.save("key"', 'c.note("label"', 'c.reply("c1"']) {
        assertRunsOut(language.loadNode(`${start}, ${value})`), words);
      }
    }
    assertRunsOut(language.loadNode(language.manyEffects), /at most 2000 things/);
  });

  Deno.test(`${name}: a result that is too large runs out`, () => {
    for (const [value, message] of language.values) {
      assert.throws(() => call(language.loadFunction(value)), { name: "RanOut", message });
    }
  });

  Deno.test(`${name}: a value that contains itself is a mistake, not a limit`, () => {
    const caught = language.loadNode(`c.save("key", ${language.cycle})`);

    assert.equal(runSuite(suite, caught, { seed: 1 }).verdict, "passed");
    assert.throws(
      () => call(language.loadFunction(language.cycle)),
      (error: Error) => !(error instanceof LimitExceededError) && /itself/.test(error.message),
    );
  });
}
