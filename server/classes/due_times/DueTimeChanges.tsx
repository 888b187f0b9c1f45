import { formatLocalTime } from "./zoned_time.ts";

/** An exercise whose due time changes for a learner. */
export interface DueTimeChange {
  readonly title: string;
  readonly from: string;
  readonly to: string;
}

/** Returns the exercises whose old and new due times differ. */
export function compareDueTimes(
  exercises: readonly { readonly slug: string; readonly title: string }[],
  readTimes: (slug: string) => readonly [from: string | null, to: string | null],
): DueTimeChange[] {
  return exercises.flatMap(({ slug, title }) => {
    const [from, to] = readTimes(slug);
    return from === null || to === null || from === to ? [] : { title, from, to };
  });
}

/** Table of the exercises whose due times change. */
export function DueTimeChanges(
  { changes, timeZone }: { changes: readonly DueTimeChange[]; timeZone: string },
) {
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
            <td class="py-1 pr-3">{formatLocalTime(from, timeZone)}</td>
            <td class="py-1 font-medium">{formatLocalTime(to, timeZone)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
