/** Steps that change what is due when, and which score counts. */
import assert from "node:assert/strict";
import { listExtensions } from "@/server/classes/due_times/learner_due_time.ts";
import { REGRADE_QUEUE, SUBMISSION_QUEUE } from "@/server/submissions/queue/queues.ts";
import { applyNextVerdicts } from "@/server/submissions/regrades/regrade.ts";
import { hasApprovedRegrade } from "@/server/submissions/regrades/regrade_queue.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { addDays, HOUR_MS, MINUTE_MS, timeOn, toFieldText, toPageText } from "./calendar.ts";
import {
  addExtension,
  closingTimeOf,
  type Cohort,
  dueTimeOf,
  excusesOf,
  type Extension,
  extensionsOf,
  listPeople,
  type ManualGrade,
  maySubmit,
  mayUse,
  type Person,
  type Result,
  type Slug,
  SLUGS,
  type Submission,
} from "./model.ts";
import { listCountedWork } from "./model_record.ts";
import { findAccount } from "./people_steps.ts";
import {
  type Choose,
  type Consent,
  describePerson,
  fillTimesForm,
  listMembers,
  loadForm,
  openAction,
  pathOf,
  post,
  postAndDecide,
  send,
  type Step,
  type Student,
  type Term,
} from "./term.ts";
import { gradeQueue } from "./term_site.ts";

const submit: Step = async (term, choose) => {
  const members = term.students.filter(({ account }) => account !== undefined);
  const student = choose([...members, ...members, ...members, choose(term.students)]);
  await submitAs(term, choose, student, choose([SLUGS[0], ...SLUGS]));
};

