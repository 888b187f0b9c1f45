import assert from "node:assert/strict";
import type { Context } from "../types.ts";
import { check } from "./check.ts";
import { findOutsideWrite } from "./find_outside_write.ts";

const find = (body: string) =>
  findOutsideWrite(`class A { count = 0; run(list) { ${body} } }`, ["count"]);

Deno.test("findOutsideWrite() names a variable that a class changes, but does not declare", () => {
  const bodies = [
    "top.seen.push(1)",
    "top[list[0]] += 1",
    "if (top) { top = 2; }",
    "f(++top)",
    "top.get(1).add(2)",
  ];

  for (const body of bodies) assert.equal(find(body), "top", body);
  assert.equal(find("count++"), "count");
  assert.equal(find("A.count = 1"), "A");
});

Deno.test("findOutsideWrite() ignores fields, local variables, reads, strings and comments", () => {
  const bodies = [
    "this.a.b = TOP === 1; this.#c++; list.push(LIMIT >= 2)",
    "let a = 1, b = 2; const { c, d } = list; a++; b--; d.set(c, 1)",
    "for (const each of list) each.x = 1; list.forEach((item) => item.clear())",
    "f('top = 1', `top++`); /* top = 2 */",
  ];

  for (const body of bodies) assert.equal(find(body), undefined, body);
});

Deno.test("check() says if its search could not see a module variable", () => {
  const seen: string[] = [];
  class Sender {
    constructor(readonly context: Context) {}
    onStart() {
      this.context.send("n1", "hello");
    }
  }
  class Receiver {
    onMessage(from: string) {
      seen.push(from);
    }
  }

  const summary = check({ nodes: { n1: Receiver, n2: Sender }, always: { holds: () => true } });

  assert.match(summary.incomplete!, /n1 changes seen, which is outside its fields/);
});
