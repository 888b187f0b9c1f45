import {
  type GraderScore,
  type PartOfTotal,
  type ScoreFigures,
  sumGraderScores,
} from "@/server/submissions/grader_score/score.ts";

const SCORE_COLUMNS: readonly [string, (row: ScoreFigures) => string][] = [
  ["starters fail", ({ starters }) => formatShare(starters)],
  ["right pass", ({ right }) => formatShare(right)],
  ["wrong caught", ({ wrong }) => formatShare(wrong)],
  ["by named check", ({ wrongByName }) => formatShare(wrongByName)],
  ["explained", ({ explained }) => formatShare(explained)],
  ["points fit", ({ points }) => formatShare(points)],
  ["checks failed", ({ failedChecks }) => formatShare(failedChecks)],
  ["pass s", ({ passedMs }) => formatTimes(passedMs)],
  ["fail s", ({ failedMs }) => formatTimes(failedMs)],
  ["schedules", ({ schedules }) => schedules.toLocaleString("en")],
  ["events", ({ events }) => events.toLocaleString("en")],
  ["states", ({ states }) => states.toLocaleString("en")],
];

const TRANSLATION_COLUMNS: typeof SCORE_COLUMNS = [
  ["ports equal", ({ ports }) => formatShare(ports!)],
];

/** Formats all scores and their total as a table. Times are the median and the maximum. */
export function formatScores(scores: readonly GraderScore[]): string {
  const columns = [...SCORE_COLUMNS, ...scores[0]?.ports === undefined ? [] : TRANSLATION_COLUMNS];
  const rows = [
    ["", ...columns.map(([title]) => title)],
    ...scores.map((score) => [score.slug, ...columns.map(([, read]) => read(score))]),
  ];
  const total = sumGraderScores(scores);
  if (scores.length > 1) rows.push(["total", ...columns.map(([, read]) => read(total))]);
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => row[column].length)));
  return rows.map((row) =>
    row.map((cell, column) => column === 0 ? cell.padEnd(widths[0]) : cell.padStart(widths[column]))
      .join("  ")
  ).join("\n");
}

function formatShare({ count, of }: PartOfTotal): string {
  return `${count}/${of}`;
}

function formatTimes(sortedMs: readonly number[]): string {
  if (sortedMs.length === 0) return "-";
  const seconds = (ms: number) => (ms / 1_000).toFixed(1);
  return `${seconds(sortedMs[sortedMs.length >> 1])} ${seconds(sortedMs.at(-1)!)}`;
}
