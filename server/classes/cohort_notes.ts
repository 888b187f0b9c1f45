import type { CohortNote, ManualGradeNote } from "@/components/CohortNotes.tsx";
import { listCheckoffs, MARK_LABELS, type StoredCheckoff } from "./checkoffs/checkoffs.ts";
import { type CohortRule, listCohortRules } from "./cohort_rules.ts";
import type { Database } from "@/server/db/schema.ts";
import { listActiveManualGrades } from "./grades/manual_grades.ts";
import { readSolutionOpenings } from "./grades/solution_openings.ts";
import { formatInTimeZone } from "./due_times/zoned_time.ts";
import {
  listUncountedSubmissions,
  type UncountedSubmission,
} from "./grades/uncounted_submissions.ts";
import { type ClassScore, listClassScores } from "./grades/class_scores.ts";

/**
 * Describes when an exercise opens and is due in each of the learner's cohorts, and how late work
 * counts. An archived cohort shows the final grade instead. Also returns the learner's manual grades
 * and checkoffs for the exercise.
 */
export async function readCohortNotes(
  db: Database,
  learnerId: string,
  slug: string,
): Promise<{ notes: CohortNote[]; grades: ManualGradeNote[] }> {
  const [rules, manualGrades, scores, checkoffs, findOpening] = await Promise.all([
    listCohortRules(db, learnerId, slug),
    listActiveManualGrades(db, learnerId),
    listClassScores(db, learnerId, slug),
    listCheckoffs(db, { learner_id: learnerId, slug }),
    readSolutionOpenings(db, learnerId),
  ]);
  const uncounted = rules.length === 0 ? [] : await listUncountedSubmissions(db, learnerId, slug);
  const notes = rules.map((rule): CohortNote => {
    const { cohortId, excuse } = rule;
    const cohort = nameWithSection(rule);
    const openedAt = findOpening(rule);
    if (excuse !== null) {
      return {
        cohort,
        sentences: [`${describeExcuse(excuse)}.`, "This exercise is not part of your grade."],
      };
    }
    return {
      cohort,
      sentences: [
        ...openedAt === undefined ? describeTimes(rule) : [describeOpening(openedAt, rule)],
        ...describeScore(scores.find((each) => each.cohort_id === cohortId)),
        ...describeUncounted(uncounted.filter((each) => each.cohortId === cohortId)),
      ],
      checkoff: describeCheckoff(checkoffs.find((each) => each.cohort_id === cohortId)),
    };
  });
  for (const score of scores.filter(({ isArchived }) => isArchived)) {
    const checkoff = describeCheckoff(checkoffs.find((each) => each.cohort_id === score.cohort_id));
    notes.push({ cohort: score.cohortName, sentences: describeFinalGrade(score), checkoff });
  }
  return {
    notes: notes.filter(({ sentences, checkoff }) =>
      sentences.length > 0 || checkoff !== undefined
    ),
    grades: manualGrades.filter((grade) => grade.slug === slug)
      .map(({ cohort, state, score, reason }) => ({ cohort, state, score, reason })),
  };
}

/** Names a learner's class and section: "CS 451 (Lab 2)". */
export function nameWithSection(
  { cohortName, section }: { readonly cohortName: string; readonly section?: string | null },
): string {
  return section ? `${cohortName} (${section})` : cohortName;
}

export function describeExcuse(reason: string): string {
  return reason === "" ? "Excused" : `Excused (${withoutPeriod(reason)})`;
}

function describeOpening(openedAt: string, { timeZone }: CohortRule): string {
  const when = formatInTimeZone(openedAt, timeZone);
  return `You opened the solution on ${when}, so only your earlier work counts.`;
}

function describeTimes(rule: CohortRule): string[] {
  const { opensAt, dueAt, closesAt, lateRule, latePercent, timeZone, extensionReasons } = rule;
  const lateRuleText = {
    mark: "Later submissions are marked as late.",
    percent: `Each started day after that reduces the score by ${latePercent}%.`,
    refuse: "Later submissions are refused.",
  }[lateRule];
  const reasons = withoutPeriod(extensionReasons.filter(Boolean).join("; "));
  return [
    ...opensAt === null ? [] : [`open from ${formatInTimeZone(opensAt, timeZone)}.`],
    ...dueAt === null ? [] : [
      `${opensAt === null ? "due" : "Due"} ${formatInTimeZone(dueAt, timeZone)}.`,
      ...extensionReasons.length === 0
        ? []
        : [`This is your own due time${reasons && `: ${reasons}`}.`],
      lateRuleText,
      ...closesAt === null || lateRule === "refuse"
        ? []
        : [`Your last day for late work ends ${formatInTimeZone(closesAt, timeZone)}.`],
    ],
  ];
}

function withoutPeriod(text: string): string {
  return text.replace(/\.\s*$/, "");
}

function describeCheckoff(checkoff: StoredCheckoff | undefined): CohortNote["checkoff"] {
  if (checkoff === undefined) return undefined;
  const { author, mark, note } = checkoff;
  return {
    title: `${author ?? "Staff"} marked your checkoff “${MARK_LABELS[mark]}”.`,
    note,
    asksToComeBack: mark === "come back",
  };
}

function describeScore(best: ClassScore | undefined): string[] {
  if (best?.isLate) return [`Your best submission was late, and counts ${best.score} of 100.`];
  return best?.isKept ? [`The work of your deleted account counts ${best.score} of 100.`] : [];
}

function describeFinalGrade({ state, score, isLate }: ClassScore): string[] {
  const grade = state === "excused"
    ? "You were excused from this exercise."
    : `Your final grade is ${score} of 100${isLate ? " (late)" : ""}.`;
  return ["This class is archived.", grade];
}

function describeUncounted(submissions: readonly UncountedSubmission[]): string[] {
  const sentences = [...Map.groupBy(submissions, ({ reason }) => reason)].map((
    [reason, { length }],
  ) =>
    length === 1
      ? `One of your submissions does not count. It ${reason}.`
      : `${length} of your submissions do not count. Each ${reason}.`
  );
  const maySubmitAgain = submissions.some(({ isFromEarlierClass }) => isFromEarlierClass);
  return maySubmitAgain ? [...sentences, "You can submit the same program again."] : sentences;
}
