import { stringify } from "csv-stringify/sync";
import type { Grade } from "./grades.ts";
import { escapeAllButIds } from "@/server/http/escape_formulas.ts";

const COLUMNS: readonly (keyof Grade & string)[] = [
  "learnerId",
  "learnerName",
  "slug",
  "state",
  "score",
  "isLate",
  "attempts",
  "firstAt",
  "lastAt",
  "passedAt",
  "dueAt",
  "isByHand",
  "reason",
  "rosterName",
  "email",
  "studentNumber",
  "countedAt",
  "language",
];

const ID_COLUMNS = [COLUMNS.indexOf("learnerId")];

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
};

/**
 * Writes grades as CSV. Escapes formulas, since learners choose their own names
 * (https://owasp.org/www-community/attacks/CSV_Injection).
 */
export async function* writeGradesCsv(
  pages: AsyncIterable<readonly Grade[]>,
): AsyncGenerator<string> {
  yield `\ufeff${COLUMNS.map((column) => COLUMN_TITLES[column]).join(",")}\r\n`;
  for await (const grades of pages) {
    yield stringify(grades.map((grade) => COLUMNS.map((column) => grade[column])), {
      cast: { boolean: (value) => value ? "yes" : "no", string: escapeAllButIds(ID_COLUMNS) },
      escape_formulas: true,
      record_delimiter: "\r\n",
    });
  }
}
