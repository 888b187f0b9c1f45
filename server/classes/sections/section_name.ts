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
