import { Button } from "@/components/Button.tsx";
import type { RosterGrade } from "./roster_grades.ts";

/** Lists the manual grades that wait on the roster for their person, with buttons to withdraw them. */
export function RosterGrades({ grades, titles, mayWithdraw }: {
  grades: readonly RosterGrade[];
  /** Titles of exercises, by slug. */
  titles: ReadonlyMap<string, string>;
  mayWithdraw: boolean;
}) {
  if (grades.length === 0) return null;
  return (
    <section
      id="kept-grades"
      class="mt-5 max-w-3xl rounded-xl border border-line bg-panel px-5 py-4 text-[0.9375rem]"
    >
      <h3 class="text-base font-semibold">Grades kept without an account</h3>
      <p class="mt-1 text-muted">
        These people have deleted their data or left the class. Their grades set by hand stay in
        exports, and count again when they return. If somebody returns under another name, merge the
        two rows.
      </p>
      <ul class="mt-2">
        {grades.map(({ id, name, slug, state, score, reason }) => {
          const title = titles.get(slug) ?? slug;
          return (
            <li key={id} class="flex items-center justify-between gap-4 border-t border-line py-2">
              <p class="min-w-0 break-words">
                <bdi class="font-medium">{name}</bdi>
                {`, ${title}: ${state}, ${score} of 100`}
                {reason && <span class="block font-serif italic text-muted">“{reason}”</span>}
              </p>
              {mayWithdraw && (
                <form method="post">
                  <input type="hidden" name="grade" value={id} />
                  <Button
                    kind="secondary"
                    name="deed"
                    value="withdraw"
                    aria-label={`Withdraw the grade of ${name} in ${title}`}
                  >
                    Withdraw
                  </Button>
                </form>
              )}
            </li>
          );
        })}
      </ul>
    </section>
  );
}
