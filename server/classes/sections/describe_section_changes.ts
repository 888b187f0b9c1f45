import { formatCount } from "@/lib/format_count.ts";
import type { Database } from "@/server/db/schema.ts";
import { abridgeNames } from "@/server/people/abridge_names.ts";
import { readSchedule, type Schedule } from "../due_times/schedule.ts";
import { findSectionRenames, type SectionChange } from "./renamed_sections.ts";

/** Says what moving people between sections would do to their due times. */
export async function describeSectionChanges(
  db: Database,
  cohortId: string,
  changes: readonly (SectionChange & { readonly name: string })[],
): Promise<string[]> {
  const renames = await findSectionRenames(db, cohortId, changes);
  const schedule = await readSchedule(db, cohortId, []);
  const sentences = renames.map(({ from, to }) => `“${to}” gets the due times of “${from}”.`);
  for (const group of Map.groupBy(changes, ({ from, to }) => `${from}\n${to}`).values()) {
    const [{ from, to }] = group;
    const timesOf = renames.find((each) => each.to === to)?.from ?? to;
    const shifts = describeShifts(schedule, { from, to: timesOf });
    if (shifts === "") continue;
    const names = abridgeNames(group.map(({ name }) => name));
    const origin = from === null ? "the class" : `“${from}”`;
    sentences.push(`Moving to “${to}”, which has ${shifts} than ${origin}: ${names}.`);
  }
  return sentences;
}

/** Returns "2 earlier due times and 1 later due time"; empty if the sections have the same. */
function describeShifts({ exercises, sectionDueTime }: Schedule, change: SectionChange): string {
  const directions = exercises.flatMap(({ slug }) => {
    const [before, after] = [sectionDueTime(change.from, slug), sectionDueTime(change.to, slug)];
    return before === after ? [] : after! < before! ? "earlier" : "later";
  });
  return [...Map.groupBy(directions.toSorted(), (direction) => direction)]
    .map(([direction, { length }]) => formatCount(length, `${direction} due time`)).join(" and ");
}
