import { formatCount } from "@/lib/format_count.ts";
import type { FindingsPreview, GradeChange } from "./preview_grades.ts";

/** Says how many learners would lose something if the findings counted. */
export function FindingsSummary({ changes, uncheckedIds }: FindingsPreview) {
  const countLearners = (some: readonly GradeChange[]) =>
    new Set(some.map(({ learnerId }) => learnerId)).size;
  const lowered = countLearners(changes.filter(({ before, after }) => after.score < before.score));
  return (
    <>
      {"These submissions would fail, but each learner's best score counts. "}
      {`In classes, ${formatCount(lowered, "learner")} would lose points, and ${
        countLearners(changes.filter(losesPass))
      } would be left without a pass. `}
      {uncheckedIds.length > 0 &&
        `For ${formatCount(uncheckedIds.length, "learner")}, the deep check has not finished ` +
          "another pass, which still counts. Later findings need another regrade. "}
    </>
  );
}

/** Says what would happen to one learner's grades. */
export function GradeEffect(
  { preview, learnerId }: { preview: FindingsPreview; learnerId: string },
) {
  const changes = preview.changes.filter((change) => change.learnerId === learnerId);
  const namesClasses = new Set(preview.changes.map(({ cohortName }) => cohortName)).size > 1;
  return (
    <>
      {changes.length === 0 && "No grade in a class changes"}
      {changes.map((change, index) => (
        <span key={index} class="block break-words">
          {namesClasses && <bdi>{`${change.cohortName}: `}</bdi>}
          {describeGradeChange(change)}
        </span>
      ))}
      {preview.uncheckedIds.includes(learnerId) && (
        <span class="block">Another pass has yet to be checked</span>
      )}
    </>
  );
}

function describeGradeChange(change: GradeChange): string {
  const { before, after } = change;
  const pass = losesPass(change) ? ", no longer passed" : "";
  if (after.score < before.score) {
    return `Grade falls from ${before.score} to ${after.score}${pass}`;
  }
  return `Grade stays at ${before.score}${after.override_id === null ? pass : ", set by hand"}`;
}

function losesPass({ before, after }: GradeChange): boolean {
  return before.state === "passed" && after.state !== "passed";
}
