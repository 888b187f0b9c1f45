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

/** Returns the matches as "name = name". */
function matches(people: readonly IdentifyingData[], known: readonly IdentifyingData[]): string[] {
  return [...matchPeople(people, known, areDifferentRosterEntries)]
    .map(([{ name }, match]) => `${name} = ${match.name}`);
}

Deno.test("matchPeople() matches by student number, then address, then name", () => {
  const known = [person("A", "a@x", "1"), person("B", "b@x"), person("C"), person("D", "d@x")];

  assert.deepEqual(matches([person("D", null, "1"), person("C", "B@x"), person("c")], known), [
    "D = A",
    "C = B",
    "c = C",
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

Deno.test("matchPeople() never matches by number alone if name and address differ", () => {
  const known = [person("Mira Holm", "mira@x", "1001")];

  assert.deepEqual(matches([person("Lena Roth", "lena@x", "1001")], known), []);
  assert.equal(matches([person("Mira Berg", "MIRA@x", "1001")], known).length, 1);
  assert.equal(matches([person("HOLM Míra", "holm@x", "1001")], known).length, 1);
});

Deno.test("matchPeople() ignores Brightspace's # and leading zeros in student numbers", () => {
  for (const number of ["#0700101", "700101"]) {
    assert.deepEqual(matches([person("Mira", null, "0700101")], [person("M", null, number)]), [
      "Mira = M",
    ]);
  }
});

Deno.test("nameKey() ignores joiners and direction marks", () => {
  assert.equal(nameKey("\u200fعلی\u200cرضا"), nameKey("علیرضا"));
});
