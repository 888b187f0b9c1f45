/** The values of the field and parameter `to` on the page "Announcements". */
import type { MatrixFilter } from "@/lib/matrix_view.ts";
import type { Database } from "@/server/db/schema.ts";
import type { AnnouncementAudience } from "./announcements.ts";
import { listMemberIds } from "./roster/list_member_ids.ts";
import { listPeople } from "./roster/list_people.ts";
import { compareSections } from "./sections/sections.ts";

export const TO_EVERYBODY = "";
export const SECTION_PREFIX = "section:";

/** Returns the ids of each section's members, by the value of `to`. */
export async function readSectionMembers(
  db: Database,
  cohortId: string,
): Promise<Map<string, string[]>> {
  const people = (await listPeople(db, cohortId)).filter(({ section }) => section);
  const sections = [...Map.groupBy(people, ({ section }) => SECTION_PREFIX + section)]
    .toSorted(([one], [other]) => compareSections(one, other));
  return new Map(sections.map(([to, all]) => [to, all.flatMap(({ member }) => member?.id ?? [])]));
}

/** Counts the members of the cohort and of each section, by the value of `to`. */
export async function countRecipients(
  db: Database,
  cohortId: string,
): Promise<Map<string, number>> {
  return new Map([
    [TO_EVERYBODY, (await listMemberIds(db, cohortId)).length],
    ...[...await readSectionMembers(db, cohortId)].map(([to, ids]) => [to, ids.length] as const),
  ]);
}

export function toAudience(to: string): AnnouncementAudience {
  if (to === TO_EVERYBODY) return { audience: "all", slug: null };
  return { audience: "chosen", slug: null, section: to.slice(SECTION_PREFIX.length) };
}

/**
 * Returns the filter of "People" for the group that a bookmark names: those who need help with any
 * exercise, or with `SLUG`, or who have the mistake `SLUG/KEY`.
 */
export function findBookmarkedGroup(
  to: string,
  slugs: readonly string[],
): Partial<MatrixFilter> | undefined {
  if (to === "needs-help" || to === "stuck") return { progress: "stuck" };
  const [, exercise, mistake] = to.match(/^([^/]+)(?:\/(.+))?$/) ?? [];
  if (!slugs.includes(exercise)) return undefined;
  return mistake === undefined ? { exercise, progress: "stuck" } : { exercise, mistake };
}
