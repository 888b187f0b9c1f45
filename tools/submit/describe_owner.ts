import type { TokenOwner } from "@/server/accounts/token_owner.ts";
import { escapeControlCharacters } from "@/lib/control_characters.ts";
import { SUBMIT_EXIT_CODES, SubmitError } from "./submit_error.ts";

/** Returns the line that says which file was submitted in whose name. */
export function describeSubmission(file: string, owner: TokenOwner): string {
  return escapeControlCharacters(`Submitted as ${describeOwner(owner)}: ${file}`);
}

/** Adds the learner's name to a refusal, since the rules of their class are the usual reason. */
export function addOwnerToRefusal(error: unknown, owner: TokenOwner | undefined): unknown {
  const isRefusal = error instanceof SubmitError && error.exitCode === SUBMIT_EXIT_CODES.token;
  if (!isRefusal || owner === undefined) return error;
  return new SubmitError(
    error.exitCode,
    `${error.message}\nNothing was submitted. You are signed in as ${describeOwner(owner)}.`,
  );
}

/** Returns a learner's name with their classes, such as `Ada (class: Winter term)`. */
function describeOwner({ name, hasAccount, cohorts }: TokenOwner): string {
  const classes = cohorts.length === 0
    ? "not in a class"
    : `${cohorts.length === 1 ? "class" : "classes"}: ${cohorts.join(", ")}`;
  return `${name} (${hasAccount ? "" : "anonymous, "}${classes})`;
}
