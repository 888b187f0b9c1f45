import { compareSections } from "../sections/sections.ts";
import type { Schedule } from "./schedule.ts";
import { formatLocalTime } from "./zoned_time.ts";

/** A due time that applies to a whole cohort, or to some of its sections. */
export interface SharedDueTime {
  readonly dueAt: string;
  /** Null stands for the people without a section. */
  readonly sections: readonly (string | null)[];
}

/**
 * Lists the due times of an exercise that apply to groups, earliest first. If extensions give most
 * people of a section the same time, that is the section's.
 *
 * @param section default: the whole cohort.
 */
export function listSharedDueTimes(
  schedule: Schedule,
  slug: string,
  section?: string,
): SharedDueTime[] {
  const people = Map.groupBy(schedule.personIds, schedule.sectionOf);
  const names = section === undefined && people.size > 0 ? [...people.keys()] : [section ?? null];
  const findDueTime = (name: string | null): string | null => {
    const ids = (people.get(name) ?? []).filter((id) => !schedule.isExcused(id, slug));
    const majority = [...Map.groupBy(ids, (id) => schedule.dueTimeOf(id, slug))]
      .find(([, { length }]) => length > ids.length / 2);
    return majority?.[0] ?? schedule.sectionDueTime(name, slug);
  };
  return [...Map.groupBy(names, findDueTime)]
    .flatMap(([dueAt, sections]) => dueAt === null ? [] : { dueAt, sections })
    .toSorted((one, other) => one.dueAt.localeCompare(other.dueAt));
}

const NAMED_SECTIONS_MAX = 2;

/** Returns, for example, "Lab 1 and Lab 2" or "5 sections". */
function describeSections({ sections }: SharedDueTime): string {
  const names = sections.filter((name) => name !== null).toSorted(compareSections);
  return new Intl.ListFormat("en").format([
    ...names.length > NAMED_SECTIONS_MAX ? [`${names.length} sections`] : names,
    ...sections.includes(null) ? ["those without a section"] : [],
  ]);
}

/** Returns a text for each shared due time, such as "3 Nov 2026, 23:59 for Lab 1". */
export function describeDueTimes(schedule: Schedule, slug: string, section?: string): string[] {
  const times = listSharedDueTimes(schedule, slug, section);
  return times.map((time) => {
    const text = formatLocalTime(time.dueAt, schedule.timeZone);
    return times.length === 1 ? text : `${text} for ${describeSections(time)}`;
  });
}
