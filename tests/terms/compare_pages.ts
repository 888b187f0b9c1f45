/**
 * Compares what instructors and learners see with the model. With `compare_gradebooks.ts`, this is the
 * law that a grade is the same on the student's pages, on the staff's, in every export and on the
 * platform, also in an archived class and in an imported copy.
 */
import assert from "node:assert/strict";
import { parse } from "csv-parse/sync";
import type { MatrixView } from "@/lib/matrix_view.ts";
import type { GradebookFormat } from "@/server/classes/grades/gradebook_csv.ts";
import type { Grade } from "@/server/classes/grades/grades.ts";
import { countUnlistedMembers } from "@/server/classes/roster/count_unlisted_members.ts";
import { toPageText } from "./calendar.ts";
import { compareDrafts, compareReminder } from "./drafts.ts";
import {
  type Account,
  activeCohortsOf,
  closingTimeOf,
  type Cohort,
  countedSubmissionsOf,
  dueTimeOf,
  excusesOf,
  extensionsOf,
  findPerson,
  hasDoubles,
  hasOpenedSolution,
  isAfter,
  listPeople,
  maySeeSolution,
  nameOf,
  type Person,
  sectionOf,
  SECTIONS,
  sectionTimeOf,
  type Slug,
  SLUGS,
  standingOf,
} from "./model.ts";
import { listWaiting } from "./model_roster.ts";
import { pathOf, send, type Student, type Term, toText } from "./term.ts";

/** Compares lists whose order does not matter. */
function assertSameRows(
  what: string,
  actual: readonly unknown[][],
  expected: readonly unknown[][],
) {
  const format = (rows: readonly unknown[][]) => rows.map((row) => row.join(" | ")).sort();
  const [site, model] = [format(actual).join("\n"), format(expected).join("\n")];
  assert(site === model, `${what} has\n${site}\nbut the model has\n${model}`);
}

/** Compares the pages of all cohorts, and each student's own pages for some exercises. */
export async function comparePages(term: Term, slugs: readonly Slug[]): Promise<void> {
  for (const cohort of term.cohorts) await compareCohort(term, cohort);
  for (const student of term.students.filter(({ account }) => account !== undefined)) {
    for (const slug of slugs) await compareOwnPages(term, student, slug);
    await compareOwnGrades(term, student);
  }
}

/**
 * Compares a cohort's matrix and all its exports with the model.
 *
 * @param path of the cohort, or of a copy.
 */
