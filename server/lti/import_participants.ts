import { actorIdOf } from "@/server/classes/load_cohort.ts";
import { matchPeople } from "@/server/classes/roster/match_people.ts";
import { importRoster, listRoster } from "@/server/classes/roster/roster.ts";
import { isStaffOfCohort } from "@/server/classes/roster/staff_members.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { CourseRole } from "@/server/db/platform_tables.ts";
import type { Database } from "@/server/db/schema.ts";
import { followCourseRole, listPlatformAccounts } from "./course_people.ts";
import {
  completeRosterEntries,
  type CoursePerson,
  findRosterEntries,
  replaceGeneratedName,
  takeOffRoster,
  toRosterEntry,
} from "./course_roster.ts";
import { type Course, listCourses } from "./courses.ts";
import { scheduleComparison } from "./line_items.ts";
import { listParticipants, type ParticipantList } from "./participants.ts";
import { convertPlatformErrors, type LtiContext, platformsOf } from "./platform_context.ts";
import { listPlatforms } from "./platforms.ts";

/** Findings of an update of the roster that the instructor should know about. */
export interface UpdateFindings {
  /** Roster entries of people whom no course of the cohort lists as students. */
  readonly absentEntryIds: readonly string[];
  /** Number of students whose names the platform withholds. */
  readonly namelessCount: number;
  /** True if a course has more participants than the site reads. */
  readonly isCut: boolean;
}

type CourseList = ParticipantList & { readonly course: Course };

/**
 * Adds the students of the cohort's courses to its roster, and lets roles follow the courses.
 * Students who have left stay on the roster, and are named in the findings.
 *
 * @returns the number of new people.
 * @throws HttpError if a platform does not answer.
 */
export async function importParticipants(ctx: LtiContext, cohortId: string): Promise<number> {
  const { db } = ctx.state.services;
  const actorId = actorIdOf(ctx);
  const lists = await convertPlatformErrors(
    ctx,
    NO_PARTICIPANTS_MESSAGE,
    () => readLists(ctx, cohortId),
  );
  const students = await inTransaction(db, async (transaction) => {
    const { students, others } = await followLists(transaction, lists);
    await takeOffRoster(transaction, cohortId, others, actorId);
    await completeRosterEntries(transaction, cohortId, students);
    for (const { course } of lists) await scheduleComparison(transaction, course.id);
    return students;
  });
  const knownEntries = await findRosterEntries(db, cohortId, students);
  const unlinked = students.filter((person) => !knownEntries.get(person)?.learner_id);
  const addedCount = await importRoster(db, cohortId, unlinked.map(toRosterEntry), actorId);
  const isCut = lists.some(({ isCut }) => isCut);
  const findings: UpdateFindings = {
    absentEntryIds: isCut ? [] : await listAbsentEntryIds(db, cohortId, students),
    namelessCount: students.filter(({ name }) => name === undefined).length,
    isCut,
  };
  await db.updateTable("courses").set({ update_findings: JSON.stringify(findings) })
    .where("cohort_id", "=", cohortId).execute();
  return addedCount;
}

const NO_PARTICIPANTS_MESSAGE =
  "The learning platform did not send the participants of the course. Nothing was " +
  "changed. Try again later, or import a file.";

async function readLists(ctx: LtiContext, cohortId: string): Promise<CourseList[]> {
  const { send } = platformsOf(ctx);
  const { db } = ctx.state.services;
  const lists: CourseList[] = [];
  for (const course of await listCourses(db, cohortId)) {
    const platform = (await listPlatforms(db)).find(({ id }) => id === course.platform_id);
    if (platform === undefined || course.members_url === null) continue;
    lists.push({ ...await listParticipants({ send, platform }, course.members_url), course });
  }
  return lists;
}

/** Updates the roles of all who have an account. Returns each participant once. */
async function followLists(transaction: Database, lists: readonly CourseList[]) {
  const students = new Map<string, CoursePerson>();
  const others = new Map<string, CoursePerson>();
  const staffKeys = new Set<string>();
  for (const list of lists) {
    const { cohort_id: cohortId, platform_id: platformId } = list.course;
    for (const person of await followList(transaction, list)) {
      const key = `${platformId} ${person.subject}`;
      (person.role === "student" ? students : others).set(key, person);
      const { learnerId } = person;
      if (learnerId && await isStaffOfCohort(transaction, cohortId, learnerId)) staffKeys.add(key);
    }
  }
  for (const key of staffKeys) students.delete(key);
  for (const key of students.keys()) others.delete(key);
  return { students: [...students.values()], others: [...others.values()] };
}

async function followList(
  transaction: Database,
  { course, participants, isCut }: CourseList,
): Promise<CoursePerson[]> {
  const people = new Map<string, CoursePerson>(participants);
  for (
    const { learnerId, subject, role: known } of await listPlatformAccounts(transaction, course)
  ) {
    const listed = participants.get(subject);
    if (listed === undefined && (known === null || isCut)) continue;
    const role = chooseRole(course, known, listed?.role);
    if (role !== known) await followCourseRole(transaction, course, learnerId, role);
    if (listed === undefined) continue;
    people.set(subject, { ...listed, learnerId, role });
    await replaceGeneratedName(transaction, { ...listed, learnerId });
  }
  return [...people.values()];
}

/** Returns a person's role from their last known one and the one in the list of participants. */
function chooseRole(
  { product }: Course,
  known: CourseRole | null,
  listed: CourseRole | undefined,
): CourseRole {
  if (listed === undefined) return known === "administrator" ? known : "absent";
  const mayBeMoodle = product === null || product === "moodle";
  if (listed !== "student" || !mayBeMoodle) return listed;
  // Moodle lists non-editing teachers and administrators as learners, and only a launch tells them
  // from students. Until then, a former instructor is neither staff nor on the roster.
  if (known === "assistant" || known === "administrator" || known === "guest") return known;
  return known === "instructor" ? "guest" : listed;
}

async function listAbsentEntryIds(
  db: Database,
  cohortId: string,
  students: readonly CoursePerson[],
): Promise<string[]> {
  const entries = await findRosterEntries(db, cohortId, students);
  const presentIds = new Set([...entries.values()].map(({ id }) => id));
  const otherRows = (await listRoster(db, cohortId)).filter(({ id }) => !presentIds.has(id))
    .map((row) => ({ ...row, studentNumber: row.student_number }));
  const otherStudents = students.filter((person) => !entries.has(person)).map(toRosterEntry);
  const matches = matchPeople(otherRows, otherStudents);
  return otherRows.filter((row) => !matches.has(row)).map(({ id }) => id);
}
