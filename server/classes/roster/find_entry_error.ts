import { findControlCharacter } from "@/server/learners/learner_name.ts";
import { findSectionNameError } from "../sections/section_name.ts";
import { isEmail } from "./cell_kinds.ts";
import { studentNumberKey } from "./match_people.ts";
import type { RosterEntry } from "./roster.ts";

const FIELD_LENGTH_MAX = 120;

/** An error message, and the field of the form that it belongs to. */
export interface RosterEntryError {
  readonly field: keyof RosterEntry;
  readonly message: string;
}

/**
 * Returns an error message if another roster entry has the same e-mail address or student number.
 */
export function findDuplicateError(
  entry: RosterEntry,
  others: readonly RosterEntry[],
): RosterEntryError | undefined {
  for (const field of ["studentNumber", "email"] as const) {
    const keyOf = ({ email, studentNumber }: RosterEntry) =>
      field === "email" ? email?.toLowerCase() : studentNumberKey(studentNumber);
    const key = keyOf(entry);
    const entryWithSameValue = key && others.find((other) => keyOf(other) === key);
    if (entryWithSameValue) {
      return {
        field,
        message: `${entryWithSameValue.name} has ${TAKEN_FIELD_TEXTS[field]} already. ` +
          "If they are the same person, merge the two below.",
      };
    }
  }
}

const TAKEN_FIELD_TEXTS = { studentNumber: "this student number", email: "this e-mail address" };

/** Returns an error message if a roster entry is invalid. */
export function findEntryError(entry: RosterEntry): RosterEntryError | undefined {
  const { name, email, studentNumber } = entry;
  if (name === "") return { field: "name", message: "The name is missing." };
  for (const field of ["name", "email", "studentNumber"] as const) {
    if ((entry[field]?.length ?? 0) > FIELD_LENGTH_MAX) {
      return {
        field,
        message: `${FIELD_TEXTS[field]} can have at most ${FIELD_LENGTH_MAX} characters.`,
      };
    }
    const character = findControlCharacter(entry[field] ?? "");
    if (character !== undefined) {
      return {
        field,
        message: `${FIELD_TEXTS[field]} contains a control character (${character}).`,
      };
    }
  }
  const sectionError = findSectionNameError(entry.section ?? null);
  if (sectionError !== undefined) return { field: "section", message: sectionError };
  if (name.includes("\ufffd")) {
    return { field: "name", message: `The name "${name}" contains a damaged character.` };
  }
  if (!/\p{L}/u.test(name)) return { field: "name", message: `"${name}" is not a name.` };
  if (email !== null && !isEmail(email)) {
    return { field: "email", message: `"${email}" is not an e-mail address.` };
  }
  if (/^\d(?:[.,]\d+)?E\+\d+$/i.test(studentNumber ?? "")) {
    const message =
      `A spreadsheet has rounded the student number to ${studentNumber}: format that ` +
      "column as text, and save the file again.";
    return { field: "studentNumber", message };
  }
}

const FIELD_TEXTS = {
  name: "The name",
  email: "The e-mail address",
  studentNumber: "The student number",
};
