import type { Person } from "../roster/list_people.ts";
import type { Grade } from "./grades.ts";
import type { CheckoffState, CheckoffStates } from "../checkoffs/checkoff_states.ts";
import { columnTitleOf } from "@/server/exercises/gradebook_columns.ts";
import { writeCsv, writeCsvRows } from "@/server/http/csv.ts";
import type { Schedule } from "../due_times/schedule.ts";
import { SCORE_MAX } from "./score_max.ts";
import { giveWay } from "@/server/give_way.ts";

/** File formats for grades: those that Canvas and Moodle import, and a generic table. */
export const GRADEBOOK_FORMATS = ["canvas", "moodle", "table"] as const;
export type GradebookFormat = typeof GRADEBOOK_FORMATS[number];

/** Field that identifies a person in a gradebook. */
type Identifier = "studentNumber" | "email";

export interface GradebookData {
  readonly people: readonly Person[];
  readonly exercises: readonly { readonly slug: string; readonly title: string }[];
  readonly schedule: Schedule;
  /** True if missing work counts as 0 once it is due. Otherwise its cell is empty. */
  readonly countsMissingAsZero: boolean;
  /** Grades by learner and exercise: see `gradeKey`. */
  readonly grades: ReadonlyMap<string, Grade>;
  /** If set, each exercise with marks gets a second column, after all scores. */
  readonly checkoffs?: CheckoffStates;
}

/** Writes one row per person and one column per exercise, as the gradebook imports them. */
export async function writeGradebookCsv(
  gradebook: GradebookFormat,
  data: GradebookData,
): Promise<string> {
  // In place of an erased score, a 0 or an empty cell would overwrite the real grade.
  const people = data.people.filter((person) =>
    !person.hasErasedScores ||
    !listScores({ ...data, countsMissingAsZero: false }, person, "").includes(undefined)
  );
  let text = "";
  for (const row of ROW_WRITERS[gradebook]({ ...data, people })) {
    await giveWay();
    text += text === "" ? writeCsv(row) : writeCsvRows([row]);
  }
  return text;
}

export function gradeKey(learnerId: string, slug: string): string {
  return `${learnerId} ${slug}`;
}

/** Returns the score to export for a grade; undefined if nothing has been graded. */
function findScoreToReport(grade: Grade | undefined): Cell {
  return grade?.isByHand || grade?.countedAt ? grade.score : undefined;
}

/**
 * Chooses whether Moodle finds people by e-mail address or student number: the one that more people
 * have. An import compares only one column. If a row has an empty cell there, Moodle gives its
 * grades to the person of the row above, so these people are left out.
 */
export function chooseMoodleIdentifier(people: readonly Person[]): {
  readonly identifier: Identifier;
  readonly peopleWithoutIt: readonly Person[];
} {
  const listPeopleWithout = (identifier: Identifier) =>
    people.filter((person) => !person[identifier]);
  const [peopleWithoutEmail, peopleWithoutNumber] = [
    listPeopleWithout("email"),
    listPeopleWithout("studentNumber"),
  ];
  return peopleWithoutEmail.length <= peopleWithoutNumber.length
    ? { identifier: "email", peopleWithoutIt: peopleWithoutEmail }
    : { identifier: "studentNumber", peopleWithoutIt: peopleWithoutNumber };
}

type Cell = string | number | null | undefined;

/**
 * Stands for "no grade" in Moodle, which reads an empty cell as 0 in a new column. It has no value
 * for "excused": a word makes it refuse the file (grade/import/csv/classes/load_data.php).
 */
const MOODLE_NO_GRADE = "-";

const ROW_WRITERS: Readonly<Record<GradebookFormat, (data: GradebookData) => Generator<Cell[]>>> = {
  /**
   * Canvas finds people by its own id, otherwise by SIS id, login, and name. The second row has the
   * maximum scores. "EX" excuses a person (lib/gradebook_importer.rb).
   */
  *canvas(data) {
    yield ["Student", "ID", "SIS User ID", "SIS Login ID", "Section", ...listTitles(data)];
    yield ["    Points Possible", "", "", "", "", ...listTitles(data).map(() => SCORE_MAX)];
    for (const person of data.people) {
      const { name, studentNumber, email, section } = person;
      yield [name, "", studentNumber, email, section, ...listScores(data, person, "EX")];
    }
  },
  *moodle(data) {
    const { identifier } = chooseMoodleIdentifier(data.people);
    yield [
      "Full name",
      identifier === "email" ? "Email address" : "ID number",
      ...listTitles(data),
    ];
    for (const person of data.people.filter((each) => each[identifier])) {
      const scores = listScores(data, person, MOODLE_NO_GRADE);
      yield [person.name, person[identifier], ...scores.map((score) => score ?? MOODLE_NO_GRADE)];
    }
  },
  *table(data) {
    const hasSections = data.people.some(({ section }) => section);
    const titles = ["Name", "Email address", "Student number", ...listTitles(data)];
    yield hasSections ? [...titles, "Section"] : titles;
    for (const person of data.people) {
      const { name, email, studentNumber, section } = person;
      const row = [name, email, studentNumber, ...listScores(data, person, "Excused")];
      yield hasSections ? [...row, section] : row;
    }
  },
};

const MARK_SCORES: Readonly<Record<CheckoffState, Cell>> = {
  explained: SCORE_MAX,
  partly: SCORE_MAX / 2,
  "come back": 0,
  gone: 0,
  unmarked: undefined,
};

function listMarkedExercises({ exercises, checkoffs }: GradebookData): GradebookData["exercises"] {
  return exercises.filter(({ slug }) => checkoffs?.has(slug));
}

function listTitles(data: GradebookData): string[] {
  const markTitles = listMarkedExercises(data).map((each) => `${columnTitleOf(each)} (checkoff)`);
  return [...data.exercises.map(columnTitleOf), ...markTitles];
}

function listScores(data: GradebookData, { member, entryId }: Person, excused: string): Cell[] {
  const personId = member?.id ?? entryId!;
  const scores = data.exercises.map((exercise) => {
    const grade = data.grades.get(gradeKey(personId, exercise.slug));
    if (grade?.state === "excused") return excused;
    const isOverdue = data.schedule.hasPassed(data.schedule.dueTimeOf(personId, exercise.slug));
    return findScoreToReport(grade) ?? (isOverdue && data.countsMissingAsZero ? 0 : undefined);
  });
  const marks = listMarkedExercises(data).map(({ slug }) => {
    if (data.schedule.isExcused(personId, slug)) return excused;
    return MARK_SCORES[data.checkoffs?.get(slug)?.get(personId) ?? "unmarked"];
  });
  return [...scores, ...marks];
}
