/** Filters and sorts a cohort's list of people. */
import {
  defaultSortOf,
  LAST_NAME_SORT,
  type MatrixFilter,
  PROGRESS,
  type Progress,
  SORTS,
} from "@/lib/matrix_view.ts";
import { sortByLastName } from "@/server/people/compare_names.ts";
import { SEARCH_LENGTH_MAX } from "@/server/people/search_text.ts";
import { readSchedule, type Schedule } from "../due_times/schedule.ts";
import { type CohortContext, listCohortExerciseEntries } from "../load_cohort.ts";
import { findHelpNeeds, type HelpNeeds } from "../needs_help/find_help_needs.ts";
import { filterPeople, listPeople, type Person } from "../roster/list_people.ts";
import { type MatrixScope, NO_SUMS, readSums } from "./matrix.ts";

export interface ListedPerson extends Person {
  /** Id of the member, or of the roster entry of somebody who has not joined. */
  readonly id: string;
}

/** Everything that a filter looks at, except the standings. */
export interface PeopleList extends MatrixScope {
  /** Sorted by name. */
  readonly everybody: readonly ListedPerson[];
  readonly schedule: Schedule;
  readonly helpNeeds: HelpNeeds;
}

/** Reads a filter from a URL or a form. Ignores unknown exercises, states and orders. */
export function readMatrixFilter(params: URLSearchParams, slugs: readonly string[]): MatrixFilter {
  const read = (name: string) => (params.get(name) ?? "").trim().slice(0, SEARCH_LENGTH_MAX);
  const readOneOf = <Text extends string>(name: string, texts: readonly Text[]) =>
    texts.find((text) => text === read(name)) ?? "";
  const exercise = readOneOf("exercise", slugs);
  const progress = readOneOf("progress", PROGRESS);
  return {
    sort: readOneOf("sort", [...SORTS, LAST_NAME_SORT, ...slugs]) || defaultSortOf({ progress }),
    order: readOneOf("order", ["asc", "desc"]) || "asc",
    q: read("q"),
    exercise,
    progress,
    section: read("section"),
    mistake: exercise && read("mistake"),
    stage: exercise && read("stage"),
  };
}

/** Lists the people on all pages of the list with these parameters, in its order. */
export async function listMatchingPeople(
  ctx: CohortContext,
  cohortId: string,
  params: URLSearchParams,
): Promise<ListedPerson[]> {
  const slugs = (await listCohortExerciseEntries(ctx, cohortId)).map(({ slug }) => slug);
  const list = await readPeopleList({ db: ctx.state.services.db, cohortId, slugs });
  return await applyFilter(list, readMatrixFilter(params, slugs));
}

export async function readPeopleList(scope: MatrixScope): Promise<PeopleList> {
  const { db, cohortId, slugs } = scope;
  const everybody = (await listPeople(db, cohortId))
    .map((person) => ({ id: person.member?.id ?? person.entryId!, ...person }));
  const schedule = await readSchedule(db, cohortId);
  return { ...scope, everybody, schedule, helpNeeds: await findHelpNeeds(db, cohortId, { slugs }) };
}

/** Returns the people who match a filter, in its order. */
export async function applyFilter(list: PeopleList, filter: MatrixFilter): Promise<ListedPerson[]> {
  const { q, section, exercise, progress } = filter;
  let people = filterPeople(list.everybody, q);
  if (section !== "") people = people.filter((person) => person.section === section);
  if (progress !== "") {
    const slugs = exercise === "" ? list.slugs : [exercise];
    people = await filterByProgress({ ...list, slugs }, people, progress);
  }
  return await sortPeople(list, people, filter);
}

/** Returns whether extensions give a person more time than their section has. */
export function hasOwnDueTime(schedule: Schedule, id: string, slug: string): boolean {
  return !schedule.isExcused(id, slug) &&
    schedule.dueTimeOf(id, slug) !== schedule.sectionDueTime(schedule.sectionOf(id), slug);
}

/** Returns the people who have some progress in any exercise of the list. */
async function filterByProgress(
  list: PeopleList,
  people: readonly ListedPerson[],
  progress: Progress,
): Promise<ListedPerson[]> {
  const { slugs, schedule, helpNeeds } = list;
  const countExcuses = (id: string) => slugs.filter((slug) => schedule.isExcused(id, slug)).length;
  const listReasons = (id: string) => slugs.flatMap((slug) => helpNeeds.get(id)?.get(slug) ?? []);
  switch (progress) {
    case "not joined":
      return people.filter(({ member }) => member === null);
    case "excused":
      return people.filter(({ id }) => countExcuses(id) > 0);
    case "extended":
      return people.filter(({ id }) => slugs.some((slug) => hasOwnDueTime(schedule, id, slug)));
    case "stuck":
    case "behind":
      return people.filter(({ id }) => listReasons(id).length > 0);
  }
  const sums = await readSums(list);
  return people.filter(({ id, member }) => {
    if (member === null) return false;
    const { begun, passed } = sums.get(id) ?? NO_SUMS;
    if (progress === "passed") return passed > 0;
    if (progress === "not passed") return begun > passed;
    if (progress === "not begun") return begun + countExcuses(id) < slugs.length;
    return begun - passed > listReasons(id).filter(({ kind }) => kind !== "not begun").length;
  });
}

const SUM_SORTS = ["points", "passed", "attempts", "activity"] as const;

/** Sorts people who are in the order of their names, which then breaks ties. */
async function sortPeople(
  list: PeopleList,
  people: ListedPerson[],
  { sort, order }: MatrixFilter,
): Promise<ListedPerson[]> {
  const isByExercise = list.slugs.includes(sort);
  const column = isByExercise ? "points" : SUM_SORTS.find((each) => each === sort);
  if (column === undefined) {
    const sorted = sort === LAST_NAME_SORT ? sortByLastName(people) : people;
    return order === "desc" ? sorted.toReversed() : sorted;
  }
  const sums = await readSums(isByExercise ? { ...list, slugs: [sort] } : list);
  // In an exercise's column, an empty cell is lower than 0 points.
  const lowest = column === "activity" ? "" : isByExercise ? -1 : 0;
  const valueOf = ({ id }: ListedPerson) => sums.get(id)?.[column] ?? lowest;
  return people.toSorted((one, other) => {
    const [first, second] = (order === "desc" ? [other, one] : [one, other]).map(valueOf);
    return first < second ? -1 : first > second ? 1 : 0;
  });
}
