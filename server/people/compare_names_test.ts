import assert from "node:assert/strict";
import { sortByLastName, sortByName } from "./compare_names.ts";

function assertOrder(sort: typeof sortByName, names: readonly string[]): void {
  const sorted = sort(names.toReversed().map((name) => ({ name })));
  assert.deepEqual(sorted.map(({ name }) => name), names);
}

Deno.test("sortByName() ignores accents and case, and compares numbers by value", () => {
  assertOrder(sortByName, [
    "ada",
    "Emil",
    "Émile",
    "Eve",
    "Lab 2",
    "lab 10",
    "Łucja",
    "Øyvind",
    "Zoe",
  ]);
});

Deno.test("sortByLastName() knows commas, particles and suffixes", () => {
  assertOrder(sortByLastName, [
    "Zoe Adams",
    "van der Berg, Wim",
    "Vera van Buren",
    "Cher",
    "García Márquez, Ana",
    "Holm, Mira (she/her)",
    "Tom Holm",
    "Martin King, Jr.",
    "Ada Östlund III",
    "Bo Young",
  ]);
});
