const RANDOM_RUNS_PATTERN = /^([\d,]+) (?:random schedules|schedules by priority)/;
const SCENARIOS_PATTERN = /^(\d+) scenarios$/;
const SEARCH_PATTERN = /^all ([\d,]+) states/;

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
  const stateCount = sumCounts(SEARCH_PATTERN);
  const triedParts = [
    formatRunCount(scenarioCount, "prepared"),
    formatRunCount(sumCounts(RANDOM_RUNS_PATTERN), "random"),
    stateCount === 0
      ? ""
      : `every order of events in small clusters (${formatCount(stateCount)} states)`,
  ].filter(Boolean);
  return new Intl.ListFormat("en-US").format(triedParts);
}

function formatRunCount(count: number, kind: string): string {
  if (count === 0) return "";
  return `${formatCount(count)} ${kind} ${count === 1 ? "run" : "runs"}`;
}

function formatCount(count: number): string {
  return count.toLocaleString("en-US");
}
