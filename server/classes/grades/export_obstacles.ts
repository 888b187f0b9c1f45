/** The reasons why an export would not be final. "Grades" shows them, and downloads wait. */
import { HttpError } from "fresh";
import { formatCount } from "@/lib/format_count.ts";
import type { Database } from "@/server/db/schema.ts";
import { abridgeNames } from "@/server/people/abridge_names.ts";
import { listUnconfirmedEntries } from "../roster/leave_record.ts";
import { findDoubles, type Person } from "../roster/list_people.ts";
import { nameKey } from "../roster/match_people.ts";
import { describeWaiting, listOpenClaims } from "../roster/open_claims.ts";
import { listPendingWork, type PendingWork } from "./pending_work.ts";

/** The part of a cohort that an export covers. */
export interface ExportedWork {
  readonly cohort: { readonly id: string };
  readonly people: readonly Person[];
  readonly exercises: readonly { readonly slug: string; readonly title: string }[];
}

export interface ExportObstacle {
  readonly kind: PendingWork["kind"] | "open claims" | "doubles" | "namesakes";
  /** Says what is not final, with a count, and what to do about it. */
  readonly text: string;
  /** The page on which staff can remove the obstacle, if they have to act. */
  readonly link?: { readonly text: string; readonly href: string };
}

/** Lists every reason why an export has to wait. */
export async function listExportObstacles(
  db: Database,
  exported: ExportedWork,
): Promise<ExportObstacle[]> {
  return [
    ...await listClaimObstacles(db, exported.cohort.id),
    ...await listGradingObstacles(db, exported),
  ];
}

/** An open claim holds back every file with people in it, since it may concern any section. */
export async function listClaimObstacles(
  db: Database,
  cohortId: string,
): Promise<ExportObstacle[]> {
  const { length } = await listOpenClaims(db, cohortId);
  if (length === 0) return await listUnconfirmedObstacles(db, cohortId);
  return [{
    kind: "open claims",
    text: `${describeWaiting(length)}, so their scores are not on the roster yet.`,
    link: { text: "Confirm students", href: `/teach/cohorts/${cohortId}/people/claims` },
  }];
}

/**
 * Lists the reasons why a gradebook could give one row's scores to another person. Namesakes matter
 * only to Canvas.
 *
 * @param people of the whole cohort, since the files of all sections go into one gradebook.
 */
export function listIdentityObstacles(
  cohortId: string,
  people: readonly Person[],
): ExportObstacle[] {
  const link = { text: "People", href: `/teach/cohorts/${cohortId}/people` };
  const listNames = (some: readonly Person[]) => abridgeNames(some.map(({ name }) => name));
  const obstacles: ExportObstacle[] = [];
  const doubles = findDoubles(people);
  if (doubles.length > 0) {
    const text = `An address or student number is listed twice (${listNames(doubles)}), and a ` +
      'gradebook would keep only one of the rows. Choose "Edit" on "People", and merge or correct them.';
    obstacles.push({ kind: "doubles", text, link });
  }
  const namesakes = [...Map.groupBy(people, ({ name }) => nameKey(name)).values()]
    .filter((group) => group.length > 1).flat()
    .filter(({ email, studentNumber }) => !email && !studentNumber);
  if (namesakes.length > 0) {
    const text =
      `Canvas could mistake ${listNames(namesakes)} for a namesake in this class. Choose ` +
      '"Edit" on "People", and add an address or a student number, or merge or remove the row.';
    obstacles.push({ kind: "namesakes", text, link });
  }
  return obstacles;
}

/**
 * Refuses a download that would not be final.
 *
 * @throws HttpError 409 with the obstacles, if there are any.
 */
export function refuseExport(obstacles: readonly ExportObstacle[]): void {
  if (obstacles.length === 0) return;
  const reasons = obstacles.map(({ text }) => text).join(" ");
  throw new HttpError(409, `There is no file yet. ${reasons}`);
}

/** Deleting an account settles no claim: the person's real entry would be exported without scores. */
async function listUnconfirmedObstacles(db: Database, cohortId: string): Promise<ExportObstacle[]> {
  const names = await listUnconfirmedEntries(db, cohortId);
  if (names.length === 0) return [];
  return [{
    kind: "open claims",
    text: `The account of ${abridgeNames(names)} was deleted before you confirmed it. Choose ` +
      '"Edit" on "People", and merge the row with the right one. If there is none, save it as it is.',
    link: { text: "People", href: `/teach/cohorts/${cohortId}/people` },
  }];
}

async function listGradingObstacles(
  db: Database,
  { cohort, people, exercises }: ExportedWork,
): Promise<ExportObstacle[]> {
  const names = new Map(people.flatMap(({ member, name }) => member ? [[member.id, name]] : []));
  const titles = new Map(exercises.map(({ slug, title }) => [slug, title]));
  const pending = await listPendingWork(db, { cohortId: cohort.id, learnerIds: [...names.keys()] });
  const exportedWork = pending.filter(({ slug }) => titles.has(slug));
  return [...Map.groupBy(exportedWork, ({ kind }) => kind)].map(([kind, work]) => {
    const count = formatCount(work.length, "submission");
    const where = abridgeNames([...new Set(work.map(({ slug }) => titles.get(slug)!))]);
    if (kind !== "grader error") {
      const state = kind === "queued" ? "still being graded" : "being regraded";
      const verb = work.length === 1 ? "is" : "are";
      return { kind, text: `${count} ${verb} ${state} (${where}). Try again in a moment.` };
    }
    const authors = abridgeNames([...new Set(work.map(({ learnerId }) => names.get(learnerId)!))]);
    return {
      kind,
      text: `The grader had an error with ${count} by ${authors} (${where}). ` +
        "Run a regrade, or set a manual grade.",
      link: { text: "Regrade", href: `/teach/regrade?cohort=${cohort.id}` },
    };
  });
}
