import { findControlCharacter } from "@/server/learners/learner_name.ts";

export const SECTION_LENGTH_MAX = 120;
/** Maximum number of sections in a cohort. Each one adds a field to every exercise. */
export const SECTIONS_MAX = 100;

/** Returns a section's name as it is stored; null for a blank text. */
export function toSectionName(text: string): string | null {
  return text.normalize().replace(/\s+/g, " ").trim() || null;
}

/** Returns an error message if a section cannot have this name. */
export function findSectionNameError(name: string | null): string | undefined {
  if (name === null) return undefined;
  if (name.length > SECTION_LENGTH_MAX) {
    return `The section's name can have at most ${SECTION_LENGTH_MAX} characters.`;
  }
  const character = findControlCharacter(name);
  return character && `The section's name contains a control character (${character}).`;
}

/** Returns the same text for "Lab 1", "lab-01" and "LAB1", but not for "1-11" and "11-1". */
export function sectionKey(name: string): string {
  return name.normalize("NFKC").toLowerCase().replace(/0*(\d+)/g, "($1)").replace(
    /[\s_.\p{Pd}]/gu,
    "",
  );
}

/** Returns the spelling that a section has among the known ones. A new name stays as it is. */
export function respellSection(name: string, known: readonly string[]): string {
  if (known.includes(name)) return name;
  const key = sectionKey(name);
  return known.find((each) => sectionKey(each) === key) ?? name;
}
