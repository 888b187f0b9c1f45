import type { Grade } from "./grades.ts";
import { writeCsv, writeCsvRows } from "@/server/http/csv.ts";

const COLUMN_TITLES: Readonly<Record<keyof Grade, string>> = {
  learnerId: "learner",
  learnerName: "name",
  slug: "exercise",
  state: "state",
  score: "score",
  isLate: "late",
  attempts: "attempts",
  firstAt: "first submission",
  lastAt: "last submission",
  passedAt: "passed",
  dueAt: "due",
  isByHand: "by hand",
  reason: "reason",
  rosterName: "name on the roster",
  email: "email",
  studentNumber: "student number",
  countedAt: "submission that counts",
  language: "language",
  section: "section",
};

const COLUMNS = Object.keys(COLUMN_TITLES) as (keyof Grade)[];
const ID_COLUMNS = [COLUMNS.indexOf("learnerId")];

export async function* writeGradesCsv(
  pages: AsyncIterable<readonly Grade[]>,
): AsyncGenerator<string> {
  yield writeCsv(Object.values(COLUMN_TITLES));
  for await (const grades of pages) {
    yield writeCsvRows(grades.map((grade) => COLUMNS.map((column) => grade[column])), ID_COLUMNS);
  }
}
