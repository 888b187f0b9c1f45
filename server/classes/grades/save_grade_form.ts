import type { Database } from "@/server/db/schema.ts";
import type { FieldReader, FormValues } from "@/server/forms/posted_form.ts";
import { saveForm } from "@/server/forms/save_form.ts";
import {
  listManualGrades,
  type ManualGradeKey,
  type NewManualGrade,
  setManualGrade,
  type StoredManualGrade,
  withdrawManualGrade,
} from "./manual_grades.ts";

type Grade = Omit<NewManualGrade, "actorId">;

/** Returns what the forms for a learner's manual grade would replace. */
export function toSeenGrade(grades: readonly StoredManualGrade[]): FormValues {
  return { grade: formatGrade(grades.find(({ withdrawn_at }) => withdrawn_at === null)) };
}

/** Sets a manual grade, or withdraws it if `grade` is undefined. */
export async function saveGradeForm(
  db: Database,
  key: ManualGradeKey,
  { grade, actorId, ...form }: {
    readonly grade: Grade | undefined;
    readonly actorId: string;
    readonly readField: FieldReader;
    readonly pageUrl: string;
  },
): Promise<void> {
  await saveForm(db, {
    ...form,
    list: async (transaction) => [{
      name: "grade",
      label: "Grade set by hand",
      stored: toSeenGrade(await listManualGrades(transaction, key)).grade,
      typed: formatGrade(grade),
      describe: (value) => value || "None: the grader's score counts",
      log: {
        actions: ["grade.override", "grade.withdraw"],
        subject: key.learnerId,
        matches: ({ cohort, exercise }) => cohort === key.cohortId && exercise === key.slug,
      },
    }],
    save: (transaction) =>
      grade === undefined
        ? withdrawManualGrade(transaction, key, actorId)
        : setManualGrade(transaction, key, { ...grade, actorId }),
  });
}

function formatGrade(grade: Grade | undefined): string {
  if (grade === undefined) return "";
  const { state, score, reason } = grade;
  return `${state === "passed" ? "Passed" : "Failed"}, ${score} of 100\n${reason}`;
}
