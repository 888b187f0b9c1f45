import assert from "node:assert/strict";
import { listOutsideNames, listOutsideWrites } from "./outside_names.ts";

const inClass = (body: string) => `class A { count = 0; static limit = 1; run(list) { ${body} } }`;
const find = (body: string) => listOutsideWrites(inClass(body))[0];

Deno.test("listOutsideWrites() names a variable that a class changes, but does not declare", () => {
  const bodies = [
    "top.seen.push(1)",
    "top[list[0]] += 1",
    "if (top) { top = 2; }",
    "f(++top)",
    "f(`id ${top++}`)",
    "top.get(1).add(2)",
  ];

  for (const body of bodies) assert.equal(find(body), "top", body);
  assert.equal(find("count++"), "count");
  assert.equal(find("A.count = 1"), "A");
});

Deno.test("listOutsideWrites() ignores fields, local variables, reads, strings and comments", () => {
  const bodies = [
    "this.a.b = TOP === 1; this.#c++; list.push(LIMIT >= 2)",
    "let a = 1, b = 2; const { c, d } = list; a++; b--; d.set(c, 1)",
    "for (const each of list) each.x = 1; list.forEach((item) => item.clear())",
    "f('top = 1', `top++`); /* top = 2 */",
  ];

  for (const body of bodies) assert.equal(find(body), undefined, body);
});

Deno.test("listOutsideNames() lists variables, but no members, keys or parameters", () => {
  const names = listOutsideNames(inClass("f({ key: value, short, ...rest }, list.size, 'text')"));

  assert.deepEqual(names, ["class", "A", "static", "f", "value", "short", "rest"]);
});
