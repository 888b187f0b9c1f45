import type { JWK, JWTPayload } from "jose";
import type { Route } from "./http.ts";

export type PlatformKind = "moodle" | "canvas";

/**
 * A role in a course. An assistant is Moodle's non-editing teacher and Canvas's TA. Only Canvas has
 * the last three.
 */
export type Role = "teacher" | "assistant" | "student" | "designer" | "observer" | "test student";

export interface Person {
  /** The subject of launches, and the user of scores. */
  readonly id: string;
  readonly name: string;
  readonly givenName: string;
  readonly familyName: string;
  readonly username: string;
  readonly email?: string;
  /** Moodle's ID number, or Canvas's SIS ID. */
  readonly number?: string;
  /** Administrators can open every course without being enrolled. */
  readonly isAdministrator?: boolean;
}

export interface Enrollment {
  readonly person: Person;
  readonly role: Role;
  /** Canvas calls this inactive. */
  isSuspended: boolean;
}

/** An activity in Moodle, or an assignment or module item in Canvas. */
export interface Link {
  readonly id: string;
  url: string;
  title: string;
  readonly custom?: Readonly<Record<string, string>>;
  isPublished: boolean;
}

/** A link as a tool describes it in deep linking. */
export interface ContentItem {
  readonly url: string;
  readonly title: string;
  readonly custom?: Readonly<Record<string, string>>;
  readonly lineItem?: {
    readonly scoreMaximum: number;
    readonly label?: string;
    readonly resourceId?: string;
    readonly tag?: string;
  };
  readonly submission?: { readonly endDateTime?: string };
}

/** What the results service says about a cell. */
export interface Result {
  readonly resultScore?: number;
  readonly resultMaximum?: number;
  readonly comment?: string;
}

/** The parts of a cell that people entered. An emptied grade counts as a grade. */
export interface Entry {
  readonly parts: Set<"grade" | "feedback" | "excuse">;
  /** The result before the first and after the last action that changed it. */
  readonly results?: { readonly before?: Result; readonly after?: Result };
}

/** A person's entry that a request of the tool replaced or destroyed. */
export interface Overwrite {
  readonly courseId: string;
  readonly columnId: string;
  readonly personId: string;
  readonly before: Grade;
  /** Empty if the tool deleted the column. */
  readonly after: Grade;
  /** True if the entry had changed the cell's result in more than its timestamp. */
  readonly wasVisible: boolean;
}

/** A cell of the gradebook. Times are in milliseconds. */
export interface Cell {
  /** Points out of the column's maximum, before any late penalty. */
  points?: number;
  comment?: string;
  isExcused?: boolean;
  entry?: Entry;
  /** The column's maximum when the cell was last written. Moodle only. */
  maximum?: number;
  /** The tool's points in a link's column, out of the cell's maximum. Moodle only. */
  rawPoints?: number;
  /** Canvas stores the result apart from the grade, and scales it if a person graded last. */
  result?: Result;
  isGraderPerson?: boolean;
  /** The time with which the next score's timestamp is compared. */
  modifiedAt?: number;
  isLocked?: boolean;
  isOverridden?: boolean;
  submittedAt?: number;
  attempts: number;
}

export interface Column {
  readonly id: string;
  /** Whether the column came with a link, or the tool created it through the grade service. */
  readonly owner: "link" | "tool";
  readonly link?: Link;
  label: string;
  maximum: number;
  /** Number of items in the column's scale. In Canvas, 2 stands for complete/incomplete. */
  scale?: number;
  /** Moodle multiplies the tool's scores by this, but only in a link's column. */
  multiplicator?: number;
  resourceId?: string;
  tag?: string;
  isLocked?: boolean;
  dueAt?: number;
  allowedAttempts?: number;
  /** Cells by person. */
  readonly cells: Map<string, Cell>;
}

export type ColumnSettings = Partial<
  Pick<Column, "label" | "maximum" | "scale" | "multiplicator" | "dueAt" | "allowedAttempts">
>;

export interface LatePolicy {
  /** Percent of the column's maximum that each started interval costs. */
  readonly percent: number;
  readonly interval: "day" | "hour";
  /** The penalty stops at this percentage. Default: 0. */
  readonly minimumPercent?: number;
}

export interface CourseState {
  readonly id: string;
  readonly label: string;
  readonly title: string;
  readonly enrollments: Map<string, Enrollment>;
  readonly links: Map<string, Link>;
  readonly columns: Map<string, Column>;
  latePolicy?: LatePolicy;
  isConcluded: boolean;
}

/** A grade as the teacher sees it. */
export interface Grade {
  /** Points out of the column's maximum, after any late penalty. Missing if the cell is empty. */
  readonly points?: number;
  readonly comment?: string;
  /** Canvas's "Excused", or Moodle's "Excluded". */
  readonly isExcused?: true;
  /** Set while the cell holds a person's grade, emptied grade, feedback or excuse. */
  readonly isByHand?: true;
  /** Moodle only. */
  readonly isOverridden?: boolean;
  /** Canvas only, like the following fields. */
  readonly attempts?: number;
  readonly submittedAt?: number;
  readonly secondsLate?: number;
  readonly pointsDeducted?: number;
}

export interface Tool {
  readonly url: string;
  readonly loginUrl: string;
  readonly redirectUris: readonly string[];
  readonly keysUrl: string;
  readonly name: string;
  readonly scopes: readonly string[];
}

