/** Steps that could change a grade behind the instructor's back. */
import assert from "node:assert/strict";
import { mergeLearners } from "@/server/accounts/merge_learners.ts";
import { createBrowser } from "@/tests/platform/create_browser.ts";
import { agreeToLosses } from "@/tests/support/fill_form.ts";
import { readFormFields } from "@/tests/support/read_forms.ts";
import { toPageText } from "./calendar.ts";
import { gradeSubmissions } from "./grade_steps.ts";
import {
  type Cohort,
  countedSubmissionsOf,
  earnedStandingOf,
  type LanguageRule,
  listPeople,
  SLUGS,
  type Submission,
} from "./model.ts";
import { findAccount } from "./people_steps.ts";
import {
  describePerson,
  fillTimesForm,
  listMembers,
  loadForm,
  pathOf,
  post,
  postAndDecide,
  send,
  type Step,
} from "./term.ts";

function setLanguages(cohort: Cohort, rule: LanguageRule): void {
  if (rule === (cohort.onlyLanguage?.name ?? "all")) return;
  cohort.onlyLanguage = rule === "all" ? undefined : { name: rule, sinceMs: Date.now() };
}

/** Two instructors open the settings. One sets the languages, then the other saves the old page. */
const changeLanguages: Step = async (term, choose) => {
  const cohort = choose(term.cohorts);
  const shown = cohort.onlyLanguage?.name ?? "all";
  const rules = (["python", "all", "typescript"] as const).filter((each) => each !== shown);
  const first = choose(rules);
  const second = choose<LanguageRule>([shown, shown, ...rules]);
  const insists = choose([true, false]);
  term.story.push(`${cohort.name} accepts ${first}. An older page is saved with ${second}.`);
  const path = `${pathOf(cohort)}/settings`;
  const form = { ...await loadForm(term, path, "timeZone"), deed: "change" };
  await post(term.instructor, path, { ...form, languages: first });
  setLanguages(cohort, first);
  const edits = { languages: second, hiddenNames: "failed" };
  const { status, text } = await send(term.instructor, path, { ...form, ...edits });
  const clashes = second !== shown && second !== first;
  assert.equal(status, clashes ? 409 : 303, `The older page is answered with ${status}`);
  if (!clashes || !insists) return;
  term.story.push("  The instructor saves it anyway.");
  await post(term.instructor, path, readFormFields(text, "Save mine anyway"));
  setLanguages(cohort, second);
};

/** A grade is set while a colleague's page for the same learner is open. */
const gradeTwice: Step = async (term, choose) => {
  const cohort = choose(term.cohorts);
  const [person, slug] = [choose(listMembers(cohort)), choose(SLUGS)];
  const deed = choose(["set", "withdraw"]);
  term.story.push(
    `In ${cohort.name}, ${
      describePerson(person)
    } gets 65 in ${slug}. An older page tries to ${deed}.`,
  );
  const account = person.account!;
  const path = `${pathOf(cohort)}/learners/${account.siteId}?exercise=${slug}`;
  const reason = `Talk ${term.story.length}`;
  const form = { ...await loadForm(term, path, "Set grade"), state: "failed", reason };
  await post(term.instructor, path, { ...form, score: "65" });
  const { status } = await send(term.instructor, path, { ...form, deed, score: "5" });
  assert.equal(status, 409, `The older page is answered with ${status}`);
  cohort.grades = cohort.grades.filter((each) => each.account !== account || each.slug !== slug);
  cohort.grades.push({ account, slug, score: 65, atMs: Date.now() });
  return { points: true };
};

/** A member submits where they are signed out, so no class can refuse it, and then signs in. */
const submitSignedOut: Step = async (term, choose) => {
  const student = choose(
    term.students.filter(({ account }) => account?.kind === "code" || account?.kind === "platform"),
  );
  const [slug, result] = [choose(SLUGS), choose([100, 100, 60])];
  const language = choose(["typescript", "typescript", "python"] as const);
  term.story.push(
    `${student.nickname}, signed out, submits ${slug} in ${language} at ${
      toPageText(Date.now())
    }, ` +
      `for ${result}, and signs in.`,
  );
  const source = `// ${JSON.stringify([result, term.story.length])}`;
  const guest = { ...student, browser: createBrowser(term.site.handle), account: undefined };
  await post(guest.browser, "/api/submissions", { slug, source, language });
  const submission: Submission = { source, slug, language, atMs: Date.now(), result: "queued" };
  student.account!.submissions.push(submission);
  term.submissions.push(submission);
  await gradeSubmissions(term);
  // Every way of signing in ends with this merge, and most students here have no password.
  const { siteId } = await findAccount(term, guest);
  await mergeLearners(term.site.services.db, siteId, student.account!.siteId);
};

/** Unticks an exercise. If the instructor goes through with it, they tick it again. */
const dropExercise: Step = async (term, choose) => {
  const [cohort, slug, agrees] = [choose(term.cohorts), choose(SLUGS), choose([true, false])];
  term.story.push(`The instructor unticks ${slug} in ${cohort.name}, and thinks better of it.`);
  const path = `${pathOf(cohort)}/exercises`;
  const fields = { ...await loadForm(term, path, "Save all"), [`use-${slug}`]: "" };
  const count =
    listPeople(cohort).filter((person) =>
      countedSubmissionsOf(cohort, person, slug).length > 0 ||
      earnedStandingOf(cohort, person, slug).isByHand
    ).length;
  const { status, text } = await send(term.instructor, path, fields);
  assert.equal(status, count > 0 ? 200 : 303, `With ${count} grades, the site answers ${status}`);
  if (count > 0) {
    assert(text.includes(`: ${count} grade`), `The question does not count ${count} grades`);
    if (!agrees) return;
    await post(term.instructor, path, agreeToLosses(text));
  }
  const ticked = await fillTimesForm(term, cohort, slug);
  await postAndDecide(term, path, ticked.fields, true);
  const hadSectionTime = Object.values(cohort.times[slug].sections).some(Boolean);
  cohort.times[slug].sections = {};
  return { time: hadSectionTime, points: hadSectionTime };
};

export const RULE_STEPS = { changeLanguages, gradeTwice, submitSignedOut, dropExercise } as const;
