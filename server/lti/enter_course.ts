import { HttpError } from "fresh";
import { raiseCohortRole } from "@/server/accounts/account_queries.ts";
import { type CohortSettings, findCohort, storeCohort } from "@/server/classes/cohorts.ts";
import { selectUnlistedMembers } from "@/server/classes/roster/link_entries.ts";
import { addMember, isRemoved, REMOVED_MESSAGE } from "@/server/classes/roster/members.ts";
import { placeOnRoster } from "@/server/classes/roster/roster.ts";
import { isStaffOfCohort } from "@/server/classes/roster/staff_members.ts";
import type { Database } from "@/server/db/schema.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { findLearner } from "@/server/learners/learners.ts";
import type { Role } from "../roles.ts";
import { followCourseRole } from "./course_people.ts";
import {
  completeRosterEntries,
  type CoursePerson,
  replaceGeneratedName,
  takeOffRoster,
  toRosterEntry,
} from "./course_roster.ts";
import {
  type Course,
  type CourseDescription,
  findCourse,
  noteActivity,
  storeCourse,
} from "./courses.ts";
import { storeLinkColumn } from "./line_items.ts";

/** A person who opens the site from a course of a learning platform. */
export interface CourseVisitor {
  readonly person: CoursePerson & { readonly learnerId: string };
  readonly course: CourseDescription;
  /** Gradebook column of the exercise that was opened. */
  readonly lineItem?: { readonly slug: string; readonly url: string };
}

/** Settings and exercises for the cohort of a new course. */
export interface NewCohort {
  readonly settings: CohortSettings;
  readonly slugs: readonly string[];
}

export interface Enrollment {
  readonly cohortId: string;
  /** The person's highest role on the site. */
  readonly role: Role;
}

/**
 * Gives a person their course's role in its cohort, and no role in other cohorts. An instructor who
 * comes first creates the cohort.
 *
 * @returns undefined if the cohort does not exist yet.
 * @throws HttpError 403 if the person is a student whom an instructor has removed.
 */
export async function enterCourse(
  db: Database,
  visitor: CourseVisitor,
  newCohort: NewCohort,
): Promise<Enrollment | undefined> {
  const { person, lineItem } = visitor;
  const { learnerId } = person;
  return await inTransaction(db, async (transaction) => {
    const cohortId = (await findCourse(transaction, visitor.course))?.cohort_id ??
      await createCohort(transaction, visitor, newCohort);
    if (cohortId === undefined) return undefined;
    const course = await storeCourse(transaction, visitor.course, cohortId);
    if (lineItem !== undefined) await storeLinkColumn(transaction, course.id, lineItem);
    await replaceGeneratedName(transaction, person);
    const cohortRole = await followCourseRole(transaction, course, learnerId, person.role);
    const isStaff = cohortRole === "instructor" || cohortRole === "assistant";
    await transaction.updateTable("course_people")
      .set({ email: isStaff ? person.email ?? null : null })
      .where("course_id", "=", course.id).where("learner_id", "=", learnerId).execute();
    await noteActivity(transaction, course.id, "launch");
    if (cohortRole !== "student") await takeOffRoster(transaction, cohortId, [person], learnerId);
    else if (person.role === "student") await enrollStudent(transaction, course, person);
    return { cohortId, role: (await findLearner(transaction, learnerId))!.role };
  });
}

async function createCohort(
  transaction: Database,
  { person: { learnerId, role }, course }: CourseVisitor,
  { settings, slugs }: NewCohort,
): Promise<string | undefined> {
  if (role !== "instructor" && role !== "administrator") return undefined;
  await raiseCohortRole(transaction, learnerId, "instructor", `Role in ${course.title}`);
  return await storeCohort(transaction, settings, { actorId: learnerId, slugs });
}

async function enrollStudent(
  transaction: Database,
  { cohort_id: cohortId }: Course,
  person: CourseVisitor["person"],
): Promise<void> {
  if ((await findCohort(transaction, cohortId))?.archived_at !== null) return;
  if (await isStaffOfCohort(transaction, cohortId, person.learnerId)) return;
  const member = { cohortId, learnerId: person.learnerId };
  if (await isRemoved(transaction, member)) throw new HttpError(403, REMOVED_MESSAGE);
  await completeRosterEntries(transaction, cohortId, [person]);
  const place = () => placeOnRoster(transaction, member, toRosterEntry(person));
  // The platform also vouches for a member who came by the join code, unless staff have separated the two.
  const waitingMember = await selectUnlistedMembers(transaction)
    .where("cohort_id", "=", cohortId).where("learner_id", "=", person.learnerId)
    .where("separated_from", "is", null).select("joined_at").executeTakeFirst();
  if (waitingMember !== undefined) await place();
  await addMember(transaction, member, place);
}
