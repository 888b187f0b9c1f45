import {
  checkLearnerName,
  generateLearnerName,
  LEARNER_NAME_LENGTH_MAX,
  normalizeName,
  UNNAMED_OWNER,
} from "./learner_name.ts";
import { TextField } from "@/components/Field.tsx";
import { renameLearner } from "./learners.ts";
import type { RequestContext } from "./request_context.ts";

/** Name of the form field in which staff enter the name that learners will see. */
export const STAFF_NAME_FIELD = "signature";

/** Field in which staff enter their name before their first comment to a learner. */
export function StaffNameField({ value }: { value?: string }) {
  return (
    <TextField
      label="Your name, shown to learners"
      name={STAFF_NAME_FIELD}
      required
      maxLength={LEARNER_NAME_LENGTH_MAX}
      autocomplete="name"
      value={value}
    />
  );
}

/**
 * Returns whether the current user still has the name that the site gave them, by which
 * learners would not recognize them.
 */
export async function hasRandomName({ state }: RequestContext): Promise<boolean> {
  const { id, name } = state.learner!;
  return name === UNNAMED_OWNER || name === await generateLearnerName(id);
}

/**
 * Stores the name that a staff member has entered in a `StaffNameField`. Returns an error message
 * if the name is invalid.
 */
export async function storeStaffName(
  { state }: RequestContext,
  readField: (name: string) => string,
): Promise<string | undefined> {
  const name = normalizeName(readField(STAFF_NAME_FIELD));
  if (name === "") return undefined;
  const error = checkLearnerName(name);
  if (error === undefined) await renameLearner(state.services.db, state.learner!.id, name);
  return error?.message;
}
