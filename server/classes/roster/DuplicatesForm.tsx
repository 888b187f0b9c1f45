import { Button } from "@/components/Button.tsx";
import type { DuplicatePerson } from "./match_members.ts";

/** Maximum number of people to merge per form. After that, the form shows the next ones. */
const PEOPLE_SHOWN_MAX = 50;

/** Form that asks whether members are the same people as unclaimed roster entries. */
export function DuplicatesForm({ duplicates }: { duplicates: readonly DuplicatePerson[] }) {
  const { length } = duplicates;
  return (
    <form method="post" class="mt-5 max-w-3xl rounded-xl border border-line bg-panel px-5 py-4">
      <h3 class="font-semibold">
        {length === 1 ? "1 person seems to be" : `${length} people seem to be`} listed twice
      </h3>
      <ul class="mt-2 text-[0.9375rem]">
        {duplicates.slice(0, PEOPLE_SHOWN_MAX).map(({ entry, member, by }) => (
          <li key={entry.id}>
            <label class="flex min-h-[2.25rem] items-center gap-2.5">
              <input
                type="checkbox"
                name={`same-${entry.id}`}
                value={member.id}
                checked
                class="h-4 w-4 shrink-0"
              />
              <span class="min-w-0 break-words">
                {`${entry.name}, who joined as ${member.name} (same ${by})`}
              </span>
            </label>
          </li>
        ))}
      </ul>
      {length > PEOPLE_SHOWN_MAX && (
        <p class="mt-1 text-sm text-muted">{`And ${length - PEOPLE_SHOWN_MAX} more.`}</p>
      )}
      <div class="mt-3">
        <Button kind="secondary" name="deed" value="merge">Merge</Button>
      </div>
    </form>
  );
}
