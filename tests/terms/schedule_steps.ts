/** Steps with sections, excuses, last days and solutions. */
import assert from "node:assert/strict";
import { timeOn, toFieldText } from "./calendar.ts";
import { STEP_MS, submitAs } from "./grade_steps.ts";
import {
  addExtension,
  changeSections,
  type Cohort,
  dueTimeOf,
  excusesOf,
  hasDoubles,
  listCohortsAtStake,
  listPeople,
  maySeeSolution,
  type Person,
  sectionOf,
  SECTIONS,
  type Slug,
  SLUGS,
} from "./model.ts";
import { pageOf } from "./people_steps.ts";
import {
  describePerson,
  loadForm,
  openAction,
  pathOf,
  post,
  postAndDecide,
  send,
  type Step,
  type Term,
} from "./term.ts";

/** Uses the list of people, or the person's own page. */
const moveToSection: Step = async (term, choose) => {
  const cohort = choose(term.cohorts);
  const person = choose(listPeople(cohort));
  const section = choose([...SECTIONS, ...SECTIONS, ""]);
  const agrees = choose([true, true, false]);
  // The page of a person who is listed twice saves nothing before a merge.
  const usesList = choose([true, !person.entry || hasDoubles(cohort)]);
  term.story.push(`In ${cohort.name}, ${describePerson(person)} moves to "${section}".`);
  const ownPath = pageOf(cohort, person);
  const { path, fields } = usesList
    ? await openAction(term, cohort, [person], "section")
    : { path: ownPath, fields: await loadForm(term, ownPath, 'name="section"') };
  const edited = {
    ...fields,
    ...usesList ? { "new-section": section } : { action: "change", section },
  };
  const consent = await postAndDecide(term, path, edited, agrees);
  if (consent === undefined) return;
  setSection(cohort, [person], section);
  if (!usesList && person.entry) person.entry.isUnconfirmed = false;
  return consent;
};

function setSection(cohort: Cohort, people: readonly Person[], section: string): void {
  changeSections(cohort, () => {
    for (const { entry, account } of people) {
      (entry ?? cohort.members.get(account!)!).section = section || undefined;
    }
    return listPeople(cohort);
  });
}

/** A whole section gets a new name. That changes no due time, so the site asks nothing. */
const renameSection: Step = async (term, choose) => {
  const cohort = choose(term.cohorts);
  const sections = Map.groupBy(listPeople(cohort), (each) => sectionOf(cohort, each));
  const [section, people] = choose([...sections].filter(([name]) => name !== ""));
  const name = `Group ${term.story.length}`;
  term.story.push(`In ${cohort.name}, ${section} is now called ${name}.`);
  const listTimes = () => SLUGS.map((slug) => people.map((each) => dueTimeOf(cohort, each, slug)));
  const times = listTimes();
  const { path, fields } = await openAction(term, cohort, people, "section");
  await post(term.instructor, path, { ...fields, "new-section": name });
  setSection(cohort, people, name);
  assert.deepEqual(listTimes(), times);
};

const moveSectionTime: Step = async (term, choose) => {
  const cohort = choose(term.cohorts);
  const slug = choose(SLUGS.filter((each) => cohort.times[each].dueMs !== null));
  const [section, agrees] = [choose(SECTIONS), choose([true, true, false])];
  const dueMs = choose([timeOn(0, "08:45"), timeOn(1, "10:00"), timeOn(6), null]);
  const due = toFieldText(dueMs);
  term.story.push(`In ${section} of ${cohort.name}, ${slug} is due ${due || "with the class"}.`);
  const path = `${pathOf(cohort)}/exercises`;
  const form = await loadForm(term, path, "Save all");
  const name = Object.keys(form).find((each) => form[each] === section);
  // The page may leave out an empty section.
  if (name === undefined) return;
  const consent = await postAndDecide(term, path, { ...form, [`${name}-${slug}`]: due }, agrees);
  if (consent === undefined) return;
  cohort.times[slug].sections[section] = dueMs;
  return { ...consent, time: true };
};

const excuse: Step = async (term, choose) => {
  const cohort = choose(term.cohorts);
  const person = choose(listPeople(cohort));
  await giveExcuse(term, cohort, choose([[person], [person], listPeople(cohort)]), choose(SLUGS));
};

export async function giveExcuse(term: Term, cohort: Cohort, people: Person[], slug: Slug) {
  const excuse = { slug, excusedAtMs: Date.now(), reason: `Reason ${term.story.length}!` };
  const names = people.map(describePerson).join(" ");
  term.story.push(`In ${cohort.name}, ${names} are excused from ${slug}: ${excuse.reason}`);
  const { path, fields } = await openAction(term, cohort, people, "excuse");
  await post(term.instructor, path, { ...fields, [`excuse-${slug}`]: "on", reason: excuse.reason });
  addExtension(cohort, people.filter((each) => excusesOf(cohort, each, slug).length === 0), excuse);
}

const changeLastDay: Step = async (term, choose) => {
  const cohort = choose(term.cohorts);
  const days = choose([1, 2, undefined].filter((each) => each !== cohort.lastDay?.days));
  const agrees = choose([true, true, false]);
  term.story.push(`${cohort.name} accepts late work for ${days ?? "any number of"} days.`);
  const path = `${pathOf(cohort)}/settings`;
  const edits = { deed: "change", confirmed: "refuse", lateDaysMax: String(days ?? "") };
  const form = await loadForm(term, path, "timeZone");
  const consent = await postAndDecide(term, path, { ...form, ...edits }, agrees);
  if (consent === undefined) return;
  const sinceMs = cohort.lastDay?.sinceMs ?? Date.now();
  cohort.lastDay = days === undefined ? undefined : { days, sinceMs };
  return consent;
};

/** A member who has not passed asks for the solution, and then submits. */
const openSolution: Step = async (term, choose) => {
  const { cohorts } = term;
  const { student, slug } = choose(
    term.students.flatMap((student) => SLUGS.map((slug) => ({ student, slug })))
      .filter(({ student, slug }) => listCohortsAtStake(cohorts, student.account, slug).length > 0)
      .filter(({ student, slug }) => maySeeSolution(cohorts, student.account!, slug)),
  );
  const [account, agrees] = [student.account!, choose([true, true, true, false])];
  term.story.push(`${student.nickname} asks for the solution of ${slug}.`);
  const path = `/exercises/${slug}/solution`;
  const { text } = await send(student.browser, path);
  assert(text.includes("Open the solution?"), "The site does not warn");
  term.story.push(`  The site warns. They ${agrees ? "go on" : "turn back"}.`);
  if (agrees) {
    await post(student.browser, path, {});
    account.openings.push({ slug, atMs: Date.now() });
  }
  term.clock.nowMs += STEP_MS;
  await submitAs(term, choose, student, slug);
};

export const SCHEDULE_STEPS = {
  moveToSection,
  renameSection,
  moveSectionTime,
  excuse,
  changeLastDay,
  openSolution,
} as const;
