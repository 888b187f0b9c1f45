/** A term in progress: the site, the people with their browsers, the model, and what has happened. */
import assert from "node:assert/strict";
import { agreeToLosses, fillForm } from "@/tests/support/fill_form.ts";
import {
  type Account,
  type Cohort,
  findPerson,
  type Identity,
  type Person,
  type Slug,
  type Submission,
} from "./model.ts";
import type { CellHistory } from "./cells.ts";
import type { Browser } from "@/tests/platform/create_browser.ts";
import type {
  Course,
  Outage,
  Person as PlatformUser,
  Platform,
} from "@/tests/platform/create_platform.ts";
import { readFormFields } from "@/tests/support/read_forms.ts";
import type { Clock } from "@/tests/support/stop_clock.ts";
import { toTimeFields } from "@/tests/support/to_time_fields.ts";
import { toFieldText } from "./calendar.ts";
import { SITE_URL, type TermSite } from "./term_site.ts";

/** A real person, who may have several accounts and roster entries. */
export interface Student extends Readonly<Identity> {
  readonly nickname: string;
  readonly browser: Browser;
  /** The account that the browser is signed in to. */
  account?: Account;
  platformAccount?: Account;
  passwordAccount?: Account;
  platformUser?: PlatformUser;
  /** End of the browser's session, if they are staff. */
  sessionEndMs?: number;
}

/** A course of the platform, and what the model knows about it. */
export interface LinkedCourse {
  readonly course: Course;
  readonly siteId: string;
  readonly cohort: Cohort;
  readonly roles: Map<Student, "student" | "assistant">;
  /** Assistants who have opened the site from the course. */
  readonly staff: Set<Student>;
  makesColumns: boolean;
  hadLink?: boolean;
  sendsZeros: boolean;
  readonly histories: Map<string, CellHistory>;
  /** Columns that got another maximum, a scale or a multiplicator. */
  readonly editedColumnIds: Set<string>;
  /** Time of the last comparison of its gradebook with the model. */
  comparedAtMs: number;
  /** True from a long pause until staff resume. */
  wasQuiet?: boolean;
  /** An exercise that has left the class during the current step. */
  droppedSlug?: Slug;
}

export interface Term {
  readonly site: TermSite;
  readonly clock: Clock;
  readonly instructor: Browser;
  readonly students: readonly Student[];
  readonly cohorts: Cohort[];
  readonly courses: LinkedCourse[];
  submissions: Submission[];
  readonly platform?: Platform;
  isPlatformDown: boolean;
  /** The fates of the sender's next requests with `path` in their URL. Undefined is a success. */
  failures?: { readonly path: string; readonly fates: (Outage | undefined)[] };
  /** True if the site has had no time to retry a failed request, or to notice a changed cell. */
  isBehind?: boolean;
  omitsEmptyResults?: boolean;
  mayRead: boolean;
  isSyncOnly: boolean;
  /** Counts an event, to show what a long run has covered. */
  count(event: string): void;
  /** Lets the site catch up with the platform in the middle of a step, and compares gradebooks. */
  settle(ms?: number): Promise<void>;
  /** The steps so far, as sentences. */
  readonly story: string[];
}

/** Picks one of the options. If there is none, the step is skipped. */
export type Choose = <Option>(options: readonly Option[]) => Option;

/** Things that a step may take from people, since the instructor asked for it or confirmed it. */
export interface Consent {
  readonly time?: boolean;
  readonly points?: boolean;
}

/** Does the same to the site and to the model. It makes all its choices before it acts. */
export type Step = (term: Term, choose: Choose) => Promise<Consent | void>;

export type Fields = Readonly<Record<string, string>>;

export interface Answer {
  readonly status: number;
  readonly location: string;
  readonly text: string;
}

