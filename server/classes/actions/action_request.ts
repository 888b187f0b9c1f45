import type { JSX } from "preact";
import type { FieldReader } from "@/server/forms/posted_form.ts";
import type { RequestContext } from "@/server/learners/request_context.ts";
import type { StoredCohort } from "../cohorts.ts";
import type { ListedPerson } from "../grades/matching_people.ts";
import type { CohortContext, CohortExerciseEntry } from "../load_cohort.ts";

/** A request to show or save the form of an action. */
export interface ActionRequest {
  readonly ctx: CohortContext & RequestContext<{ readonly sendsMail: boolean }>;
  readonly cohort: StoredCohort;
  readonly exercises: readonly CohortExerciseEntry[];
  readonly readField: FieldReader;
  readonly chosen: readonly ListedPerson[];
  /** People to choose from. Filled only if `chosen` is empty. */
  readonly others: readonly ListedPerson[];
  /** "check" reports errors and shows the effect, but saves nothing. */
  readonly step: "show" | "check" | "save";
  /** The page from which the sender came. */
  readonly returnUrl: string;
}

/** The number of people affected, or the form's fields and buttons if nothing was saved. */
export type ActionOutcome = number | { readonly fields: JSX.Element; readonly hasErrors: boolean };

export const NOBODY_CHOSEN = "Choose at least one learner.";

/** Reads the ids of the ticked people. */
export function readTicks(readField: FieldReader): Set<string> {
  const ticks = readField.names.filter((name) => name.startsWith("learner-") && readField(name));
  return new Set(ticks.map((name) => name.slice("learner-".length)));
}

/** Returns the people with these ids, also those who have joined since they were ticked. */
export function findTicked(
  people: readonly ListedPerson[],
  ids: ReadonlySet<string>,
): ListedPerson[] {
  return people.filter(({ id, entryId }) => ids.has(id) || ids.has(entryId ?? id));
}

/** Reads the parameters of a link as if they were a posted form. */
export function readParamsAsFields(params: URLSearchParams): FieldReader {
  return Object.assign((name: string) => params.get(name)?.trim() ?? "", {
    names: [...params.keys()],
  });
}
