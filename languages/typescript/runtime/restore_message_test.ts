import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { callGuest } from "@/engine/world/guest.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";

/** Returns the description of the error that a statement throws, without its line. */
function explain(statement: string) {
  const source = `class Shop {
    open = {};
    log = [1];
    last() { return this.log.length; }
    run() { ${statement} }
  }
  const double = (x) => 2 * x;
  export function run() { new Shop().run(); }`;
  const guest = createGuest(source, { run: "function" });
  try {
    callGuest(guest, guest.instantiate().run as () => undefined);
  } catch (error) {
    return (error as Error).message.replace(/ \(line \d+\)$/, "");
  }
  assert.fail(`${statement} does not throw`);
}

Deno.test("an error names the learner's code, as V8 does without the meter", () => {
  const messages = {
    "[...this.open, 1]": "this.open is not iterable",
    "Math.max(...this.missing)": "this.missing is not iterable (cannot read property undefined)",
    "[...this.missing]": "this.missing is not iterable",
    "[...this.log, ...this.open]": "this.log or this.open is not iterable",
    "this.open.map(double)": "this.open.map is not a function",
    "this.log\n.slice(1)\n.add(1)": "this.log.slice(...).add is not a function",
    "Object.keys(this.open).has(1)": "Object.keys(...).has is not a function",
    "for (const x of this.log.indexOf(1));":
      "this.log.indexOf is not a function or its return value is not iterable",
    "const { a } = this.log.find((x) => x > 1)":
      "Cannot destructure property 'a' of 'this.log.find(...)' as it is undefined",
    "try { this.open.map(); } catch (error) { throw new TypeError(error.message.toUpperCase()); }":
      "THIS.OPEN.MAP IS NOT A FUNCTION",
    "throw new TypeError(this.last + 1)": "function last() { ... }1",
  };

  for (const [statement, message] of Object.entries(messages)) {
    assert.equal(explain(statement), `TypeError: ${message}`);
  }
});

Deno.test("no error shows inserted code", () => {
  const statements = [
    "Math.max(...this.open)",
    "[...this.log, 1].add(2)",
    "[...this.log].add(2)",
    "const [a] = JSON.stringify(undefined)",
    "new Set(this.log)()",
    "new Set(this.log).push(1)",
    "this.open[2 ** this.log.length]()",
    "Object.freeze(double).x = 1",
    "Object.freeze(() => 1).x = 1",
    "delete Object.freeze(Shop).name",
    "Object.freeze(Shop).name = 1",
    "Object.freeze(this.last).name = 1",
    "Object.freeze(function () { return 1; }).name = 1",
    "Object.freeze((x) => x).name = 1",
    "Reflect.construct(double, [])",
    "Map.prototype.get.call(this.last)",
    "this.missing[this.last]",
    "this.open[this.last].x()",
    "BigInt(this.last)",
    "throw this.last",
    "try { throw null; } catch ({ message }) {}",
    "try { throw 1; } catch ([first]) {}",
  ];

  for (const statement of statements) {
    assert.doesNotMatch(explain(statement), /\$|meter|fuel|concat/i, statement);
  }
});

Deno.test("a decorator is refused with advice", () => {
  const sources = [
    "@sealed export class A {}",
    "export class A { @logged() run() {} }",
    "export class A { @saved accessor term = 0; }",
    "export class A { @saved private term: number = 0; }",
    "export class A { constructor(@inject context: unknown) {} }",
    "export @sealed class A {}",
  ];

  for (const source of sources) {
    assert.throws(
      () => createGuest(`\n${source}`, {}),
      /Line 2: A decorator is not .*\nDelete it/,
      source,
    );
  }
});
