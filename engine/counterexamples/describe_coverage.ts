/** Maximum number of scenarios that are listed by name. */
const SCENARIOS_NAMED_MAX = 3;

/** The coverage line of a script that has missed its situation. */
export const MISSED_SCENARIO = "1 scenario that went differently";

/** The coverage line of a long run that a wasteful program has not finished. */
export const SKIPPED_RUN = "without a run that was too large for this program";

/** Ends the coverage line of the random runs that follow a search. */
export const AFTER_SEARCH = "after the search's limit";

/** Patterns of the coverage lines of scripts and of random runs. */
const SCENARIO_LINE_PATTERN = /^the scenario "[^"]*"$/;
const RANDOM_RUNS_LINE_PATTERN = /^(\d+) random schedules \((\d+) events\)$/;

/**
 * Summarizes the coverage of a check in one line. Adds up random schedules, and counts the scenarios
 * that have reached their situations apart from the others.
 */
export function describeCoverage(lines: readonly string[]): string {
  const scenarios = lines.filter((line) => SCENARIO_LINE_PATTERN.test(line));
  const randomRunCounts = lines
    .flatMap((line) => RANDOM_RUNS_LINE_PATTERN.exec(line)?.slice(1) ?? [])
    .map(Number);
  const otherLines = lines.filter((line) =>
    !SCENARIO_LINE_PATTERN.test(line) && !RANDOM_RUNS_LINE_PATTERN.test(line) &&
    line !== MISSED_SCENARIO && line !== SKIPPED_RUN
  );
  const missedCount = lines.filter((line) => line === MISSED_SCENARIO).length;
  const parts = scenarios.length > SCENARIOS_NAMED_MAX
    ? [`${scenarios.length} scenarios`]
    : scenarios;
  return [
    ...parts,
    ...formatMissed(missedCount),
    ...formatRandomRuns(randomRunCounts),
    ...otherLines,
    ...lines.includes(SKIPPED_RUN) ? [SKIPPED_RUN] : [],
  ]
    .join("; ");
}

function formatMissed(count: number): string[] {
  if (count === 0) return [];
  return [count === 1 ? MISSED_SCENARIO : `${count} scenarios that went differently`];
}

/** Formats the sums of alternating counts: schedules at even indices, their events at odd ones. */
function formatRandomRuns(counts: readonly number[]): string[] {
  if (counts.length === 0) return [];
  const formatTotal = (parity: number) =>
    counts.filter((_, index) => index % 2 === parity)
      .reduce((all, count) => all + count, 0)
      .toLocaleString("en-US");
  return [`${formatTotal(0)} random schedules (${formatTotal(1)} events)`];
}
