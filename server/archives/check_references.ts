import { COHORT_PEOPLE_MAX } from "@/server/classes/roster/people_limit.ts";
import { SECTIONS_MAX } from "@/server/classes/sections/section_name.ts";
import type { ArchiveLine } from "./archive_line.ts";

/** Earlier releases had no limit on a class's size, and their classes must still fit. */
const PEOPLE_MAX = 2 * COHORT_PEOPLE_MAX;

/**
 * Returns a function that checks an archive's lines, in order: ids must be unique, and references
 * must point to earlier lines. The function returns an error message, or undefined if valid.
 */
export function createReferenceChecker(): (line: ArchiveLine) => string | undefined {
  const ids = {
    exercise: new Set<string>(),
    "due time": new Set<string>(),
    member: new Set<string>(),
    "roster entry": new Set<string>(),
    submission: new Set<string>(),
    "kept attempt": new Set<string>(),
  };
  type Kind = keyof typeof ids;
  const define = (kind: Kind, id: string | undefined) => {
    if (id === undefined) return;
    if (ids[kind].has(id)) return `the archive has the ${kind} "${id}" twice`;
    ids[kind].add(id);
  };
  const refer = (kind: Kind, ...references: (string | null | undefined)[]) => {
    const missing = references.find((id) => typeof id === "string" && !ids[kind].has(id));
    if (missing !== undefined) return `it refers to a missing ${kind}: "${missing}"`;
  };
  const referToHolder = (line: { kind: string; member: string | null; entry?: string | null }) => {
    if ((line.member ?? line.entry ?? null) === null) return `the ${line.kind} belongs to nobody`;
    return refer("member", line.member) ?? refer("roster entry", line.entry);
  };
  const sections = new Set<string>();
  const countSection = (section: string | undefined) => {
    if (section !== undefined) sections.add(section);
    if (sections.size > SECTIONS_MAX) return `a class can have at most ${SECTIONS_MAX} sections`;
  };
  let peopleCount = 0;
  const countPerson = (isNew: boolean) => {
    if (isNew && ++peopleCount > PEOPLE_MAX) {
      return `an archive can have at most ${PEOPLE_MAX.toLocaleString("en")} people`;
    }
  };
  return (line) => {
    switch (line.kind) {
      case "exercise":
        if (line.dueAt !== null) define("due time", line.slug);
        return define("exercise", line.slug);
      case "section time":
        return refer("due time", line.slug) ?? define("due time", `${line.slug}, ${line.section}`);
      case "member":
        return define("member", line.id) ?? countSection(line.section) ?? countPerson(true);
      case "place":
        return define("roster entry", line.id) ?? countSection(line.section) ??
          countPerson(line.member === null) ??
          refer("member", line.member, ...line.separatedMembers ?? []);
      case "submission":
        return define("submission", line.id) ?? refer("member", line.member);
      case "announcement":
        return refer("member", ...line.recipients?.map(({ member }) => member) ?? []);
      case "kept attempt":
        return define("kept attempt", line.id) ?? referToHolder(line);
      case "checkoff":
      case "opened solution":
      case "override":
      case "extension":
        return referToHolder(line);
    }
  };
}