export async function submitAs(term: Term, choose: Choose, student: Student, slug: Slug) {
  const result = choose([80, 100, 40, 0, "our fault"] as const);
  const isGradedLater = choose([false, false, false, true]);
  const language = choose(["typescript", "python"] as const);
  term.story.push(
    `${student.nickname} submits ${slug} in ${language} at ${
      toPageText(Date.now())
    }, for ${result}` +
      (isGradedLater ? ". It waits in the queue." : "."),
  );
  const source = `// ${JSON.stringify([result, term.story.length])}`;
  const { status, location } = await send(student.browser, "/api/submissions", {
    slug,
    source,
    language,
  });
  const isAccepted = maySubmit(term.cohorts, student.account, slug) &&
    mayUse(term.cohorts, student.account, language);
  const expected = isAccepted ? 303 : 403;
  assert.equal(status, expected, `The site answers ${status}, and the model ${expected}`);
  if (status !== 303) return;
  student.account = await findAccount(term, student);
  const submission: Submission = { source, slug, language, atMs: Date.now(), result: "queued" };
  student.account.submissions.push(submission);
  term.submissions.push(submission);
  assert.match(location, /^\/submissions\//);
  if (!isGradedLater) await gradeSubmissions(term);
}

export async function gradeSubmissions(term: Term): Promise<void> {
  await gradeQueue(term.site, SUBMISSION_QUEUE, (source) => {
    const [result] = JSON.parse(source.slice("// ".length));
    return findSubmission(term, source).result = result;
  });
}

function findSubmission({ submissions }: Term, source: string): Submission {
  return submissions.find((each) => each.source === source)!;
}

/** Waits until just before or after somebody's due or closing time, or for a day. */
const wait: Step = async (term, choose) => {
  const dueTimes = term.cohorts.flatMap((cohort) =>
    [{}, ...listPeople(cohort)].flatMap((person) =>
      SLUGS.flatMap((slug) =>
        [dueTimeOf, closingTimeOf].map((timeOf) => timeOf(cohort, person, slug) ?? 0)
      )
    )
  );
  const next = Math.min(...dueTimes.filter((dueMs) => dueMs > Date.now()));
  const tomorrow = addDays(Date.now(), 1);
  const times = [next + MINUTE_MS, next + MINUTE_MS - 2 * STEP_MS, next + 26 * HOUR_MS, tomorrow];
  term.clock.nowMs = choose(next === Infinity ? [tomorrow] : times);
  term.story.push(`It is ${toPageText(Date.now())}.`);
  await gradeSubmissions(term);
};

/** Time that passes between two steps. */
export const STEP_MS = 5_000;

const extend: Step = async (term, choose) => {
  const cohort = choose(term.cohorts);
  const people = choose([[choose(listPeople(cohort))], listPeople(cohort)]);
  const amount = choose<Omit<Extension, "reason">>([
    { slug: null, days: 1 },
    { slug: null, days: 7 },
    { slug: SLUGS[0], days: 2 },
    { slug: null, percent: 50 },
    { slug: SLUGS[0], dueMs: timeOn(5, "18:00") },
    { slug: SLUGS[0], dueMs: timeOn(2, "18:00") },
  ]);
  const extension = { ...amount, reason: `Reason ${term.story.length}!` };
  term.story.push(
    `In ${cohort.name}, ${people.map(describePerson).join(" ")} get ${JSON.stringify(extension)}.`,
  );
  const { path, fields } = await openAction(term, cohort, people, "extend");
  await post(term.instructor, path, {
    ...fields,
    slug: extension.slug ?? "",
    days: String(extension.days ?? ""),
    percent: String(extension.percent ?? ""),
    due: toFieldText(extension.dueMs ?? null),
    reason: extension.reason,
  });
  addExtension(cohort, people, extension);
};

const removeExtension: Step = async (term, choose) => {
  const cohort = choose(term.cohorts);
  // The step finds an extension by its reason.
  const listKnown = (person: Person) =>
    extensionsOf(cohort, person).filter(({ reason }) => !cohort.erasedReasons?.includes(reason));
  const person = choose(listPeople(cohort).filter((each) => listKnown(each).length > 0));
  const extension = choose(listKnown(person));
  return await takeExtension(term, { cohort, person, extension }, choose([true, false]));
};

export async function takeExtension(
  term: Term,
  { cohort, person, extension }: { cohort: Cohort; person: Person; extension: Extension },
  agrees: boolean,
): Promise<Consent | undefined> {
  term.story.push(`The instructor takes "${extension.reason}" from ${describePerson(person)}.`);
  const { entry, account } = person;
  const rows = await listExtensions(term.site.services.db, { cohortId: cohort.siteId });
  const { id } = rows.find(({ reason, learner_id, entry_id }) =>
    reason === extension.reason &&
    (account ? learner_id === account.siteId : entry_id === entry!.siteId)
  )!;
  const consent = await postAndDecide(term, `${pathOf(cohort)}/extensions`, { remove: id }, agrees);
  if (consent === undefined) return;
  const removed = extension.excusedAtMs ? excusesOf(cohort, person, extension.slug!) : [extension];
  for (const owner of [entry, account].flatMap((each) => each ?? [])) {
    const kept = cohort.extensions.get(owner)?.filter((each) => !removed.includes(each));
    cohort.extensions.set(owner, kept ?? []);
  }
  return { ...consent, time: true };
}

const moveDueTime: Step = async (term, choose) => {
  const cohort = choose(term.cohorts);
  const slug = choose(SLUGS);
  const before = cohort.times[slug].dueMs;
  const dueMs = choose([timeOn(3), timeOn(0, "08:30"), timeOn(1), timeOn(8, "12:00"), null]);
  const agrees = choose([true, false]);
  term.story.push(`In ${cohort.name}, ${slug} is now due ${toFieldText(dueMs) || "never"}.`);
  const { path, fields } = await fillTimesForm(term, cohort, slug, dueMs);
  if (dueMs === null && Object.values(cohort.times[slug].sections).some(Boolean)) {
    const { status } = await send(term.instructor, path, fields);
    return assert.equal(status, 422, "A section has a due time, so the class needs one");
  }
  const consent = await postAndDecide(term, path, fields, agrees);
  if (consent === undefined) return;
  cohort.times[slug].dueMs = dueMs;
  return { ...consent, time: (dueMs ?? Infinity) < (before ?? Infinity) };
};

const changeLateRule: Step = async (term, choose) => {
  const cohort = choose(term.cohorts);
  const rules = (["percent", "refuse", "mark"] as const).filter((each) => each !== cohort.lateRule);
  const lateRule = choose(rules);
  const agrees = choose([true, false]);
  term.story.push(`The late rule of ${cohort.name} is now "${lateRule}".`);
  const path = `${pathOf(cohort)}/settings`;
  const edits = { deed: "change", confirmed: "refuse", lateRule };
  const form = await loadForm(term, path, "timeZone");
  const consent = await postAndDecide(term, path, { ...form, ...edits }, agrees);
  if (consent === undefined) return;
  const accepted = { untilMs: Date.now(), rule: cohort.lateRule };
  Object.assign(cohort, { lateRule, accepted: lateRule === "refuse" ? accepted : undefined });
  return consent;
};

const gradeByHand: Step = async (term, choose) => {
  const cohort = choose(term.cohorts);
  const person = choose(listMembers(cohort));
  const [slug, score] = [choose(SLUGS), choose([70.35, 100, 0])];
  await setGradeByHand(term, cohort, person, { slug, score });
  return { points: true };
};

export async function setGradeByHand(
  term: Term,
  cohort: Cohort,
  person: Person,
  { slug, score }: Pick<ManualGrade, "slug" | "score">,
): Promise<void> {
  term.story.push(`In ${cohort.name}, ${describePerson(person)} gets ${score} by hand in ${slug}.`);
  const account = person.account!;
  await post(term.instructor, `${pathOf(cohort)}/learners/${account.siteId}`, {
    exercise: slug,
    state: "failed",
    score: String(score),
    reason: "Oral exam",
  });
  cohort.grades = cohort.grades.filter((each) => each.account !== account || each.slug !== slug);
  cohort.grades.push({ account, slug, score, atMs: Date.now() });
}

const withdrawGrade: Step = async (term, choose) => {
  const cohort = choose(term.cohorts);
  const grade = choose(cohort.grades.filter(({ account }) => cohort.members.has(account!)));
  const [account, slug] = [grade.account!, grade.slug];
  term.story.push(`In ${cohort.name}, the grade of ${account.name} in ${slug} is withdrawn.`);
  const path = `${pathOf(cohort)}/learners/${account.siteId}`;
  await post(term.instructor, path, { exercise: slug, deed: "withdraw" });
  cohort.grades = cohort.grades.filter((each) => each.account !== account || each.slug !== slug);
  return { points: true };
};

const regrade: Step = async (term, choose) => {
  const cohort = choose(term.cohorts);
  const counted = [...cohort.members.keys()].flatMap((account) => {
    const sources = listCountedWork(cohort, account).map(({ source }) => source);
    return account.submissions
      .filter(({ source }) =>
        sources.includes(source) && (cohort.final?.results.has(source) ?? true)
      );
  });
  const stale = counted.filter(({ result, regrade }) =>
    result !== "queued" && regrade === undefined
  );
  // The model has one regrade for each submission. class_regrade_test.ts covers a second one.
  const hasOwnResult = ({ source, result }: Submission): boolean =>
    (cohort.final?.results.get(source) ?? result) !== result;
  const { slug } = choose(
    stale.filter(({ slug }) => !counted.some((each) => each.slug === slug && hasOwnResult(each))),
  );
  const [score, policy] = [choose([100, 60, 20]), choose(["never lower", "take passes"])];
  term.story.push(`A regrade of ${slug} in ${cohort.name} gives ${score}: "${policy}".`);
  const { instructor, site } = term;
  const fields = { slug, scope: "all", cohort: cohort.siteId };
  const path = await post(instructor, "/teach/regrade", fields);
  await gradeQueue(site, REGRADE_QUEUE, () => score);
  await post(instructor, path, { action: "apply", policy, reason: "The grader was wrong" });
  await finishRegrades(term);
  const isLower = (result: Result) => typeof result === "number" && score < result;
  for (const submission of stale.filter((each) => each.slug === slug)) {
    const before = submission.result;
    submission.regrade = { path, cohort, before };
    if (policy === "take passes" || !isLower(submission.result)) {
      submission.result = score;
      // Of the archived classes, only the one whose regrade this is takes the new result.
      submission.regrade.finalBefore = cohort.final?.results.get(submission.source) ?? before;
      if (cohort.final?.results.has(submission.source)) {
        cohort.final.results.set(submission.source, score);
      }
    }
  }
  return { points: policy === "take passes" };
};

const undoRegrade: Step = async (term, choose) => {
  const submissions = term.cohorts.flatMap(({ members }) => [...members.keys()])
    .flatMap((account) => account.submissions);
  const { slug, regrade } = choose(submissions.filter((each) => each.regrade !== undefined));
  const { path } = regrade!;
  term.story.push(`A regrade of ${slug} is undone.`);
  await post(term.instructor, path, { action: "undo", reason: "The regrade was wrong" });
  await finishRegrades(term);
  for (const submission of term.submissions) {
    if (submission.regrade?.path !== path) continue;
    const { cohort: { final }, before, finalBefore } = submission.regrade;
    submission.result = before;
    if (finalBefore !== undefined && final?.results.has(submission.source)) {
      final.results.set(submission.source, finalBefore);
    }
    delete submission.regrade;
  }
  return { points: true };
};

async function finishRegrades({ site: { services: { db } } }: Term): Promise<void> {
  while (await applyNextVerdicts(db, "grader"));
  // The site's own worker may have taken the regrade first.
  await waitUntil("the regrade is finished", async () => !await hasApprovedRegrade(db));
}

export const GRADE_STEPS = {
  submit,
  wait,
  extend,
  removeExtension,
  moveDueTime,
  changeLateRule,
  gradeByHand,
  withdrawGrade,
  regrade,
  undoRegrade,
} as const;
