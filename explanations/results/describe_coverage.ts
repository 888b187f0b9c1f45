import { formatCount } from "@/lib/format_count.ts";
import { PARTIAL_SEARCH_PATTERN } from "./describe_weakened_search.ts";

const RANDOM_RUNS_PATTERN = /^([\d,]+) (?:random schedules|schedules by priority)/;
const SCENARIOS_PATTERN = /^(\d+) scenarios$/;
const FULL_SEARCH_PATTERN = /^all ([\d,]+) states/;

/**
 * Describes for learners how much a check has tried: "83 prepared runs, 924 random runs, and every
 * order of events in small clusters (1,888 states)". Returns "" if the grader's coverage line has
 * no such numbers.
 */
export function describeCoverage(coverage: string): string {
  const parts = coverage.split("; ");
  const sumCounts = (pattern: RegExp) =>
    parts.reduce((total, part) => {
      const [, count = "0"] = pattern.exec(part) ?? [];
      return total + Number(count.replaceAll(",", ""));
    }, 0);
  const scenarioCount = sumCounts(SCENARIOS_PATTERN) +
    parts.filter((part) => part.startsWith("the scenario ")).length;
  const triedParts = [
    formatRunCount(scenarioCount, "prepared"),
    formatRunCount(sumCounts(RANDOM_RUNS_PATTERN), "random"),
    describeSearches(sumCounts(FULL_SEARCH_PATTERN), sumCounts(PARTIAL_SEARCH_PATTERN)),
  ].filter(Boolean);
  return new Intl.ListFormat("en-US").format(triedParts);
}

/** Takes the numbers of states in the searches that finished, and in those that did not. */
function describeSearches(fullCount: number, partialCount: number): string {
  if (fullCount + partialCount === 0) return "";
  const orders = partialCount === 0 ? "every order" : "some orders";
  return `${orders} of events in small clusters (${formatCount(fullCount + partialCount)} states)`;
}

function formatRunCount(count: number, kind: string): string {
  return count === 0 ? "" : formatCount(count, `${kind} run`);
}
