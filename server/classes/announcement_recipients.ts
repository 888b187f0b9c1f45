/** The values of the field and parameter `to` on the page "Announcements". */
import { sha256 } from "@/files/hash_files.ts";
import type { Database } from "@/server/db/schema.ts";
import type { AnnouncementAudience } from "./announcements.ts";
import { describeMistakeOf, listClassMistakes } from "./mistakes/class_mistakes.ts";
import { findHelpNeeds } from "./needs_help/find_help_needs.ts";
import { listMemberIds } from "./roster/list_member_ids.ts";
import { listPeople } from "./roster/list_people.ts";
import { compareSections } from "./sections/sections.ts";

export const TO_EVERYBODY = "";
export const SECTION_PREFIX = "section:";
/** @deprecated Only saved links and forms use these. Staff write to this group from "People". */
const TO_NEEDS_HELP = ["needs-help", "stuck"];

export interface Recipients {
  readonly to: string;
  readonly audience: AnnouncementAudience;
  /** Undefined for everybody. */
  readonly learnerIds?: readonly string[];
  /** Only for a mistake that somebody has. */
  readonly names?: readonly string[];
  /** Only with `names`. Changes when they are other people. */
  readonly listHash?: string;
}

/**
 * Returns the members whom an announcement would reach now.
 *
 * @param to `TO_EVERYBODY` or `section:NAME`. Saved links may also have one of `TO_NEEDS_HELP`, a
 *   slug for those who need help with that exercise, or `SLUG/KEY` for those who have a mistake.
 */
export async function findRecipients(
  db: Database,
  cohortId: string,
  to: string,
): Promise<Recipients> {
  const audience = toAudience(to);
  if (audience.audience === "all") return { to, audience };
  if (audience.audience === "chosen") {
    return { to, audience, learnerIds: (await readSectionMembers(db, cohortId)).get(to) ?? [] };
  }
  const [, slug, key] = to.match(/^([^/]*)\/(.*)$/) ?? [];
  if (key === undefined) {
    const slugs = audience.slug === null ? undefined : [audience.slug];
    return { to, audience, learnerIds: [...(await findHelpNeeds(db, cohortId, { slugs })).keys()] };
  }
  const [found] = await listClassMistakes(db, cohortId, { slugs: [slug], key });
  if (found === undefined) return { to, audience, learnerIds: [] };
  const learnerIds = found.learners.map(({ id }) => id);
  return {
    to,
    audience: { ...audience, slug, mistake: await describeMistakeOf(db, found.exampleId, 1) },
    learnerIds,
    names: found.learners.map(({ name }) => name),
    listHash: await sha256(learnerIds.toSorted().join()),
  };
}

/** Returns the ids of each section's members, by the value of `to`. */
async function readSectionMembers(db: Database, cohortId: string): Promise<Map<string, string[]>> {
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
  if (to.startsWith(SECTION_PREFIX)) {
    return { audience: "chosen", slug: null, section: to.slice(SECTION_PREFIX.length) };
  }
  return { audience: "stuck", slug: TO_NEEDS_HELP.includes(to) ? null : to };
}