/** Sends a GET, or a form if there are fields. */
export async function send(
  browser: Browser,
  path: string,
  fields?: Fields | FormData,
): Promise<Answer> {
  const url = SITE_URL + path;
  const body = fields instanceof FormData
    ? fields
    : fields && await fillForm(browser.fetch, url, fields);
  const response = await browser.fetch(url, body && { method: "POST", body });
  const { status, headers } = response;
  return { status, location: headers.get("location") ?? "", text: await response.text() };
}

/** Sends a form that the site must accept. Returns the path to which it leads. */
export async function post(
  browser: Browser,
  path: string,
  fields: Fields | FormData,
): Promise<string> {
  const { status, location, text } = await send(browser, path, fields);
  assert.equal(status, 303, `${path} answered ${status}: ${toText(text)}`);
  return location;
}

/**
 * Sends an instructor's form that may lower scores. If the site asks first, agrees or declines.
 *
 * @returns undefined if the instructor declined.
 */
export async function postAndDecide(
  { instructor, story }: Term,
  path: string,
  fields: Fields,
  agrees: boolean,
): Promise<Consent | undefined> {
  const { status, text } = await send(instructor, path, fields);
  if (status === 303) return { points: false };
  assert.match(text, /name="asked"/, `${path} answered ${status}: ${toText(text)}`);
  story.push(
    `  The site warns that scores fall. The instructor ${agrees ? "agrees" : "declines"}.`,
  );
  if (!agrees) return undefined;
  // A step may settle a claim with an entry that the page does not offer, and so cannot repeat.
  const claims = Object.entries(fields).filter(([name]) => name.startsWith("claim-"));
  await post(instructor, path, { ...agreeToLosses(text), ...Object.fromEntries(claims) });
  return { points: true };
}

export async function loadForm({ instructor }: Term, path: string, text: string): Promise<Fields> {
  return readFormFields((await send(instructor, path)).text, text);
}

/** Opens the page "Exercises", ticks an exercise, and enters its times. */
export async function fillTimesForm(
  term: Term,
  cohort: Cohort,
  slug: Slug,
  dueMs = cohort.times[slug].dueMs,
): Promise<{ path: string; fields: Fields }> {
  const path = `${pathOf(cohort)}/exercises`;
  const times = { opens: toFieldText(cohort.times[slug].opensMs), due: toFieldText(dueMs) };
  const fields = { ...await loadForm(term, path, "Save all"), ...toTimeFields(slug, times) };
  return { path, fields };
}

/** Ticks people on the list, presses an action's button, and returns the form that appears. */
export async function openAction(
  term: Term,
  cohort: Cohort,
  people: readonly Person[],
  action: string,
): Promise<{ path: string; fields: Fields }> {
  const path = `${pathOf(cohort)}/people/actions`;
  const { text } = await send(term.instructor, path, { ...tick(people), action });
  return { path, fields: { ...readFormFields(text, 'value="save"'), deed: "save" } };
}

export function tick(people: readonly Person[]): Fields {
  const ids = people.map(({ account, entry }) => (account ?? entry)!.siteId);
  return Object.fromEntries(ids.map((id) => [`learner-${id}`, "on"]));
}

/** Returns whether nothing keeps the site from being up to date with a course. */
export function isSending(term: Term, { cohort }: LinkedCourse): boolean {
  return !term.isPlatformDown && !term.isBehind && !cohort.isArchived;
}

export function pathOf({ siteId }: Cohort): string {
  return `/teach/cohorts/${siteId}`;
}

/** Names a row of the roster page, for the story. */
export function describePerson({ entry, account }: Person): string {
  const data = entry && [entry.name, entry.email, entry.number].filter(Boolean).join(" ");
  return `[${[data, account && `joined as ${account.name}`].filter(Boolean).join(", ")}]`;
}

export function listMembers(cohort: Cohort): Person[] {
  return [...cohort.members.keys()].map((account) => findPerson(cohort, account));
}

/** Returns the text of a page's main part. */
export function toText(html: string): string {
  const main = html.slice(html.indexOf("<main"), html.indexOf("</main>"));
  return (main || html).replace(/<script.*?<\/script>|<[^>]*>/gs, "");
}
