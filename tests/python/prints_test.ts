import assert from "node:assert/strict";
import { callGuest } from "@/engine/world/guest.ts";
import type { ProgramListeners } from "@/languages/language.ts";
import { loadPython } from "./load_python.ts";

const IMPORTS = "import io, logging, sys\nfrom dataclasses import dataclass";
const ENTRY = "@dataclass\nclass Entry:\n  term: int";
const BROKEN = "class A:\n  def __repr__(self): return f'A({self.typo})'";
const TYPO = "AttributeError: 'A' object has no attribute 'typo'";

/** Runs statements that can use and change `v`. Returns `v` or the error, and the work. */
function run(top: string, body: string, listeners?: ProgramListeners) {
  const source = `${IMPORTS}\n${top}\ndef call(value):\n  v = [1, 2]\n  ${body}\n  return v`;
  const guest = loadPython(source, { call: "function" }, listeners);
  const call = guest.instantiate().call as (value: number) => unknown;
  const before = guest.countOwnWork!();
  try {
    return { result: callGuest(guest, () => call(0)), work: guest.countOwnWork!() - before };
  } catch (error) {
    return { result: (error as Error).message.replace(/(?:\. | \(line).*/s, ""), work: NaN };
  }
}

Deno.test("a print has CPython's effects, whether or not somebody listens", () => {
  const counting = "class A:\n  n = 0\n  def up(self): self.n += 1\n" +
    "  def __repr__(self): self.up(); return 'A'";
  const cases: [top: string, body: string, result: unknown, output: string][] = [
    ["", `print(f"{v} {'a'!r} {v=} {len(v):2d}")`, [1, 2], "[1, 2] 'a' v=[1, 2]  2"],
    ["", `print("%r %d" % ("a", 1), "{}".format(v) + repr("b"))`, [1, 2], "'a' 1 [1, 2]'b'"],
    ["", 'print(f"{v} {v.pop()} {v}")', [1], "[1, 2] 2 [1]"],
    ["", 'print(f"{v[9]}")', "IndexError: list index out of range", ""],
    ["", 'print(v := f"{v}")', "[1, 2]", "[1, 2]"],
    ["", 'text = f"{v}"; print(text); v = text', "[1, 2]", "[1, 2]"],
    ["", 's = io.StringIO(); print(f"{v}", file=s); v = s.getvalue()', "[1, 2]\n", ""],
    ["def print(text): return text", 'v = print(f"{v}")', "[1, 2]", ""],
    ["def say(text): print(text); return text", 'v = say(f"{v}")', "[1, 2]", "[1, 2]"],
    [
      "s = io.StringIO(); logging.basicConfig(stream=s)",
      'logging.error(f"{v}"); v = s.getvalue()',
      "ERROR:root:[1, 2]\n",
      "",
    ],
    [BROKEN, "print(A())", TYPO, ""],
    [BROKEN, 'print(f"{[A()]}")', TYPO, ""],
    [`${BROKEN}\n${ENTRY}`, "print({1: Entry(A())})", TYPO, ""],
    [counting, 'a = A(); print(a, f"{[a, a]}"); v = a.n', 3, "A [A, A]"],
    [counting, 'a = A(); logging.error("%s", a); v = a.n', 1, "ERROR:root:A"],
  ];

  for (const [top, body, result, output] of cases) {
    let printed = "";
    const heard = run(top, body, { onLog: (text) => printed += text });

    assert.deepEqual(
      [run(top, body).result, heard.result, printed],
      [result, result, output],
      body,
    );
  }
});

Deno.test("a conversion that fails only for a listener ends no run", () => {
  for (const body of ["print([A(), 1])", 'print(f"{10 ** 5000}")']) {
    let printed = "";
    const heard = run(BROKEN, body, { onLog: (text) => printed += text });

    assert.deepEqual([run(BROKEN, body).result, heard.result], [[1, 2], [1, 2]]);
    assert.match(printed, /^\(cannot be shown: \w+Error/);
  }
});

Deno.test("an error shows Python's name for a module or function, not that of our stand-in", () => {
  assert.equal(run("import time", "time()").result, "TypeError: 'module' object is not callable");
  assert.match(String(run("", "globals(1)").result), /^TypeError: globals\(\) takes/);
});

Deno.test("without a listener, printing a long log takes no more work than a short one", () => {
  const cases = [
    ["", 'print(f"{log}", "%s" % (log,), "{}".format(log), "log: " + str(log), file=sys.stderr)'],
    ["", 'text = f"{log!r}"; print(text)'],
    ["def say(*texts): print(*texts)\ndef debug(text): say(f'> {text}')", 'debug(f"{log}")'],
    ["logger = logging.getLogger()", 'logger.error(f"{log}"); logging.debug(f"{log}")'],
    ["  def __repr__(self): return f'<{self.term}>'", 'print(log, f"{Entry(log)}")'],
  ];

  for (const [top, body] of cases) {
    const [short, long] = [1, 500].map((length) =>
      run(`${ENTRY}\n${top}`, `log = [Entry(1)] * ${length}; ${body}`).work
    );

    assert.ok(long < 1.5 * short, `${body}: ${long} steps instead of ${short}`);
  }
});
