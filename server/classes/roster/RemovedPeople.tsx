import { Button } from "@/components/Button.tsx";
import { Timestamp } from "@/components/Timestamp.tsx";
import type { RemovedPerson } from "./list_removed_people.ts";

/** Lists the people whom an instructor can readmit. */
export function RemovedPeople({ people }: { people: readonly RemovedPerson[] }) {
  return (
    <ul class="mt-2 max-w-3xl border-t border-line text-[0.9375rem]">
      {people.map(({ learnerId, name, email, removedAt }) => (
        <li key={learnerId} class="border-b border-line py-2">
          <form method="post" class="flex flex-wrap items-center justify-between gap-3">
            <input type="hidden" name="learner" value={learnerId} />
            <p class="min-w-0 break-words">
              <bdi class="font-medium">{name}</bdi>
              {email !== null && `, ${email}`}, removed <Timestamp iso={removedAt} />
            </p>
            <Button kind="secondary" name="deed" value="readmit" aria-label={`Readmit ${name}`}>
              Readmit
            </Button>
          </form>
        </li>
      ))}
    </ul>
  );
}
