const COLLATOR = new Intl.Collator("en", { numeric: true });

/**
 * Compares names as people expect: accents and case only break ties, and numbers go by value. Names
 * are sorted here instead of in SQL, since SQLite and PostgreSQL order text differently.
 */
export function compareNames(one: string, other: string): number {
  return COLLATOR.compare(one, other);
}

/** Returns people sorted by name. Namesakes keep their order. */
export function sortByName<Named extends { readonly name: string }>(
  people: readonly Named[],
): Named[] {
  return people.toSorted((one, other) => compareNames(one.name, other.name));
}
