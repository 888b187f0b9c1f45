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

/** Returns people sorted by last name, and then by their whole name. */
export function sortByLastName<Named extends { readonly name: string }>(
  people: readonly Named[],
): Named[] {
  return people.map((person) => ({ person, lastName: findLastName(person.name) }))
    .sort((one, other) =>
      compareNames(one.lastName, other.lastName) || compareNames(one.person.name, other.person.name)
    )
    .map(({ person }) => person);
}

/** Matches what may follow a name: "Jr.", "III", or a remark in parentheses. */
const NAME_SUFFIX = /[ ,](?:[JS]r\.?|II|III|IV|Ph\.?D\.?|\([^()]*\))$/;
/** Matches words such as "van der" at the start of a last name. Lists usually ignore them. */
const LEADING_PARTICLES = /^(?:(?:van|von|de|den|der|da|di|del|dos|la|ter|zu) )+/;

/** Returns the part before the comma in "Holm, Mira", and otherwise the last word. */
function findLastName(name: string): string {
  const [beforeComma, afterComma] = name.trim().replace(NAME_SUFFIX, "").split(",");
  if (afterComma?.trim()) return beforeComma.replace(LEADING_PARTICLES, "");
  return beforeComma.trim().split(/\s+/).at(-1)!;
}
