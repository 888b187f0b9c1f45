import { type Extension, learnerDueTime, type TimedExercise } from "./learner_due_time.ts";
import { formatLocalTime } from "./zoned_time.ts";

/** An exercise whose due time changes for a learner. */
export interface DueTimeChange {
  readonly title: string;
  readonly from: string;
  readonly to: string;
}

/**
 * Compares a learner's due times before and after a change of extensions. Returns the exercises
 * whose due times differ, with both in local time.
 */
export function compareDueTimes(
  exercises: readonly (TimedExercise & { readonly title: string })[],
  timeZone: string,
  { before, after }: {
    readonly before: readonly Extension[];
    readonly after: readonly Extension[];
  },
): DueTimeChange[] {
  return exercises.flatMap((exercise) => {
    const oldDueAt = learnerDueTime(exercise, timeZone, before);
    const newDueAt = learnerDueTime(exercise, timeZone, after);
    if (oldDueAt === null || newDueAt === null || oldDueAt === newDueAt) return [];
    const { title } = exercise;
    return [{
      title,
      from: formatLocalTime(oldDueAt, timeZone),
      to: formatLocalTime(newDueAt, timeZone),
    }];
  });
}

/** Table of the exercises whose due times change. */
export function DueTimeChanges({ changes }: { changes: readonly DueTimeChange[] }) {
  if (changes.length === 0) return <p class="mt-2 text-sm text-muted">No due time changes.</p>;
  return (
    <table class="mt-2 w-full text-left text-sm">
      <thead class="text-muted">
        <tr>
          <th class="py-1 pr-3 font-medium">Exercise</th>
          <th class="py-1 pr-3 font-medium">Old due time</th>
          <th class="py-1 font-medium">New due time</th>
        </tr>
      </thead>
      <tbody>
        {changes.map(({ title, from, to }) => (
          <tr key={title} class="border-t border-line align-top">
            <td class="py-1 pr-3">{title}</td>
            <td class="py-1 pr-3">{from}</td>
            <td class="py-1 font-medium">{to}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
