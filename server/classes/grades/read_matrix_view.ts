import type { MatrixCell, MatrixExercise, MatrixRow, MatrixView } from "@/lib/matrix_view.ts";
import type { Database } from "@/server/db/schema.ts";
import { createPersonMatcher } from "@/server/people/search_text.ts";
import {
  type CheckoffStates,
  needsCheckoff,
  readCheckoffStates,
} from "../checkoffs/checkoff_states.ts";
import { MARK_LABELS } from "../checkoffs/checkoffs.ts";
import { isLate } from "../due_times/due_time.ts";
import { describeHelpReason, type HelpGroup } from "../needs_help/help_rule.ts";
import { personKey } from "../roster/list_people.ts";
import { compareSections } from "../sections/sections.ts";
import {
  applyFilter,
  hasOwnDueTime,
  type ListedExercise,
  type ListedPerson,
  type PeopleList,
  readMatrixFilter,
  readPeopleList,
} from "./matching_people.ts";
import { countStandings, readCohortRevision, readStandings } from "./matrix.ts";
import type { Standing } from "./standings.ts";
import { listUnsubmittedDrafts } from "./unsubmitted_drafts.ts";
import { roundScore } from "./round_score.ts";

const PAGE_SIZE = 50;

export interface MatrixQuery {
  readonly exercises: readonly ListedExercise[];
  /** The filter, and `page` or the key of the person who was just `saved`. */
  readonly params: URLSearchParams;
}

/** Loads one page of a cohort's matrix: people, with their results in each exercise. */
export async function readMatrixView(
  db: Database,
  cohortId: string,
  { exercises, params }: MatrixQuery,
): Promise<MatrixView> {
  // Read the revision before the rows. If a result changes in between, the page then loads it once
  // more instead of missing it.
  const revision = await readCohortRevision(db, cohortId);
  const list = await readPeopleList(db, cohortId, exercises);
  const asked = readMatrixFilter(params, list.slugs);
  const people = await applyFilter(list, asked);
  const pages = Math.max(1, Math.ceil(people.length / PAGE_SIZE));
  const page = Math.min(readPageNumber(params, people), pages);
  const shown = people.slice((page - 1) * PAGE_SIZE, page * PAGE_SIZE);
  const sections = new Set(list.everybody.flatMap(({ section }) => section ?? []));
  const members = list.everybody.filter(({ member }) => member !== null).length;
  return {
    cohortId,
    revision,
    exercises: await readColumns(list, exercises, asked.section || undefined),
    sections: [...sections].toSorted(compareSections),
    rows: await readRows(list, shown, asked.exercise),
    total: people.length,
    members,
    notJoined: list.everybody.length - members,
    page,
    pages,
    asked,
  };
}

function readPageNumber(params: URLSearchParams, people: readonly ListedPerson[]): number {
  const savedIndex = people.map(personKey).indexOf(params.get("saved") ?? "");
  if (savedIndex >= 0) return Math.floor(savedIndex / PAGE_SIZE) + 1;
  return Math.max(1, Math.floor(Number(params.get("page"))) || 1);
}

async function readColumns(
  { db, cohortId, schedule, help, entryStandings }: PeopleList,
  exercises: MatrixQuery["exercises"],
  section: string | undefined,
): Promise<MatrixExercise[]> {
  const counts = await countStandings(db, cohortId, section);
  const needs = [...help.stuck].filter(([id]) => !section || schedule.sectionOf(id) === section);
  const keptPasses = entryStandings.filter(({ learner_id, state }) =>
    state === "passed" && (!section || schedule.sectionOf(learner_id) === section)
  );
  return exercises.map(({ slug, title }) => ({
    slug,
    title,
    passed: (counts.find((each) => each.slug === slug)?.passed ?? 0) +
      keptPasses.filter((each) => each.slug === slug).length,
    stuck: needs.filter(([, reasons]) => reasons.has(slug)).length,
  }));
}

