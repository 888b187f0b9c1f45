/** A section is only a name, so renaming it looks like moving its people. Its times must follow. */
import type { Database } from "@/server/db/schema.ts";
import { storeSectionTimes } from "./section_times.ts";
import { listSections, readSectionsOfPeople, readSectionTimes } from "./sections.ts";

/** A person's section before and after a change. */
export interface SectionChange {
  readonly from: string | null;
  readonly to: string | null;
}

export interface SectionRename {
  readonly from: string;
  readonly to: string;
}

/**
 * Finds the sections with their own times that a change renames: it no longer uses the old name,
 * and gives at least half of the section a name without people or times. The others may have dropped
 * the course or changed labs. Merged sections keep no times, since theirs may differ.
 *
 * @param changes of everybody whom the change lists, including those who stay.
 */
export async function findSectionRenames(
  db: Database,
  cohortId: string,
  changes: readonly SectionChange[],
): Promise<SectionRename[]> {
  const timed = new Set((await readSectionTimes(db, cohortId)).map(({ section }) => section));
  const people = Map.groupBy((await readSectionsOfPeople(db, cohortId)).values(), (name) => name);
  const arrivals = Map.groupBy(changes, ({ to }) => to);
  return [...arrivals].flatMap(([to, arriving]) => {
    if (to === null || people.has(to) || timed.has(to)) return [];
    const [from, other] = [...Map.groupBy(arriving, ({ from }) => from)]
      .filter(([from, { length }]) => 2 * length >= (people.get(from)?.length ?? 0))
      .flatMap(([from]) => from === null || arrivals.has(from) ? [] : from);
    return timed.has(from) && other === undefined ? [{ from, to }] : [];
  });
}

/**
 * Gives renamed sections their times, in the transaction that has moved their people. The old name
 * keeps them only if somebody is left there.
 */
export async function carrySectionTimes(
  transaction: Database,
  cohortId: string,
  renames: readonly SectionRename[],
  actorId: string,
): Promise<void> {
  if (renames.length === 0) return;
  const sections = await listSections(transaction, cohortId);
  const changes = (await readSectionTimes(transaction, cohortId)).flatMap((time) => {
    const copies = renames.filter(({ from }) => from === time.section)
      .map(({ to }) => ({ ...time, section: to }));
    const isVacated = copies.length > 0 && !sections.includes(time.section);
    return isVacated ? [...copies, { ...time, due_at: null }] : copies;
  });
  await storeSectionTimes(transaction, cohortId, changes, actorId);
}
