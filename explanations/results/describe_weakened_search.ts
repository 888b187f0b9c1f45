import { AFTER_SEARCH } from "@/engine/counterexamples/describe_coverage.ts";

/** Matches the coverage line of a search that has stopped early, and its number of states. */
export const PARTIAL_SEARCH_PATTERN = /^([\d,]+) states of/;
/** Ends the line of a search that had to guess which states are equal. */
const GUESSING_SEARCH_TEXT = "told apart by their visible parts";

type Checks = readonly { readonly coverage: string }[];

/** Says that a search of a passing program has stopped early, or returns "". */
export function describeSearchLimit(checks: Checks): string {
  const parts = checks.flatMap(({ coverage }) => coverage.split("; "));
  if (!parts.some((part) => PARTIAL_SEARCH_PATTERN.test(part))) return "";
  return parts.some((part) => part.includes(AFTER_SEARCH))
    ? "The search reached its limit, and went on with random runs."
    : "The search covered only some orders of events.";
}

/** Gives all reasons why the searches of a passing program have not covered everything, or "". */
export function describeWeakenedSearch(checks: Checks): string {
  return [
    describeSearchLimit(checks),
    checks.some(({ coverage }) => coverage.includes(GUESSING_SEARCH_TEXT)) &&
    "The search may have skipped some orders of events, since it could not read all of the " +
      "nodes' state. A function in a field or a generator can cause this.",
  ].filter(Boolean).join(" ");
}
