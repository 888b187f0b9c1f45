import assert from "node:assert/strict";
import { checkWrongPrograms, WRONG_PROGRAMS } from "./check_wrong_programs.ts";
import { isFalseFormula } from "./evaluate_formula.ts";
import { drawRestyled, drawSlips } from "./other_programs.ts";

Deno.test("the debugger tells the truth about every 150th wrong program", (test) =>
  checkWrongPrograms(test, WRONG_PROGRAMS.filter((_, index) => index % 150 === 0)));

Deno.test("the debugger also records a node that later stays down", (test) => {
  const path = "solutions/paxos/mutants.ts: ignores_rejections";
  return checkWrongPrograms(test, WRONG_PROGRAMS.filter((each) => each.path === path));
});

Deno.test("a formula must hold in its own language, without its skipped operands", () => {
  assert.ok(isFalseFormula("3 === 2.5 → true"));
  assert.ok(isFalseFormula("true && … → true"));
  assert.ok(isFalseFormula("rest = -1 % 3 → -1", "python"));
});

Deno.test("the debugger tells the truth in each style, and about slips in the grown elections", (test) => {
  const slips = drawSlips(2).filter(({ slug }) => slug === "raft-election");
  return checkWrongPrograms(test, [...drawRestyled(1), ...slips]);
});
