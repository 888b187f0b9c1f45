import { HttpError } from "fresh";
import { decodeUtf8 } from "@/server/http/read_body.ts";

/** Returns the trimmed text of a posted form's field, or "" if the form does not have it. */
export interface FieldReader {
  (name: string): string;
  /** Names of all posted fields. */
  readonly names: readonly string[];
}

export function toFieldReader(form: ReadonlyMap<string, Uint8Array>): FieldReader {
  const readField = (name: string): string => decodeUtf8(form.get(name)).trim();
  return Object.assign(readField, { names: [...form.keys()] });
}

/** Texts by name. A missing name stands for "". */
export type FormValues = Readonly<Record<string, string>>;

/** The field with the values that were stored when the form's page was loaded. */
export const SEEN_FIELD = "seen";
/** The field with the names of the values that the sender leaves as a colleague saved them. */
export const KEEP_FIELD = "keep";

/**
 * Returns the values that the form's page showed.
 *
 * @throws HttpError 400 if the field is missing or damaged.
 */
export function readSeenValues(readField: FieldReader): FormValues {
  return readValues(readField(SEEN_FIELD));
}

/** Returns the names of the values that the sender chose not to replace. */
export function readKeptNames(readField: FieldReader): ReadonlySet<string> {
  return new Set(Object.keys(readValues(readField(KEEP_FIELD) || "{}")));
}

function readValues(json: string): FormValues {
  const values = parseJson(json);
  const isValid = typeof values === "object" && values !== null && !Array.isArray(values) &&
    Object.values(values).every((value) => typeof value === "string");
  if (!isValid) throw new HttpError(400, "The form is incomplete: reload the page and try again.");
  return values as FormValues;
}

function parseJson(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return undefined;
  }
}
