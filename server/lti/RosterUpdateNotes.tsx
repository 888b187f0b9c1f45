import { listPeople } from "@/server/classes/roster/list_people.ts";
import type { Database } from "@/server/db/schema.ts";
import { abridgeNames } from "@/server/people/abridge_names.ts";
import type { Course } from "./courses.ts";
import type { UpdateFindings } from "./import_participants.ts";

const NAMES_SHOWN_MAX = 50;

/** Describes what the last update of a cohort's roster from its courses has found. */
export async function readRosterUpdateNotes(
  db: Database,
  courses: readonly Course[],
): Promise<string[]> {
  const course = courses.find(({ update_findings }) => update_findings !== null);
  if (course === undefined) return [];
  const { absentEntryIds, namelessCount, isCut }: UpdateFindings = JSON.parse(
    course.update_findings!,
  );
  const absentIds = new Set<string | null>(absentEntryIds);
  const people = absentIds.size === 0 ? [] : await listPeople(db, course.cohort_id);
  const names = people.filter(({ entryId }) => absentIds.has(entryId)).map(({ name }) => name);
  return [
    names.length > 0 &&
    "These people have left the course, or were never its students: " +
      `${abridgeNames(names, NAMES_SHOWN_MAX)}. The course gets no scores for them. ` +
      "They stay on the roster until you remove them.",
    namelessCount > 0 &&
    `The platform withholds the ${
      namelessCount === 1 ? "name of 1 student" : `names of ${namelessCount} students`
    }, so the roster shows numbers instead. Ask its administrator to share names with Truthlab, ` +
      "then update again.",
    isCut &&
    "The course's list of participants is too long, so Truthlab read only its beginning. " +
      "Import a file to add the others.",
  ].filter((note) => note !== false);
}

export function RosterUpdateNotes({ notes }: { notes: readonly string[] }) {
  if (notes.length === 0) return null;
  return (
    <section class="mt-6 max-w-3xl rounded-xl border border-warn px-5 py-4 text-[0.9375rem]">
      <h2 class="font-semibold">At the last update from the course</h2>
      {notes.map((note) => <p key={note} class="mt-2 break-words">{note}</p>)}
    </section>
  );
}
