/** A step that saves a draft, and checks of what staff and the student then see. */
import assert from "node:assert/strict";
import type { MatrixView } from "@/lib/matrix_view.ts";
import { toPageText } from "./calendar.ts";
import {
  type Account,
  activeCohortsOf,
  type Cohort,
  countedSubmissionsOf,
  findPerson,
  hasOpenedSolution,
  maySubmit,
  type Slug,
  SLUGS,
  standingOf,
} from "./model.ts";
import type { Step, Term } from "./term.ts";
import { SITE_URL } from "./term_site.ts";

export const keepDraft: Step = async (term, choose) => {
  const student = choose(term.students.filter(({ account }) => account !== undefined));
  const [slug, language] = [choose(SLUGS), choose(["typescript", "python"])];
  term.story.push(`${student.nickname} changes a draft of ${slug} in ${language}.`);
  const response = await student.browser.fetch(`${SITE_URL}/api/exercises/${slug}/draft`, {
    method: "PUT",
    headers: { "Content-Type": "application/json" },
    body: JSON.stringify({ source: `// ${term.story.length}`, language }),
  });
  assert.equal(response.status, 200, await response.text());
  student.account!.drafts.push({ slug, atMs: Date.now() });
};

/** Checks who is shown as working, and the time shown. A merge may keep either account's draft. */
export function compareDrafts(term: Term, cohort: Cohort, { rows }: MatrixView): void {
  for (const account of cohort.members.keys()) {
    const row = rows.find(({ id }) => id === account.siteId);
    for (const slug of row === undefined ? [] : SLUGS) {
      const { isExcused, isByHand } = standingOf(cohort, findPerson(cohort, account), slug);
      const hasResult = isExcused || isByHand ||
        countedSubmissionsOf(cohort, { account }, slug).length;
      const times = account.drafts.filter((each) => !hasResult && each.slug === slug)
        .map(({ atMs }) => atMs);
      // An archived class hides the draft of a language that was begun later.
      const possible = (account.wasRematched || cohort.isArchived ? times : times.slice(-1))
        .map((atMs): string | undefined => toPageText(atMs).replace(/ \d{4}/, ""));
      const isHidden = (atMs: number) => atMs > (cohort.archivedAtMs ?? Infinity);
      if (times.every(isHidden)) possible.length = 0;
      if (times.every(isHidden) || account.wasRematched && times.some(isHidden)) {
        possible.push(undefined);
      }
      const shown = row!.draftTexts[slug];
      assert(possible.includes(shown), `${row!.name}'s ${slug} is ${shown}, not in [${possible}]`);
      if (shown !== undefined) term.count("a member is working");
    }
  }
}

/** Checks that an exercise's page reminds the student to submit when it should, and only then. */
export function compareReminder(term: Term, account: Account, slug: Slug, text: string): void {
  const isOwn = (each: { slug: Slug }) => each.slug === slug;
  const hasKeptPass = (cohort: Cohort) =>
    !standingOf(cohort, { account }, slug).isByHand &&
    countedSubmissionsOf(cohort, { account }, slug).some(({ result }) => result === 100);
  const isExpected = account.drafts.some(isOwn) && !account.submissions.some(isOwn) &&
    activeCohortsOf(term.cohorts, account).some((cohort) =>
      maySubmit([cohort], account, slug) && !hasOpenedSolution(cohort, account, slug) &&
      !standingOf(cohort, findPerson(cohort, account), slug).isExcused && !hasKeptPass(cohort)
    );
  assert.equal(text.includes("Not submitted yet."), isExpected, `${account.name}'s reminder`);
  if (isExpected) term.count("a member is reminded");
}
