/** Identifying data of a person, from a roster or an account. */
export interface IdentifyingData {
  readonly name: string;
  readonly email: string | null;
  readonly studentNumber?: string | null;
}

/**
 * Matches people with known ones: by student number, otherwise by e-mail address, otherwise by
 * name. A person with several candidates gets no match.
 *
 * @param cannotBeSame returns true if two people with the same name cannot be the same person.
 * @param shareOnlyNumber does the same for two people with the same student number.
 */
export function matchPeople<Person extends IdentifyingData, Known extends IdentifyingData>(
  people: readonly Person[],
  known: readonly Known[],
  cannotBeSame: (person: Person, other: Known) => boolean = haveDifferentStudentNumbers,
  shareOnlyNumber: (person: Person, other: Known) => boolean = differInNameAndAddress,
): Map<Person, Known> {
  const matches = new Map<Person, Known>();
  const matchedKnownPeople = new Set<Known>();
  const matchBy = (
    by: "student number" | "e-mail address" | "name",
    keyOf: (person: IdentifyingData) => string | undefined,
  ) => {
    const unmatchedKnown = groupBy(known.filter((each) => !matchedKnownPeople.has(each)), keyOf);
    const unmatchedPeople = groupBy(people.filter((each) => !matches.has(each)), keyOf);
    for (const [key, [person, ...others]] of unmatchedPeople) {
      const [other, ...more] = unmatchedKnown.get(key) ?? [];
      if (other === undefined || others.length + more.length > 0) continue;
      if (by === "name" && cannotBeSame(person, other)) continue;
      if (by === "student number" && shareOnlyNumber(person, other)) continue;
      matches.set(person, other);
      matchedKnownPeople.add(other);
    }
  };
  // Several people can have one number. Those who are equal in everything go first.
  matchBy(
    "student number",
    ({ studentNumber, name, email }) =>
      studentNumber
        ? [studentNumberKey(studentNumber), nameKey(name), email?.toLowerCase()].join("\n")
        : undefined,
  );
  matchBy("student number", ({ studentNumber }) => studentNumberKey(studentNumber));
  matchBy("e-mail address", ({ email }) => email?.toLowerCase());
  matchBy("name", ({ name }) => nameKey(name));
  return matches;
}

/** Returns whether two roster entries have different student numbers or addresses. */
export function areDifferentRosterEntries(
  person: IdentifyingData,
  other: IdentifyingData,
): boolean {
  return haveDifferentStudentNumbers(person, other) || areDifferent(person.email, other.email);
}

/**
 * Returns true if nothing but a number links two people: their names and addresses differ, or
 * only one has an address and the names have no word in common.
 */
export function haveOnlyNumberInCommon(person: IdentifyingData, other: IdentifyingData): boolean {
  if (person.email && other.email) return differInNameAndAddress(person, other);
  return Boolean(person.email || other.email) && !shareWord(person.name, other.name);
}

/** Returns whether two names have a word in common. */
export function shareWord(name: string, otherName: string): boolean {
  const otherWords = splitName(otherName);
  return splitName(name).some((word) => otherWords.includes(word));
}

export function differInNameAndAddress(person: IdentifyingData, other: IdentifyingData): boolean {
  return areDifferent(person.email, other.email) &&
    splitName(person.name).sort().join() !== splitName(other.name).sort().join();
}

/** Returns the words of a name in lower case, without accents. */
export function splitName(name: string): string[] {
  return nameKey(name).normalize("NFD").replace(/\p{M}/gu, "").match(/[\p{L}\p{N}]+/gu) ?? [];
}

/** Removes the "#" that Brightspace writes before a student number. */
export function stripNumberSign(studentNumber: string): string {
  return studentNumber.replace(/^#\s*/, "");
}

/**
 * Normalizes a student number for comparisons. Leading zeros do not count, since spreadsheets drop
 * them.
 */
export function studentNumberKey(studentNumber: string | null | undefined): string | undefined {
  return stripNumberSign(studentNumber ?? "").replace(/^0+(?=\d)/, "").toLowerCase() || undefined;
}

/**
 * Normalizes a name, so that a roster's spelling matches a learner's: "WEISS, Jörg" and "Jörg Weiß"
 * have the same key, and so do O'Neill and O’Neill. Accents count, invisible characters do not.
 */
export function nameKey(name: string): string {
  const [last, first, ...rest] = name.split(",");
  const orderedName = first === undefined || rest.length > 0 ? name : `${first} ${last}`;
  return orderedName
    .replace(/\p{Default_Ignorable_Code_Point}/gu, "")
    .replace(/[\u2018\u2019\u02bc\u02b9\u2032\u00b4`]/g, "'")
    .replace(/[\u2010-\u2015\u2212]/g, "-")
    .normalize("NFKC")
    // Upper case turns ß into SS.
    .toUpperCase()
    .toLowerCase()
    .replace(/\s+/g, " ")
    .trim();
}

/** Returns whether both people have student numbers, and these differ. */
export function haveDifferentStudentNumbers(
  person: IdentifyingData,
  other: IdentifyingData,
): boolean {
  return areDifferent(
    studentNumberKey(person.studentNumber),
    studentNumberKey(other.studentNumber),
  );
}

function areDifferent(one: string | null | undefined, other: string | null | undefined): boolean {
  return !!one && !!other && one.toLowerCase() !== other.toLowerCase();
}

function groupBy<Person>(
  people: readonly Person[],
  keyOf: (person: Person) => string | undefined,
): Map<string, Person[]> {
  const groups = new Map<string, Person[]>();
  for (const person of people) {
    const key = keyOf(person);
    if (key === undefined) continue;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [person]);
    else group.push(person);
  }
  return groups;
}