async function readRows(
  list: PeopleList,
  people: readonly ListedPerson[],
  chosenSlug: string,
): Promise<MatrixRow[]> {
  const { db, cohortId, slugs, schedule, help } = list;
  const learnerIds = people.map(({ id }) => id);
  const standingsById = await readStandings(list, learnerIds);
  const checkoffs = await readCheckoffStates(db, cohortId, { schedule, learnerIds });
  const drafts = await listUnsubmittedDrafts(db, cohortId, { schedule, slugs, learnerIds });
  const timeFormat = createTimeFormat(schedule.timeZone);
  const formatTime = (time: string | null) => time ? timeFormat.format(new Date(time)) : "";
  return people.map((person) => {
    const { id, entryId, name, section = null } = person;
    const standings = standingsById.get(id) ?? [];
    const draftTexts = Object.fromEntries(
      drafts.filter(({ learnerId }) => learnerId === id)
        .map(({ slug, changedAt }) => [slug, formatTime(changedAt)]),
    );
    const describeReasons = (group: HelpGroup, draftSlugs: readonly string[] = []) =>
      Object.fromEntries(
        [...help[group].get(id) ?? []]
          .map(([slug, reason]) => [slug, describeHelpReason(reason, draftSlugs.includes(slug))]),
      );
    const needsHelp = describeReasons("stuck");
    const cells = standings.map((each) => toCell(each, each.slug in needsHelp));
    const formatDueTime = (slug: string) => formatTime(schedule.dueTimeOf(id, slug));
    const extendedSlugs = slugs.filter((slug) => hasOwnDueTime(schedule, id, slug));
    return {
      id,
      entryId,
      hasJoined: person.member !== null,
      name,
      details: listDetails(person, formatTime),
      section,
      totalScore: roundScore(cells.reduce((sum, { score }) => sum + score, 0), 2),
      passed: cells.filter(({ state }) => state === "passed").length,
      attempts: cells.reduce((sum, { attempts }) => sum + attempts, 0),
      lastText: formatTime(standings.flatMap(({ last_at }) => last_at ?? []).sort().at(-1) ?? null),
      needsHelp,
      overdue: describeReasons("behind", Object.keys(draftTexts)),
      draftTexts,
      urgentSlug: person.urgentSlug,
      excused: slugs.filter((slug) => schedule.isExcused(id, slug)),
      missed: person.member === null ? [] : listMissed(list, id, cells),
      ownDueTexts: Object.fromEntries(extendedSlugs.map((slug) => [slug, formatDueTime(slug)])),
      dueText: schedule.isExcused(id, chosenSlug) ? "" : formatDueTime(chosenSlug),
      checkoffs: describeCheckoffs(checkoffs, id),
      cells,
    };
  });
}

function describeCheckoffs(checkoffs: CheckoffStates, id: string): MatrixRow["checkoffs"] {
  return Object.fromEntries([...checkoffs].flatMap(([slug, states]) => {
    const state = states.get(id);
    if (state === undefined) return [];
    const mark = state === "gone" ? "come back" : state;
    const text = mark === "unmarked" ? "needs a checkoff" : `checkoff: ${MARK_LABELS[mark]}`;
    return [[slug, { text, isNeeded: needsCheckoff(state) }]];
  }));
}

/** A member who can still earn points for overdue work is behind instead. */
function listMissed(
  { slugs, schedule, help }: PeopleList,
  id: string,
  cells: readonly MatrixCell[],
): string[] {
  return slugs.filter((slug) => {
    if (cells.some((cell) => cell.slug === slug) || schedule.isExcused(id, slug)) return false;
    const dueAt = schedule.dueTimeOf(id, slug);
    return dueAt !== null && isLate(Date.now(), dueAt) && !help.behind.get(id)?.has(slug);
  });
}

function createTimeFormat(timeZone: string): Intl.DateTimeFormat {
  return new Intl.DateTimeFormat("en-GB", {
    day: "numeric",
    month: "short",
    hour: "2-digit",
    minute: "2-digit",
    timeZone,
  });
}

function listDetails(
  { name, email, studentNumber, member, accountDeletedAt }: ListedPerson,
  formatTime: (time: string) => string,
): string[] {
  const identifier = email ?? studentNumber ??
    (member?.email && `${member.email} (typed when joining)`);
  const details = identifier ? [identifier] : [];
  if (member === null) {
    details.push(
      accountDeletedAt ? `deleted their data ${formatTime(accountDeletedAt)}` : "not joined",
    );
  } else if (!createPersonMatcher(member.name)([name])) details.push(`shown as ${member.name}`);
  return details;
}

function toCell(standing: Standing, needsHelp: boolean): MatrixCell {
  const { slug, state, score, attempts, is_late, override_id, failing_check } = standing;
  return {
    slug,
    state,
    score,
    attempts,
    isLate: is_late === 1,
    isByHand: override_id !== null,
    ...needsHelp && failing_check !== null && { stuckAt: failing_check },
  };
}
