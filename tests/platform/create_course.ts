import { changeByHand, describeCell } from "./entries.ts";
import { prepareLaunch } from "./launches.ts";
import {
  type Column,
  type ColumnSettings,
  type ContentItem,
  type CourseState,
  type Grade,
  insertColumn,
  insertLink,
  type LatePolicy,
  type LaunchOptions,
  type Link,
  type LinkPlan,
  listColumnsOf,
  openCell,
  type Person,
  type PlatformState,
  requireKind,
  type Role,
  takeId,
} from "./state.ts";

/** A person, link or column. Only its ID matters. */
interface Named {
  readonly id: string;
}

export interface NewCourse {
  readonly title: string;
  /** The short name. Default: the title. */
  readonly label?: string;
  readonly id?: string;
}

export interface GradebookColumn extends Readonly<Omit<Column, "cells" | "link">> {
  /** The line item's URL. */
  readonly url: string;
  readonly link?: Readonly<Link>;
  /** Grades of the enrolled students, by person ID. A cell that was never written is missing. */
  readonly grades: Readonly<Record<string, Grade>>;
}

/** The actions of a course's people. One that the platform does not have throws an error. */
export interface Course extends Enrollments, Links, Gradebook {
  readonly id: string;
  /** The ID that launches name. */
  readonly contextId: string;
  readonly title: string;
  /** Copies links and columns to a new course, without people and grades. */
  copy(fields: NewCourse): Course;
  /** Ends the course, or opens it again with false. Canvas only. */
  conclude(isConcluded?: boolean): void;
  /** Deletes the course, so that its services answer 404. Moodle only. */
  delete(): void;
}

interface Enrollments {
  /** Enrolls a person, replaces their role, or ends their suspension. */
  enroll(person: Person, role: Role): void;
  unenroll(person: Named): void;
  /** Takes a person off the list. Moodle still accepts their scores, and Canvas does not. */
  suspend(person: Named): void;
}

interface Links {
  listLinks(): Readonly<Link>[];
  /** Adds a link as deep linking does. In Canvas, it starts unpublished. */
  addLink(item: ContentItem, ids?: { readonly id?: string; readonly columnId?: string }): Link;
  /** Duplicates a link with its column, without grades. In Canvas, the copy starts unpublished. */
  duplicateLink(link: Named): Link;
  /** Lets a link open something else, as "Select content" does. Its grades stay. Moodle only. */
  changeLink(link: Named, item: ContentItem): void;
  /** Deletes a link with its column. */
  deleteLink(link: Named): void;
  /** Shows a link to students, or hides it with false. */
  publish(link: Named, isPublished?: boolean): void;
  /** Returns the URL at which a browser opens a link as this person. */
  launchUrl(person: Person, link: Named, options?: LaunchOptions): string;
  /** Returns the URL at which a browser begins to choose links as this person. */
  deepLinkingUrl(person: Person, options?: LaunchOptions): string;
}

interface Gradebook {
  /** Returns a snapshot of the columns, oldest first. */
  readGradebook(): GradebookColumn[];
  /** Deletes a column. A link's column takes its link along. */
  deleteColumn(column: Named): void;
  /** Changes a column's settings. Only the tool's scores in a Moodle link's column are rescaled. */
  editColumn(column: Named, settings: ColumnSettings): void;
  /** Enters a grade as a teacher. In a Moodle link's column, it overrides all later scores. */
  gradeByHand(column: Named, person: Named, grade: Pick<Grade, "points" | "comment">): void;
  /** Canvas empties the grade until the next one arrives. Moodle excludes it from the total. */
  excuse(column: Named, person: Named): void;
  /** Deletes all grades, as a reset of the course does. Moodle only. */
  resetGrades(): void;
  /** Locks a column, or one person's grade in it. Moodle only. */
  lock(column: Named, person?: Named): void;
  unlock(column: Named, person?: Named): void;
  /** Sets or removes the penalty for late work. Canvas only. */
  setLatePolicy(policy: LatePolicy | undefined): void;
}

export function createCourse(state: PlatformState, fields: NewCourse): Course {
  const course: CourseState = {
    id: takeId(state, "course", fields.id),
    title: fields.title,
    label: fields.label ?? fields.title,
    enrollments: new Map(),
    links: new Map(),
    columns: new Map(),
    isConcluded: false,
  };
  state.courses.set(course.id, course);
  return {
    id: course.id,
    contextId: state.rules.formatContextId(course),
    title: course.title,
    ...manageEnrollments(state, course),
    ...manageLinks(state, course),
    ...manageGradebook(state, course),
    copy(fields) {
      const copy = createCourse(state, fields);
      const target = state.courses.get(copy.id)!;
      for (const link of course.links.values()) insertLink(state, target, planCopy(course, link));
      for (const column of course.columns.values()) {
        if (!column.link) insertColumn(state, target, column);
      }
      return copy;
    },
    conclude(isConcluded = true) {
      requireKind(state, "canvas", "concluded courses");
      course.isConcluded = isConcluded;
    },
    delete() {
      requireKind(state, "moodle", "deleted courses");
      for (const items of [course.enrollments, course.links, course.columns]) items.clear();
      state.courses.delete(course.id);
    },
  };
}

