import { fold } from "@/server/people/search_text.ts";

/**
 * Returns a function that sorts people by the number of words that their name shares with another
 * name, most first.
 */
export function createSimilaritySort<Person>(
  people: readonly Person[],
  nameOf: (person: Person) => string,
): (name: string) => Person[] {
  const indexed = people.map((person) => ({ person, words: toWords(nameOf(person)) }));
  return (name) => {
    const wanted = toWords(name);
    return indexed.map(({ person, words }) => ({ person, shared: wanted.intersection(words).size }))
      .toSorted((one, other) => other.shared - one.shared)
      .map(({ person }) => person);
  };
}

function toWords(name: string): Set<string> {
  return new Set(fold(name).match(/[\p{L}\p{N}]+/gu));
}
