import assert from "node:assert/strict";
import type { ScriptFailure } from "@/sandbox/protocol.ts";
import { matchFamily } from "./match_family.ts";

/** Creates a signature with one failed script for each letter. */
function fail(scripts: string): ScriptFailure[] {
  return [...scripts].map((script) => ({ script, check: "safety" }));
}

/** Matches against mutants that are named after their signatures, by family. */
function match(failures: ScriptFailure[], byFamily: Record<string, string[]>): string | undefined {
  const families = Object.entries(byFamily).filter(([id]) => id !== "none")
    .map(([id, mutants]) => ({ id, does: "", mutants }));
  const byMutant = new Map(Object.values(byFamily).flat().map((name) => [name, fail(name)]));
  return matchFamily({ families, signatures: { scripts: [], byMutant } }, failures)?.family;
}

Deno.test("a program gets the family of a mutant that fails nearly the same scripts", () => {
  const families = { votes: ["abcdef", "abcdefg"], logs: ["axyz"] };

  assert.equal(match(fail("abcde"), families), "votes");
  assert.equal(match(fail("axyz"), families), "logs");
  assert.equal(match(fail("abc"), families), undefined);
});

Deno.test("one of several mistakes gets its name if all its failures are there, and are half of all", () => {
  const families = { votes: ["abcd"], logs: ["xyz"] };

  assert.equal(match(fail("abcdwxyz"), families), "votes");
  assert.equal(match(fail("abcxy"), families), undefined);
  assert.equal(match(fail("abcdvwxyz"), families), undefined);
  assert.equal(match(fail("abcdwxyz"), { ...families, none: ["abq", "cw"] }), undefined);
});

Deno.test("a close rival prevents a name, even if it is in no family", () => {
  assert.equal(match(fail("abcde"), { votes: ["abcdef"], logs: ["abcdeyz"] }), undefined);
  assert.equal(match(fail("abcde"), { votes: ["abcdef"], none: ["abcdeyz"] }), undefined);
  assert.equal(match(fail("abc"), { votes: ["abc"], none: ["cba"] }), undefined);
});

Deno.test("an exact match needs only a small lead", () => {
  assert.equal(match(fail("abcdef"), { votes: ["abcdef"], logs: ["abcdefg"] }), "votes");
});

Deno.test("the same scripts with another check are no match", () => {
  const failures = fail("abc").map(({ script }) => ({ script, check: "progress" }));

  assert.equal(match(failures, { votes: ["abc"] }), undefined);
});

Deno.test("a single failure or an exception gets no name", () => {
  const thrown = [...fail("abcdefghij"), { script: "k", check: "no-exception" }];

  assert.equal(match(fail("a"), { votes: ["a"] }), undefined);
  assert.equal(match(thrown, { votes: ["abcdefghij"] }), undefined);
});
