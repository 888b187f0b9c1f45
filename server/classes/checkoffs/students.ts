import type { Database } from "@/server/db/schema.ts";
import { writeCsv, writeCsvRows } from "@/server/http/csv.ts";
import { readSchedule } from "../due_times/schedule.ts";
import { listPeople, type Person } from "../roster/list_people.ts";
import { type CheckoffState, readCheckoffStates } from "./checkoff_states.ts";
import { listCheckoffs, type StoredCheckoff } from "./checkoffs.ts";

/** A student of a cohort, and how far they are with the checkoff of one exercise. */
export interface CheckoffStudent extends Person {
  readonly id: string;
  readonly state: CheckoffState | undefined;
  readonly isExcused: boolean;
  /** The checkoff that counts. */
  readonly checkoff: StoredCheckoff | undefined;
}

/** Lists all members except staff, and entries that keep a mark, sorted by their name on the roster. */
export async function listCheckoffStudents(
  db: Database,
  cohortId: string,
  slug: string,
  section?: string,
): Promise<CheckoffStudent[]> {
  const schedule = await readSchedule(db, cohortId);
  const people = await listPeople(db, cohortId);
  const checkoffs = await listCheckoffs(db, { cohort_id: cohortId, slug });
  const checkoffsById = Map.groupBy(checkoffs, ({ learner_id }) => learner_id);
  const checkoffsByEntry = Map.groupBy(checkoffs, ({ entry_id }) => entry_id);
  const states = (await readCheckoffStates(db, cohortId, { schedule, slug })).get(slug)!;
  return people.flatMap((person) => {
    const { member, entryId } = person;
    const id = member?.id ?? entryId!;
    const checkoff = (member ? checkoffsById : checkoffsByEntry).get(id)?.[0];
    if (!(member ?? checkoff) || (section !== undefined && person.section !== section)) return [];
    const progress = { state: states.get(id), isExcused: schedule.isExcused(id, slug) };
    return { ...person, id, ...progress, checkoff };
  });
}

const CSV_HEADER =
  "learner,name,exercise,mark,note,marked by,marked at,name on the roster,email,student number,section";

/** Writes the marks that count as CSV, one exercise at a time. */
export async function* writeCheckoffsCsv(
  db: Database,
  cohortId: string,
  slugs: readonly string[],
  section?: string,
): AsyncGenerator<string> {
  yield writeCsv(CSV_HEADER.split(","));
  for (const slug of slugs) {
    const students = await listCheckoffStudents(db, cohortId, slug, section);
    yield writeCsvRows(students.flatMap(toCsvRows), [0]);
  }
}

function toCsvRows(student: CheckoffStudent) {
  const { id, name, email, studentNumber, section, entryId, member, checkoff } = student;
  if (checkoff === undefined) return [];
  const { slug, mark, note, author, created_at } = checkoff;
  const onRoster = [entryId === null ? null : name, email ?? member?.email, studentNumber];
  return [[id, member?.name ?? name, slug, mark, note, author, created_at, ...onRoster, section]];
}
