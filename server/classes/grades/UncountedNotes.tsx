import type { UncountedSubmission } from "./uncounted_submissions.ts";

/** Says in which cohorts a submission does not count, and why. */
export function UncountedNotes({ notes }: { notes: readonly UncountedSubmission[] }) {
  return (
    <>
      {notes.map(({ cohortId, cohortName, reason }) => (
        <p
          key={cohortId}
          role="note"
          class="mt-4 break-words rounded-lg bg-warn/10 px-4 py-3 text-[0.9375rem]"
        >
          This submission does not count in <bdi class="font-semibold">{cohortName}</bdi>
          {`, because it ${reason}.`}
        </p>
      ))}
    </>
  );
}
