import { TextField } from "@/components/Field.tsx";
import { formatCount } from "@/lib/format_count.ts";
import { describeSectionTimes, type ExerciseTimes } from "../due_times/exercise_times.ts";
import { compareSections } from "./sections.ts";

/** A section that has people, due times, or both. */
export interface TimedSection {
  readonly name: string;
  readonly isEmpty: boolean;
}

/** Lists the sections that have people, and then those that only have due times. */
export function listTimedSections(
  occupied: readonly string[],
  times: readonly ExerciseTimes[],
): TimedSection[] {
  const timed = times.flatMap(({ sections }) => [...sections.keys()]).toSorted(compareSections);
  return [...new Set([...occupied, ...timed])]
    .map((name) => ({ name, isEmpty: !occupied.includes(name) }));
}

/** Names the sections for the form's `SectionTimeFields`, and points out those without people. */
export function SectionNames({ sections }: { sections: readonly TimedSection[] }) {
  const emptyNames = sections.filter(({ isEmpty }) => isEmpty).map(({ name }) => `"${name}"`);
  return (
    <>
      {sections.map(({ name }, index) => (
        <input key={name} type="hidden" name={`section-${index}`} value={name} />
      ))}
      {emptyNames.length > 0 && (
        <p class="mb-4 break-words text-[0.9375rem] font-medium text-warn">
          {`Empty sections with due times: ${new Intl.ListFormat("en").format(emptyNames)}. `}
          These times apply to anybody you add there, and can keep solutions closed. Clear any that
          you do not need.
        </p>
      )}
    </>
  );
}

const FOLDED_TIMES_MAX = 4;

/** Folded fields for the sections' due times of one exercise. */
export function SectionTimeFields({ sections, slug, title, times }: {
  sections: readonly TimedSection[];
  slug: string;
  title: string;
  times: ExerciseTimes;
}) {
  if (sections.length === 0) return null;
  const own = describeSectionTimes(times);
  return (
    <details
      open={Boolean(times.sectionErrors?.size)}
      class="group col-start-2 col-end-[-1] hidden min-w-0 break-words peer-checked:block"
    >
      <summary class="text-sm">
        <span class="font-medium text-accent">Section due times</span>{" "}
        <span class="ml-2 text-muted group-open:hidden">
          {own.length > FOLDED_TIMES_MAX
            ? `${formatCount(own.length, "section")} have their own`
            : own.join(" · ")}
        </span>
      </summary>
      <fieldset class="mt-2 grid min-w-0 grid-cols-[repeat(auto-fill,14rem)] gap-3">
        <legend class="sr-only">{`Section due times: ${title}`}</legend>
        {sections.map(({ name, isEmpty }, index) => (
          <TextField
            key={name}
            label={isEmpty ? `${name} (empty)` : name}
            name={`section-${index}-${slug}`}
            type="datetime-local"
            value={times.sections.get(name) ?? ""}
            error={times.sectionErrors?.get(name)}
          />
        ))}
      </fieldset>
    </details>
  );
}