export interface LaunchOptions {
  /** A teacher has chosen Moodle's "Switch role to Student". */
  readonly hasSwitchedRole?: boolean;
  /** Claims that replace the correct ones. An undefined value removes its claim. */
  readonly claims?: JWTPayload;
  /** Replaces the platform's signature. */
  readonly signedBy?: "another key" | "nobody";
}

export interface Launch extends LaunchOptions {
  readonly course: CourseState;
  readonly person: Person;
  /** Missing in deep linking. */
  readonly link?: Link;
}

export interface Privacy {
  readonly sharesNames: boolean;
  readonly sharesEmails: boolean;
}

export interface PlatformState {
  readonly kind: PlatformKind;
  readonly rules: Rules;
  readonly origin: string;
  readonly fetch: (request: Request) => Promise<Response>;
  readonly now: () => number;
  readonly keys?: CryptoKeyPair;
  readonly courses: Map<string, CourseState>;
  readonly launches: Launch[];
  readonly tokens: Map<string, { readonly scopes: readonly string[]; expiresAt: number }>;
  readonly usedAssertions: Set<string>;
  readonly lastIds: Record<"person" | "course" | "link" | "column", number>;
  readonly overwrites: Overwrite[];
  /** New IDs of merged users, by their old ones. */
  readonly mergedIds: Map<string, string>;
  omitsEmptyResults: boolean;
  privacy: Privacy;
  tool?: Tool;
  toolKeys?: readonly JWK[];
}

/** Everything in which Moodle and Canvas differ. */
export interface Rules {
  readonly clientId: string;
  readonly deploymentId: string;
  readonly paths: Readonly<Record<"configuration" | "authorization" | "token" | "keys", string>>;
  /** The prefix of all paths of the grade and membership services. */
  readonly servicesPath: string;
  readonly roles: readonly Role[];
  /** True if unenrolling a person deletes their grades. */
  readonly deletesGradesOnUnenrollment: boolean;
  /** Roles that can add links. */
  readonly editors: readonly Role[];
  readonly routes: readonly Route[];
  /** Fields of a login request besides the standard ones. */
  readonly loginFields: Readonly<Record<string, string>>;
  formatPersonId(number: string): string;
  formatContextId(course: CourseState): string;
  formatColumnUrl(state: PlatformState, course: CourseState, column: Column): string;
  makeClaims(state: PlatformState, launch: Launch): JWTPayload;
  /** Returns the link and column that the platform makes of a content item. */
  planLink(item: ContentItem): LinkPlan;
  /** Returns the link and column that "Duplicate" makes. */
  planDuplicate(original: LinkPlan): LinkPlan;
  /** Returns false for columns that only the tool can see. */
  isInGradebook(column: Column): boolean;
  readGrade(course: CourseState, column: Column, cell: Cell): Grade;
  gradeByHand(state: PlatformState, column: Column, cell: Cell, grade: Grade): void;
  excuse(state: PlatformState, column: Column, cell: Cell): void;
  editColumn(state: PlatformState, column: Column, settings: ColumnSettings): void;
  /** Returns undefined if the results service does not list the cell. */
  readResult(column: Column, cell: Cell): Result | undefined;
}

export interface LinkPlan {
  readonly link: Omit<Link, "id">;
  readonly column?: Omit<Column, "id" | "owner" | "link" | "cells">;
}

/** Returns the next ID of a kind, or the wanted one, after which the count continues. */
export function takeId(
  { lastIds }: PlatformState,
  kind: keyof PlatformState["lastIds"],
  wanted?: string,
): string {
  const id = wanted ?? String(lastIds[kind] + 1);
  lastIds[kind] = Math.max(lastIds[kind], Number(id) || 0);
  return id;
}

export function insertColumn(
  state: PlatformState,
  course: CourseState,
  fields: Omit<Column, "id" | "cells">,
  id?: string,
): Column {
  const column = { ...fields, id: takeId(state, "column", id), cells: new Map() };
  course.columns.set(column.id, column);
  return column;
}

export function insertLink(
  state: PlatformState,
  course: CourseState,
  plan: LinkPlan,
  ids: { readonly id?: string; readonly columnId?: string } = {},
): Link {
  const link = { ...plan.link, id: takeId(state, "link", ids.id) };
  course.links.set(link.id, link);
  if (plan.column) {
    insertColumn(state, course, { ...plan.column, owner: "link", link }, ids.columnId);
  }
  return link;
}

export function listColumnsOf(course: CourseState, link: Link | undefined): Column[] {
  return link ? [...course.columns.values()].filter((column) => column.link === link) : [];
}

/** Returns a person's cell, which is created if it is missing. */
export function openCell({ cells }: Column, personId: string): Cell {
  if (!cells.has(personId)) cells.set(personId, { attempts: 0 });
  return cells.get(personId)!;
}

/** Returns a person's role, unless the enrollment is missing or suspended. */
export function findActiveRole(course: CourseState, personId: string): Role | undefined {
  const enrollment = course.enrollments.get(personId);
  return enrollment?.isSuspended ? undefined : enrollment?.role;
}

export function requireKind(state: PlatformState, kind: PlatformKind, feature: string): void {
  if (state.kind !== kind) throw new Error(`Only ${kind} has ${feature}.`);
}
