import assert from "node:assert/strict";
import {
  areDifferentRosterEntries,
  type IdentifyingData,
  matchPeople,
  nameKey,
} from "./match_people.ts";

const person = (
  name: string,
  email: string | null = null,
  studentNumber?: string,
): IdentifyingData => ({
  name,
  email,
  studentNumber,
});

/** Returns the matches as "name = name (reason)". */
function matches(people: readonly IdentifyingData[], known: readonly IdentifyingData[]): string[] {
  return [...matchPeople(people, known, areDifferentRosterEntries)]
    .map(([{ name }, match]) => `${name} = ${match.known.name} (${match.matchedBy})`);
}

Deno.test("matchPeople() matches by student number, then address, then name", () => {
  const known = [person("A", "a@x", "1"), person("B", "b@x"), person("C"), person("D", "d@x")];

  assert.deepEqual(matches([person("New", "b@x", "1"), person("b", "B@x"), person("c")], known), [
    "New = A (student number)",
    "b = B (e-mail address)",
    "c = C (name)",
  ]);
});

Deno.test("matchPeople() ignores names that match several people", () => {
  assert.deepEqual(matches([person("Ann"), person("ann")], [person("Ann")]), []);
  assert.deepEqual(matches([person("Ann")], [person("Ann"), person("ANN")]), []);
  assert.deepEqual(matches([person("Ann", "ann1@x")], [person("Ann", "ann2@x")]), []);
  assert.deepEqual(matches([person("Ann", null, "1")], [person("Ann", null, "2")]), []);
});

Deno.test("nameKey() is the same for all common spellings of a name", () => {
  for (const name of ["Weiß, Jörg", "WEISS, Jörg", " jörg  weiß", "Jo\u0308rg Weiß"]) {
    assert.equal(nameKey(name), nameKey("Jörg Weiß"), name);
  }
  for (const mark of "’ʼ´`") {
    assert.equal(nameKey(`O${mark}Neill, Siobhán`), nameKey("Siobhán O'Neill"));
  }
  assert.notEqual(nameKey("Jörg Weiß"), nameKey("Jorg Weiß"));
});
