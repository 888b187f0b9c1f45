/** Filters and sorts a cohort's list of people. */
import {
  defaultSortOf,
  LAST_NAME_SORT,
  type MatrixFilter,
  PROGRESS,
  type Progress,
  SORTS,
  URGENCY_SORT,
} from "@/lib/matrix_view.ts";
import { formatCount } from "@/lib/format_count.ts";
import type { Database } from "@/server/db/schema.ts";
import { sortByLastName } from "@/server/people/compare_names.ts";
import { SEARCH_LENGTH_MAX } from "@/server/people/search_text.ts";
import { hasQuestions } from "../../exercises/program_question.ts";
import { needsCheckoff, readCheckoffStates } from "../checkoffs/checkoff_states.ts";
import { readSchedule, type Schedule } from "../due_times/schedule.ts";
import {
  type CohortContext,
  type CohortExerciseEntry,
  listCohortExerciseEntries,
} from "../load_cohort.ts";
import { listClassMistakes } from "../mistakes/class_mistakes.ts";
import { listClassStages } from "../mistakes/class_stages.ts";
import type { HelpGroup } from "../needs_help/help_rule.ts";
import { rankHelpNeeds } from "../needs_help/list_learners_needing_help.ts";
import { findHelpGroups, type HelpNeeds } from "../needs_help/find_help_needs.ts";
import { filterPeople, listPeople, type Person } from "../roster/list_people.ts";
import { type MatrixScope, readSums } from "./matrix.ts";
import { listEntryStandings } from "./standings.ts";
import { listUnsubmittedDrafts } from "./unsubmitted_drafts.ts";

export interface ListedPerson extends Person {
  /** Id of the member, or of the roster entry of somebody who has not joined. */
  readonly id: string;
  /** The exercise that gives the person their place in the order of urgency. */
  readonly urgentSlug?: string;
}

export interface ListedExercise extends Pick<CohortExerciseEntry, "slug" | "title"> {
  readonly unit?: string;
}

/** Everything that a filter looks at, except the members' standings. */
export interface PeopleList extends MatrixScope {
  /** The exercises that can have checkoffs. */
  readonly checkoffSlugs: readonly string[];
  /** Sorted by name. */
  readonly everybody: readonly ListedPerson[];
  readonly schedule: Schedule;
  readonly help: Readonly<Record<HelpGroup, HelpNeeds>>;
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
  const exercises = await listCohortExerciseEntries(ctx, cohortId);
  const list = await readPeopleList(ctx.state.services.db, cohortId, exercises);
  return await applyFilter(list, readMatrixFilter(params, list.slugs));
}

export async function listEverybody(db: Database, cohortId: string): Promise<ListedPerson[]> {
  return (await listPeople(db, cohortId)).map((person) => ({
    id: person.member?.id ?? person.entryId!,
    ...person,
  }));
}

export async function readPeopleList(
  db: Database,
  cohortId: string,
  exercises: readonly ListedExercise[],
): Promise<PeopleList> {
  const slugs = exercises.map(({ slug }) => slug);
  const checkoffSlugs = exercises.filter(({ unit = "" }) => hasQuestions({ unit })).map((
    { slug },
  ) => slug);
  const everybody = await listEverybody(db, cohortId);
  const schedule = await readSchedule(db, cohortId);
  const help = await findHelpGroups(db, cohortId, { slugs, schedule });
  const entryStandings = (await listEntryStandings(db, cohortId))
    .filter(({ learner_id, slug }) => !schedule.isExcused(learner_id, slug));
  return { db, cohortId, slugs, checkoffSlugs, everybody, schedule, help, entryStandings };
}

/** Returns the people who match a filter, in its order. */
export async function applyFilter(list: PeopleList, filter: MatrixFilter): Promise<ListedPerson[]> {
  const { q, section, exercise, progress } = filter;
  let people = filterPeople(list.everybody, q);
  if (section !== "") people = people.filter((person) => person.section === section);
  if (progress === "needs checkoff") people = await filterByCheckoff(list, people, exercise);
  else if (progress !== "") {
    const slugs = exercise === "" ? list.slugs : [exercise];
    people = await filterByProgress({ ...list, slugs }, people, progress);
  }
  for (const { ids } of await listProgramGroups(list.db, list.cohortId, filter)) {
    people = people.filter(({ id }) => ids.has(id));
  }
  if (filter.sort === URGENCY_SORT) return sortByUrgency(list, people, filter);
  return await sortPeople(list, people, filter);
}

/** The members with a filter's mistake, or at its stage. */
export interface ProgramGroup {
  readonly field: "mistake" | "stage";
  readonly label: string;
  readonly ids: ReadonlySet<string>;
}

