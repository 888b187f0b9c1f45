import type { StoredCohort } from "../cohorts.ts";
import {
  countMembersByProgress,
  readCohortMatrix,
  readCohortRevision,
  type StoredMatrixRow,
} from "./matrix.ts";
import { type MatrixRow, type MatrixView } from "@/lib/matrix_view.ts";
import { type CohortContext, listCohortExerciseEntries } from "../load_cohort.ts";
import { describeHelpReason, type HelpReason } from "../needs_help/help_rule.ts";
import { readMatrixFilter } from "./matching_people.ts";

const PAGE_SIZE = 50;
/** Maximum page number, since databases reject very large offsets. */
const PAGE_NUMBER_MAX = 1_000_000;

/**
 * Loads one page of a cohort's matrix: learners, with their results in each exercise. The URL
 * selects the page.
 */
export async function readMatrixView(
  ctx: CohortContext,
  cohort: StoredCohort,
): Promise<MatrixView> {
  const { db } = ctx.state.services;
  // Read the revision before the rows. If a result changes in between, the page then loads it once
  // more instead of missing it.
  const revision = await readCohortRevision(db, cohort.id);
  const exercises = await listCohortExerciseEntries(ctx, cohort.id);
  const filter = readMatrixFilter(ctx.url.searchParams, exercises.map(({ slug }) => slug));
  const requestedPage = Math.floor(Number(ctx.url.searchParams.get("page"))) || 1;
  const page = Math.min(PAGE_NUMBER_MAX, Math.max(1, requestedPage));
  const query = {
    sort: filter.sort,
    isDescending: filter.order === "desc",
    ...filter.q !== "" && { name: filter.q },
    ...filter.progress !== "" && { progress: filter.progress },
    ...filter.exercise !== "" && { slug: filter.exercise },
    offset: (page - 1) * PAGE_SIZE,
    limit: PAGE_SIZE,
  };
  const points = Object.fromEntries(exercises.map((each) => [each.slug, each.points]));
  const { rows, total, helpNeeds } = await readCohortMatrix(db, cohort.id, query, points);
  const progress = await countMembersByProgress(db, cohort.id, helpNeeds);
  const timeFormat = createTimeFormat(cohort.time_zone);
  return {
    cohortId: cohort.id,
    revision,
    exercises: exercises.map(({ slug, title }) => ({
      slug,
      title,
      passed: progress.get(slug)?.passed ?? 0,
      stuck: progress.get(slug)?.stuck ?? 0,
    })),
    rows: rows.map((row) => toRow(row, helpNeeds.get(row.id) ?? new Map(), timeFormat)),
    total,
    members: Number(cohort.members),
    page,
    pages: Math.max(1, Math.ceil(total / PAGE_SIZE)),
    asked: filter,
  };
}

function createTimeFormat(timeZone: string): Intl.DateTimeFormat {
  return new Intl.DateTimeFormat("en-GB", {
    day: "numeric",
    month: "short",
    hour: "2-digit",
    minute: "2-digit",
    timeZone,
  });
}

function toRow(
  row: StoredMatrixRow,
  helpReasons: ReadonlyMap<string, HelpReason>,
  timeFormat: Intl.DateTimeFormat,
): MatrixRow {
  const { id, name, totalScore, points, passed, attempts, lastAt, cells } = row;
  return {
    id,
    name,
    totalScore,
    points,
    passed,
    attempts,
    lastText: lastAt === null ? "" : timeFormat.format(new Date(lastAt)),
    needsHelp: Object.fromEntries(
      [...helpReasons].map(([slug, reason]) => [slug, describeHelpReason(reason)]),
    ),
    cells: cells.map((cell) => ({
      slug: cell.slug,
      state: cell.state,
      score: cell.score,
      attempts: cell.attempts,
      isLate: cell.is_late === 1,
      isByHand: cell.isByHand,
      ...helpReasons.has(cell.slug) &&
        cell.failing_check !== null &&
        { stuckAt: cell.failing_check },
    })),
  };
}
