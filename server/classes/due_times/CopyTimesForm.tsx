import { Button } from "@/components/Button.tsx";
import { SelectField, TextField } from "@/components/Field.tsx";
import type { StoredCohort } from "../cohorts.ts";
import type { Database } from "@/server/db/schema.ts";
import { type ExerciseTimes, readStoredTimes, UNUSED_EXERCISE_TIMES } from "./exercise_times.ts";

export const SHIFT_DAYS_MAX = 3_660;

/**
 * Reads the exercises and times of a cohort, moved by a number of days. The time of day stays the
 * same, even if the new cohort has another time zone or daylight saving time has begun.
 *
 * @param cohorts those whose times the user may see.
 * @param query the form's fields: `from` and `days`.
 * @param slugs all exercises of the site.
 * @param sectionNames the sections that the form already has. Those that the source lacks are cleared.
 * @returns times by slug; undefined if the form was not sent.
 */
export async function readCopiedTimes(
  db: Database,
  cohorts: readonly StoredCohort[],
  query: URLSearchParams,
  { slugs, sectionNames }: Record<"slugs" | "sectionNames", readonly string[]>,
): Promise<ReadonlyMap<string, ExerciseTimes> | undefined> {
  const [from, daysText] = [query.get("from"), query.get("days") ?? ""];
  const sourceCohort = cohorts.find(({ id }) => id === from);
  const days = Number(daysText || 0);
  if (sourceCohort === undefined || !Number.isInteger(days) || Math.abs(days) > SHIFT_DAYS_MAX) {
    return undefined;
  }
  const moveTime = (local = ""): string =>
    local && Temporal.PlainDateTime.from(local).add({ days }).toString({ smallestUnit: "minute" });
  const times = new Map<string, ExerciseTimes>(slugs.map((slug) => [slug, UNUSED_EXERCISE_TIMES]));
  for (const [slug, source] of await readStoredTimes(db, sourceCohort)) {
    const names = [...sectionNames, ...source.sections.keys()];
    times.set(slug, {
      opens: moveTime(source.opens),
      due: moveTime(source.due),
      sections: new Map(names.map((name) => [name, moveTime(source.sections.get(name))])),
      isRemoved: false,
    });
  }
  return times;
}

/** Form that fills in the times of another cohort, or moves the times of this one. */
export function CopyTimesForm({ cohort, others }: {
  cohort: StoredCohort;
  others: readonly StoredCohort[];
}) {
  return (
    <details class="rounded-xl border border-line bg-panel px-5 py-3">
      <summary class="font-medium text-accent">
        Copy times from another class, or move them
      </summary>
      <form
        action={`/teach/cohorts/${cohort.id}/exercises`}
        class="mt-4 grid items-start gap-4 pb-2 sm:grid-cols-[1fr_9rem_auto]"
      >
        <SelectField label="Times of" name="from">
          {others.map(({ id, name }) => <option key={id} value={id}>{name}</option>)}
          <option value={cohort.id}>{`${cohort.name} (this class)`}</option>
        </SelectField>
        <TextField
          label="Days later"
          name="days"
          type="number"
          required
          min={-SHIFT_DAYS_MAX}
          max={SHIFT_DAYS_MAX}
          value={others.length > 0 ? "364" : "7"}
        />
        <div class="sm:mt-[1.625rem]">
          <Button kind="secondary">Fill in</Button>
        </div>
        <p class="text-sm text-muted sm:col-span-3">
          364 days later is the same weekday a year later. Exercises that the other class does not
          use are unticked. Sections' times are copied too, by name. Nothing changes until you save.
          To copy the rules too,{" "}
          <a href="/teach/cohorts/new" class="text-accent underline">
            start a new class from the old one
          </a>.
        </p>
      </form>
    </details>
  );
}