export async function listProgramGroups(
  db: Database,
  cohortId: string,
  filter: MatrixFilter,
): Promise<ProgramGroup[]> {
  const { exercise: slug, mistake: key } = filter;
  const section = filter.section || undefined;
  const groups: ProgramGroup[] = [];
  if (key !== "") {
    const [row] = await listClassMistakes(db, cohortId, { slugs: [slug], key, section });
    const label = row
      ? `${formatCount(row.count, "program")} ${row.predicate}`
      : "No programs currently match this mistake";
    groups.push({ field: "mistake", label, ids: new Set(row?.learners.map(({ id }) => id)) });
  }
  if (filter.stage !== "") {
    const stages = await listClassStages(db, cohortId, { slug, section });
    const row = stages.find(({ stage }) => String(stage) === filter.stage);
    const label = row?.label ?? "No programs are currently at this stage";
    groups.push({ field: "stage", label, ids: new Set(row?.learnerIds) });
  }
  return groups;
}

/** Returns whether extensions give a person more time than their section has. */
export function hasOwnDueTime(schedule: Schedule, id: string, slug: string): boolean {
  return !schedule.isExcused(id, slug) &&
    schedule.dueTimeOf(id, slug) !== schedule.sectionDueTime(schedule.sectionOf(id), slug);
}

async function filterByCheckoff(
  { db, cohortId, schedule, checkoffSlugs }: PeopleList,
  people: readonly ListedPerson[],
  chosenSlug: string,
): Promise<ListedPerson[]> {
  const states = await readCheckoffStates(db, cohortId, {
    schedule,
    slug: chosenSlug || undefined,
  });
  return people.filter(({ id }) =>
    checkoffSlugs.some((slug) => needsCheckoff(states.get(slug)?.get(id)))
  );
}

/** Returns the people who have some progress in any exercise of the list. */
async function filterByProgress(
  list: PeopleList,
  people: readonly ListedPerson[],
  progress: Exclude<Progress, "needs checkoff">,
): Promise<ListedPerson[]> {
  const { slugs, schedule, help } = list;
  const countExcuses = (id: string) => slugs.filter((slug) => schedule.isExcused(id, slug)).length;
  const listReasons = (group: HelpGroup, id: string) =>
    slugs.flatMap((slug) => help[group].get(id)?.get(slug) ?? []);
  switch (progress) {
    case "not joined":
      return people.filter(({ member, accountDeletedAt }) => member === null && !accountDeletedAt);
    case "not on roster":
      return people.filter(({ entryId }) => entryId === null);
    case "no section":
      return people.filter(({ section }) => !section);
    case "excused":
      return people.filter(({ id }) => countExcuses(id) > 0);
    case "extended":
      return people.filter(({ id }) => slugs.some((slug) => hasOwnDueTime(schedule, id, slug)));
    case "stuck":
    case "behind":
      return people.filter(({ id }) => listReasons(progress, id).length > 0);
  }
  const drafts = progress === "only draft" || progress === "no draft"
    ? await listUnsubmittedDrafts(list.db, list.cohortId, list)
    : [];
  const draftsById = Map.groupBy(drafts, ({ learnerId }) => learnerId);
  const begunCounts = await readSums(list, "begun");
  const passedCounts = await readSums(list, "passed");
  return people.filter(({ id, member }) => {
    if (member === null && !begunCounts.has(id)) return false;
    const [begun, passed] = [begunCounts.get(id) ?? 0, passedCounts.get(id) ?? 0];
    if (progress === "passed") return passed > 0;
    if (progress === "not passed") return begun > passed;
    const unsubmittedCount = slugs.length - begun - countExcuses(id);
    if (progress === "not begun") return unsubmittedCount > 0;
    if (progress === "only draft") return draftsById.has(id);
    if (progress === "no draft") return unsubmittedCount > (draftsById.get(id)?.length ?? 0);
    const reasons = [...listReasons("stuck", id), ...listReasons("behind", id)];
    return begun - passed > reasons.filter(({ kind }) => kind !== "not begun").length;
  });
}

function sortByUrgency(
  { help }: PeopleList,
  people: readonly ListedPerson[],
  { progress, exercise }: MatrixFilter,
): ListedPerson[] {
  const peopleById = new Map(people.map((person) => [person.id, person]));
  const needs = new Map([...help[progress as HelpGroup]].filter(([id]) => peopleById.has(id)));
  if (exercise !== "") {
    for (const [id, reasons] of needs) needs.set(id, new Map([[exercise, reasons.get(exercise)!]]));
  }
  return rankHelpNeeds(needs, new Map(people.map(({ id, name }) => [id, name])))
    .map(({ id, slug }) => ({ ...peopleById.get(id)!, urgentSlug: slug }));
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
  const sums = await readSums(isByExercise ? { ...list, slugs: [sort] } : list, column);
  // In an exercise's column, an empty cell is lower than 0 points.
  const valueOf = ({ id }: ListedPerson) => sums.get(id) ?? (isByExercise ? -1 : 0);
  const sign = order === "desc" ? -1 : 1;
  return people.toSorted((one, other) => sign * (valueOf(one) - valueOf(other)));
}