export async function compareCohort(term: Term, cohort: Cohort, path = pathOf(cohort)) {
  const read = async (page: string) => {
    const { status, text } = await send(term.instructor, `${path}/${page}`);
    assert.equal(status, 200, page);
    return text;
  };
  const section = ["", "", ...SECTIONS][term.story.length % 4];
  const matrix = JSON.parse(await read(`matrix?section=${section}`));
  compareMatrix(cohort, section, matrix);
  compareDrafts(term, cohort, matrix);
  const waiting = listWaiting(cohort);
  const claims = await read("people/claims");
  assert.equal(claims.match(/name="claim-/g)?.length ?? 0, waiting.length, "The number of claims");
  if (waiting.length > 0 || cohort.entries.some(({ isUnconfirmed }) => isUnconfirmed)) {
    const { status } = await send(term.instructor, `${path}/exports/grades?format=table`);
    return assert.equal(status, 409, "The export does not wait for open claims");
  }
  const readExport = (format: string) => read(`exports/grades?format=${format}&missing=0`);
  compareDetails(cohort, JSON.parse(await readExport("json")).grades, await readExport("csv"));
  for (const format of ["table", "canvas", "moodle"] as const) {
    await compareGradebookFiles(term, cohort, format, path);
  }
}

/** A file waits while one of its scores is pending. The other exercises can be exported alone. */
async function compareGradebookFiles(
  term: Term,
  cohort: Cohort,
  format: GradebookFormat,
  path: string,
): Promise<void> {
  const download = (exercise: string) =>
    send(term.instructor, `${path}/exports/grades?format=${format}&missing=0&exercise=${exercise}`);
  const columns = listColumns(cohort);
  const finalSlugs = columns.filter((slug) =>
    listPeople(cohort).every((person) => !standingOf(cohort, person, slug).isPending)
  );
  const hasRoster = await countUnlistedMembers(term.site.services.db, path.split("/")[3]) > 0;
  const hasNamesake = (person: Person) =>
    !person.entry?.number &&
    !(hasRoster ? person.entry?.email : findExportedAddress(cohort, person)) &&
    listPeople(cohort).filter((each) => nameOf(each) === nameOf(person)).length > 1;
  if (hasDoubles(cohort) || (format === "canvas" && listPeople(cohort).some(hasNamesake))) {
    return assert.equal((await download("")).status, 409, "A gradebook could mix up two rows");
  }
  const isFinal = finalSlugs.length === columns.length;
  if (!isFinal) assert.equal((await download("")).status, 409, "The export does not wait");
  for (const slugs of isFinal ? [columns] : finalSlugs.map((slug) => [slug])) {
    const { status, text } = await download(isFinal ? "" : slugs[0]);
    assert.equal(status, 200, toText(text));
    compareGradebookFile(cohort, { format, slugs, hasRoster }, parse(text, { bom: true }));
  }
}

function listColumns({ times }: Cohort): Slug[] {
  const rank = (slug: Slug): number => times[slug].dueMs ?? Number.MAX_SAFE_INTEGER;
  return SLUGS.toSorted((one, other) => rank(one) - rank(other));
}

function compareMatrix(cohort: Cohort, section: string, { rows }: MatrixView): void {
  const describe = (cell?: { score?: number; isLate: boolean; isByHand: boolean }) =>
    `${cell?.score ?? 0}${cell?.isLate ? " late" : ""}${cell?.isByHand ? " by hand" : ""}`;
  assertSameRows(
    `The matrix of ${cohort.name}`,
    rows.map(({ name, section, excused, totalScore, cells }) => [
      name,
      section,
      excused,
      totalScore.toFixed(2),
      ...SLUGS.map((slug) => describe(cells.find((cell) => cell.slug === slug))),
    ]),
    listPeople(cohort).filter((each) => !section || sectionOf(cohort, each) === section).map(
      (person) => {
        const standings = SLUGS.map((slug) => standingOf(cohort, person, slug));
        return [
          nameOf(person),
          sectionOf(cohort, person),
          listColumns(cohort).filter((slug) => standingOf(cohort, person, slug).isExcused),
          standings.reduce((sum, each) => sum + (each.score ?? 0), 0).toFixed(2),
          ...standings.map(describe),
        ];
      },
    ),
  );
}

function compareDetails(cohort: Cohort, json: readonly Grade[], csv: string): void {
  const expected = listPeople(cohort).flatMap((person) =>
    SLUGS.flatMap((slug) => {
      const { score = 0, isLate, isByHand, isExcused, isPending } = standingOf(
        cohort,
        person,
        slug,
      );
      const hasWork = countedSubmissionsOf(cohort, person, slug).length > 0;
      if (!person.account && !hasWork && !isByHand && !isExcused) return [];
      const dueMs = dueTimeOf(cohort, person, slug);
      const dueAt = dueMs === null ? "" : new Date(dueMs).toISOString();
      const [{ name }, section] = [person.account ?? person.entry!, sectionOf(cohort, person)];
      return [[name, section, slug, isExcused || isPending ? "" : score, isLate, isByHand, dueAt]];
    })
  );
  assertSameRows(
    `The JSON export of ${cohort.name}`,
    json.map((
      each,
    ) => [
      each.learnerName,
      each.section,
      each.slug,
      each.score,
      each.isLate,
      each.isByHand,
      each.dueAt,
    ]),
    expected,
  );
  const rows = parse<Record<string, string>>(csv, { bom: true, columns: true });
  assertSameRows(
    `The detailed export of ${cohort.name}`,
    rows.map((
      row,
    ) => [
      row.name,
      row.section,
      row.exercise,
      row.score,
      row.late === "yes",
      row["by hand"] === "yes",
      row.due,
    ]),
    expected,
  );
}

function compareGradebookFile(
  cohort: Cohort,
  { format, slugs, hasRoster }: {
    readonly hasRoster: boolean;
    readonly format: GradebookFormat;
    readonly slugs: readonly Slug[];
  },
  [header, ...rows]: readonly string[][],
): void {
  const scoresOf = (person: Person) =>
    slugs.map((slug) => {
      const { score, isExcused } = standingOf(cohort, person, slug);
      if (isExcused) return { table: "Excused", canvas: "EX", moodle: "-" }[format];
      const isOverdue = isAfter(
        cohort.isArchived ? Number.MAX_SAFE_INTEGER : Date.now(),
        dueTimeOf(cohort, person, slug),
      );
      return score ?? (isOverdue ? 0 : { table: "", canvas: "", moodle: "-" }[format]);
    });
  const expected = listPeople(cohort).flatMap((person): unknown[][] => {
    const [name, number] = [nameOf(person), person.entry?.number];
    const email = hasRoster ? person.entry?.email : findExportedAddress(cohort, person);
    const section = sectionOf(cohort, person);
    const last = listPeople(cohort).some((each) => sectionOf(cohort, each)) ? [section] : [];
    if (format === "table") return [[name, email, number, ...scoresOf(person), ...last]];
    if (format === "canvas") return [[name, "", number, email, section, ...scoresOf(person)]];
    const key = header[1] === "ID number" ? number : email;
    return key ? [[name, key, ...scoresOf(person)]] : [];
  });
  assertSameRows(
    `The ${format} export of ${cohort.name}`,
    format === "canvas" ? rows.slice(1) : rows,
    expected,
  );
}

/** A class without a roster uses typed addresses, and staff decide between members with the same. */
function findExportedAddress(cohort: Cohort, person: Person): string | null {
  if (person.entry !== undefined) return person.entry.email;
  const people = listPeople(cohort);
  const addressOf = ({ entry, account }: Person) => (entry ?? cohort.members.get(account!)!).email;
  const isRejected = ({ entry, account }: Person) =>
    !entry && cohort.members.get(account!)!.ruledOut;
  const rivals = isRejected(person) ? people : people.filter((each) => !isRejected(each));
  const isShared = rivals.filter((each) => addressOf(each) === addressOf(person)).length > 1;
  return isShared ? null : addressOf(person);
}

/** Compares a student's page of an exercise, and their access to its solution, with the model. */
async function compareOwnPages(term: Term, student: Student, slug: Slug): Promise<void> {
  const account = student.account!;
  const { text: html } = await send(student.browser, `/exercises/${slug}`);
  const text = toText(html);
  compareReminder(term, account, slug, text);
  const expected = activeCohortsOf(term.cohorts, account)
    .flatMap((cohort) => listNotes(cohort, account, slug));
  const byHand = term.cohorts.filter(({ members }) => members.has(account)).flatMap((cohort) => {
    const { score, isByHand } = standingOf(cohort, findPerson(cohort, account), slug);
    return isByHand ? [`${cohort.name}: set by hand to failed, ${score} of`] : [];
  });
  const final = term.cohorts.filter(({ members, isArchived }) => isArchived && members.has(account))
    .map((cohort) => {
      const { score = 0, isExcused } = standingOf(cohort, findPerson(cohort, account), slug);
      return isExcused ? "were excused" : `final grade is ${score} of`;
    });
  const notes = toText(
    html.match(/<div role="note" class="[^"]*border-l-4.*?<\/div>/gs)?.join("") ?? "",
  );
  const found = notes.match(
    /(ue|ends) \d+ \w+ \d+, \d+:\d+|Excused|were excused|final grade is [\d.]+ of|You opened|counts \d+ of|Reason \d+!|\w: set by hand.*? of/g,
  );
  const erased = term.cohorts.flatMap(({ erasedReasons = [] }) => erasedReasons);
  const toRows = (parts: string[]) =>
    parts.filter((each) => !erased.includes(each)).map((each) => [each]);
  assertSameRows(
    `The page of ${student.nickname} for ${slug}`,
    toRows(found ?? []),
    toRows([...expected, ...final, ...byHand]),
  );
  const isStaff = account.kind === "platform" &&
    term.courses.some(({ staff }) => staff.has(student));
  const isOpen = maySeeSolution(term.cohorts, account, slug, isStaff);
  const what = `Whether ${student.nickname} may see the solution of ${slug}`;
  assert.equal(text.includes("See our solution"), isOpen, `${what}: the model says ${isOpen}`);
  const { status } = await send(student.browser, `/exercises/${slug}/solution`);
  assert.equal(status, isOpen ? 200 : 403, `${what}: the site answers ${status}`);
}

/** Compares the grades on a student's list of exercises with the model, for each of their classes. */
async function compareOwnGrades(term: Term, student: Student): Promise<void> {
  const account = student.account!;
  const cohorts = term.cohorts.filter(({ members }) => members.has(account));
  if (cohorts.length === 0) return;
  const { text: html } = await send(student.browser, "/exercises");
  for (const slug of SLUGS) {
    const note = html.match(`"id":"exercise/${slug}"[^{]*?"result":"([^"]*)"`)?.[1] ?? "";
    for (const cohort of cohorts) {
      const { score = 0, isExcused } = standingOf(cohort, findPerson(cohort, account), slug);
      const [, shown] = note.match(`([\\d.]+) of 100 in ${cohort.name}`) ??
        note.match(/best score ([\d.]+)/) ?? [];
      const isRight = isExcused
        ? shown === undefined && note.includes(`Excused in ${cohort.name}`) === cohort.isArchived
        : Number(shown ?? 0) === score;
      const wanted = isExcused ? "an excuse" : score;
      assert(
        isRight,
        `For ${slug}, ${student.nickname} reads "${note}", but has ${wanted} in ${cohort.name}`,
      );
    }
  }
}

/** Lists the parts of the notes that an exercise's page has about a cohort. */
function listNotes(cohort: Cohort, account: Account, slug: Slug): string[] {
  const person = findPerson(cohort, account);
  const [excuse] = excusesOf(cohort, person, slug);
  if (excuse !== undefined) return ["Excused", excuse.reason];
  const [dueMs, closingMs] = [dueTimeOf(cohort, person, slug), closingTimeOf(cohort, person, slug)];
  const { score, isLate, isByHand, countedAtMs } = standingOf(cohort, person, slug);
  const isKept = !isByHand && countedAtMs !== undefined &&
    !account.submissions.some(({ atMs }) => atMs === countedAtMs);
  const lateScore = isLate || isKept ? [`counts ${score} of`] : [];
  if (hasOpenedSolution(cohort, account, slug)) return ["You opened", ...lateScore];
  const reasons = dueMs === sectionTimeOf(cohort, person, slug) ? [] : extensionsOf(cohort, person)
    .filter((each) => (each.slug ?? slug) === slug).map(({ reason }) => reason);
  return [
    ...dueMs === null ? [] : [`ue ${toPageText(dueMs)}`],
    ...closingMs === null || closingMs === dueMs ? [] : [`ends ${toPageText(closingMs)}`],
    ...lateScore,
    ...reasons,
  ];
}

/** Compares the sections, excuses and opened solutions in a student's export of their data. */
export async function compareOwnExport(term: Term, student: Student): Promise<void> {
  const [account, what] = [student.account!, `The export of ${student.nickname}`];
  const { text } = await send(student.browser, "/progress/export");
  const tables: Record<string, Record<string, string>[]> = JSON.parse(text).tables;
  assertSameRows(
    what,
    tables.solution_openings.map(({ slug, opened_at }) => [slug, Date.parse(opened_at)]),
    [
      account,
      ...term.cohorts.flatMap(({ records }) => records.filter((each) => each.account === account)),
    ].flatMap(({ openings }) => openings).map(({ slug, atMs }) => [slug, atMs]),
  );
  for (const cohort of activeCohortsOf(term.cohorts, account)) {
    const person = findPerson(cohort, account);
    const rowsOf = (name: string) => tables[name].filter((row) => row.cohort_id === cohort.siteId);
    assertSameRows(what, [[rowsOf("memberships")[0].section]], [[sectionOf(cohort, person)]]);
    const read = (reason: string) => cohort.erasedReasons?.includes(reason) ? "" : reason;
    assertSameRows(
      what,
      rowsOf("extensions").map(({ reason, is_excuse }) => [read(reason), !!is_excuse]),
      extensionsOf(cohort, person).map(({ reason, excusedAtMs }) => [read(reason), !!excusedAtMs]),
    );
  }
}