function manageEnrollments(
  state: PlatformState,
  { enrollments, columns }: CourseState,
): Enrollments {
  return {
    enroll(person, role) {
      if (!state.rules.roles.includes(role)) throw new Error(`${state.kind} has no ${role}.`);
      enrollments.set(person.id, { person, role, isSuspended: false });
    },
    unenroll(person) {
      enrollments.delete(person.id);
      if (!state.rules.deletesGradesOnUnenrollment) return;
      for (const { cells } of columns.values()) cells.delete(person.id);
    },
    suspend(person) {
      find(enrollments, person).isSuspended = true;
    },
  };
}

function manageLinks(state: PlatformState, course: CourseState): Links {
  const { rules } = state;
  return {
    listLinks: () => [...course.links.values()],
    addLink: (item, ids) => insertLink(state, course, rules.planLink(item), ids),
    duplicateLink: (link) =>
      insertLink(state, course, rules.planDuplicate(planCopy(course, find(course.links, link)))),
    // Source: recordings/changed_columns.json.
    changeLink(named, { url, title, lineItem }) {
      requireKind(state, "moodle", "changed links");
      const link = Object.assign(find(course.links, named), { url, title });
      for (const column of listColumnsOf(course, link)) {
        Object.assign(column, { label: title, resourceId: lineItem?.resourceId });
      }
    },
    deleteLink: (link) => deleteLink(course, find(course.links, link)),
    publish(link, isPublished = true) {
      find(course.links, link).isPublished = isPublished;
    },
    launchUrl(person, link, options) {
      if (options?.hasSwitchedRole) requireKind(state, "moodle", "switched roles");
      return prepareLaunch(state, { ...options, course, person, link: find(course.links, link) });
    },
    deepLinkingUrl: (person, options) => prepareLaunch(state, { ...options, course, person }),
  };
}

function manageGradebook(state: PlatformState, course: CourseState): Gradebook {
  const setLock = (isLocked: boolean) => (named: Named, person?: Named) => {
    requireKind(state, "moodle", "locks");
    const column = find(course.columns, named);
    (person ? openCell(column, person.id) : column).isLocked = isLocked;
  };
  return {
    readGradebook: () =>
      [...course.columns.values()].filter(state.rules.isInGradebook)
        .map((column) => readColumn(state, course, column)),
    deleteColumn(named) {
      const { id, owner, link } = find(course.columns, named);
      if (owner === "link") deleteLink(course, link!);
      else course.columns.delete(id);
    },
    editColumn(column, settings) {
      if (settings.dueAt !== undefined || settings.allowedAttempts !== undefined) {
        requireKind(state, "canvas", "due times and attempts");
      }
      if (settings.multiplicator !== undefined) requireKind(state, "moodle", "multiplicators");
      state.rules.editColumn(state, find(course.columns, column), settings);
    },
    gradeByHand(named, person, grade) {
      const column = find(course.columns, named);
      const place = { course, column, personId: person.id };
      changeByHand(state, place, (cell) => state.rules.gradeByHand(state, column, cell, grade));
    },
    excuse(named, person) {
      const column = find(course.columns, named);
      const place = { course, column, personId: person.id };
      changeByHand(state, place, (cell) => state.rules.excuse(state, column, cell));
    },
    // Source: the reset in lib/gradelib.php.
    resetGrades() {
      requireKind(state, "moodle", "resets that keep the course");
      for (const { cells } of course.columns.values()) cells.clear();
    },
    lock: setLock(true),
    unlock: setLock(false),
    setLatePolicy(policy) {
      requireKind(state, "canvas", "late policies");
      course.latePolicy = policy;
    },
  };
}

function readColumn(state: PlatformState, course: CourseState, column: Column): GradebookColumn {
  const { cells, link, ...settings } = column;
  const grades = [...cells]
    .filter(([personId]) => course.enrollments.get(personId)?.role.endsWith("student"))
    .map(([personId, cell]) => [personId, describeCell(state, { course, column, personId }, cell)]);
  return {
    ...settings,
    url: state.rules.formatColumnUrl(state, course, column),
    link: link && { ...link },
    grades: Object.fromEntries(grades),
  };
}

function planCopy(course: CourseState, link: Link): LinkPlan {
  return { link, column: listColumnsOf(course, link).find(({ owner }) => owner === "link") };
}

function deleteLink(course: CourseState, link: Link): void {
  for (const { id } of listColumnsOf(course, link)) course.columns.delete(id);
  course.links.delete(link.id);
}

function find<T>(items: ReadonlyMap<string, T>, { id }: Named): T {
  const item = items.get(id);
  if (item === undefined) throw new Error(`The course has no such item with the ID ${id}.`);
  return item;
}
