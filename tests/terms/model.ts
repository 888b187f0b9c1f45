/**
 * The model of a class: who is who, what is due when, and which score counts. It follows
 * docs/deadlines.md and docs/rosters.md, shares no code with the site, and
 * recomputes everything from what happened.
 */
import { addDays, HOUR_MS, MINUTE_MS } from "./calendar.ts";

export const SLUGS = ["gcounter", "pncounter"] as const;
export type Slug = typeof SLUGS[number];

export const SECTIONS = ["Lab 1", "Lab 2"] as const;

/** A score, or what stands in its place. */
export type Result = number | "queued" | "our fault";

export type Language = "typescript" | "python";
export type LanguageRule = Language | "all";

export interface Submission {
  /** No two submissions have the same source. */
  readonly source: string;
  readonly slug: Slug;
  readonly language: Language;
  readonly atMs: number;
  result: Result;
  /** The regrade that has looked at it, unless that was undone. */
  regrade?: {
    readonly path: string;
    readonly cohort: Cohort;
    readonly before: Result;
    /** The result that the regrade replaced in its cohort, which differs if that was archived. */
    finalBefore?: Result;
  };
}

export interface Opening {
  readonly slug: Slug;
  readonly atMs: number;
}

/** The work of a deleted account. It belongs to an entry, and counts for the account that has it. */
export interface KeptRecord {
  entry: Entry | undefined;
  account: Account | undefined;
  submissions: Submission[];
  /** A removal takes the record from its entry. These then spare the work after a readmission. */
  openings: readonly Opening[];
}

export interface Account {
  siteId: string;
  name: string;
  /** How its owner gets in: by a cookie from before or after signing up, or from a platform. */
  kind: "anonymous" | "code" | "platform";
  readonly submissions: Submission[];
  /** Every change of a draft. */
  readonly drafts: { readonly slug: Slug; readonly atMs: number }[];
  /** The solutions that its owner opened without having passed. */
  readonly openings: Opening[];
  /** Set if it has a password. */
  signInEmail?: string;
  password?: string;
  /** The cohorts from which an instructor has removed it, with what they knew about it. */
  removals?: Map<Cohort, Removal>;
  mergedInto?: Account;
  /** True after a merge or separation. */
  wasRematched?: boolean;
}

export interface Extension {
  /** Null: all exercises. */
  readonly slug: Slug | null;
  readonly days?: number;
  readonly percent?: number;
  readonly dueMs?: number;
  /** Set if it is an excuse. */
  readonly excusedAtMs?: number;
  /** No two extensions have the same reason. */
  readonly reason: string;
}

export interface Identity {
  name: string;
  email: string | null;
  number: string | null;
}

export interface Entry extends Identity {
  /** True if it keeps the record of a member whose claim was open. Exports wait for staff. */
  isUnconfirmed?: boolean;
  siteId?: string;
  section?: string;
  account?: Account;
  /** True from the deletion of its account until it gets another. */
  isAbandoned?: boolean;
}

export interface Removal {
  readonly email: string | null;
  readonly entry?: Entry;
  readonly atMs: number;
}

export interface Membership {
  /** Address that was typed when joining. */
  email: string | null;
  joinedAtMs: number;
  /** Only for a member without an entry. */
  section?: string;
  separatedFrom?: Entry;
  /** The entries that staff have ruled out for this member. */
  ruledOut?: readonly Entry[];
}

export interface ManualGrade {
  /** Undefined if only an entry has it. */
  account: Account | undefined;
  /** The entry with which it stays, once its first account is deleted. */
  entry?: Entry;
  readonly slug: Slug;
  readonly score: number;
  readonly atMs: number;
}

export type LateRule = "mark" | "percent" | "refuse";
export const LATE_PERCENT = 25;
export type SolutionRule = "passed" | "due" | "passed and due" | "never";

interface Times {
  opensMs: number | null;
  dueMs: number | null;
  /** Due times by section. */
  sections: Record<string, number | null>;
}

export interface Cohort {
  /** Reasons that a deletion has erased. Others who got the same extension still have theirs. */
  erasedReasons?: string[];
  /** The accounts that have or had a removal from it. */
  removed?: Account[];
  readonly siteId: string;
  readonly name: string;
  readonly times: Record<Slug, Times>;
  lastDay?: { readonly days: number; readonly sinceMs: number };
  lateRule: LateRule;
  /** Set while it refuses late work that it used to accept. */
  accepted?: { readonly untilMs: number; readonly rule: LateRule };
  /** Set while it accepts only one language. */
  onlyLanguage?: { readonly name: Language; readonly sinceMs: number };
  readonly solutionRule: SolutionRule;
  isArchived: boolean;
  archivedAtMs?: number;
  /** While it is archived: the only results, by source, and the only openings that it knows. */
  final?: { readonly results: Map<string, Result>; readonly openings: ReadonlySet<Opening> };
  /** All cohorts of the term, including this one. */
  readonly allCohorts: readonly Cohort[];
  /** Sources of the submissions that belong to an earlier class. */
  readonly earlierWork: Set<string>;
  readonly countedUntilRemoval: Set<string>;
  records: KeptRecord[];
  entries: Entry[];
  /** In the order of joining. */
  readonly members: Map<Account, Membership>;
  /** Extensions of entries, and of accounts that had no entry when they got them. */
  readonly extensions: Map<Entry | Account, Extension[]>;
  /** Those that are not withdrawn, oldest first. */
  grades: ManualGrade[];
}

/** A row of the roster page: an entry, a member, or both. */
export interface Person {
  readonly entry?: Entry;
  readonly account?: Account;
}

export function listPeople({ entries, members }: Cohort): Person[] {
  const unlisted = [...members.keys()].filter((each) => !entries.some((e) => e.account === each));
  return [
    ...entries.map((entry) => ({ entry, account: entry.account })),
    ...unlisted.map((account) => ({ account })),
  ];
}

export function hasDoubles({ entries }: Cohort): boolean {
  const keys = entries.flatMap(({ email, number }) => [email, number]).filter(Boolean);
  return new Set(keys).size < keys.length;
}

export function findPerson(cohort: Cohort, account: Account): Person {
  return { account, entry: cohort.entries.find((entry) => entry.account === account) };
}

export function nameOf({ entry, account }: Person): string {
  return (entry ?? account!).name;
}

export function extensionsOf({ extensions }: Cohort, { entry, account }: Person): Extension[] {
  return [...new Set([entry, account].flatMap((each) => each && extensions.get(each) || []))];
}

export function addExtension({ extensions }: Cohort, people: readonly Person[], added: Extension) {
  for (const owner of people.map(({ entry, account }) => entry ?? account!)) {
    extensions.set(owner, [...extensions.get(owner) ?? [], added]);
  }
}

/** A merge can leave several. The newest is first. */
export function excusesOf(cohort: Cohort, person: Person, slug: Slug): Extension[] {
  return extensionsOf(cohort, person).filter((each) => each.excusedAtMs && each.slug === slug)
    .sort((one, other) => other.excusedAtMs! - one.excusedAtMs!);
}

export function sectionOf({ members }: Cohort, { entry, account }: Person): string {
  return (entry ?? members.get(account!))?.section ?? "";
}

/**
 * Runs a change of sections, which returns the people whose section it names. A section that it
 * renames keeps its times.
 */
export function changeSections(cohort: Cohort, change: () => readonly Person[]): void {
  const before = listPeople(cohort).map((each) => ({ ...each, name: sectionOf(cohort, each) }));
  const moves = change().flatMap(({ entry, account }) => {
    const rows = before.filter((each) =>
      (entry && each.entry === entry) || (account && each.account === account)
    );
    const to = sectionOf(cohort, { entry, account });
    return rows.length === 0 ? [] : { from: rows.find(({ name }) => name)?.name, to };
  });
  const sizeOf = (section: string) => before.filter(({ name }) => name === section).length;
  const newNames = new Set(moves.map(({ to }) => to));
  const dropped = new Set(before.map(({ name }) => name).filter(Boolean)).difference(newNames);
  const times = SLUGS.map((slug) => cohort.times[slug].sections);
  const renamed = [...newNames].flatMap((to) => {
    if (to === "" || sizeOf(to) > 0 || times.some((each) => each[to])) return [];
    const sources = [...dropped].filter((from) =>
      moves.filter((move) => move.from === from && move.to === to).length >= sizeOf(from) / 2
    );
    if (sources.length !== 1) return [];
    for (const each of times) each[to] = each[sources[0]];
    return sources;
  });
  const used = listPeople(cohort).map((each) => sectionOf(cohort, each));
  for (const name of renamed.filter((each) => !used.includes(each))) {
    for (const each of times) delete each[name];
  }
}

export function sectionTimeOf(cohort: Cohort, person: Person, slug: Slug): number | null {
  return cohort.times[slug].sections[sectionOf(cohort, person)] ?? cohort.times[slug].dueMs;
}

/** Returns the last minute in which a person may submit, if there is one. */
export function closingTimeOf(cohort: Cohort, person: Person, slug: Slug): number | null {
  const dueMs = dueTimeOf(cohort, person, slug);
  const days = cohort.lateRule === "refuse" ? 0 : cohort.lastDay?.days;
  return dueMs === null || days === undefined ? null : addDays(dueMs, days);
}

const WEEK_MS = 7 * 24 * HOUR_MS;

export function dueTimeOf(cohort: Cohort, person: Person, slug: Slug): number | null {
  const { opensMs } = cohort.times[slug];
  const dueMs = sectionTimeOf(cohort, person, slug);
  if (dueMs === null) return null;
  const own = extensionsOf(cohort, person).filter((each) => (each.slug ?? slug) === slug);
  const sum = (key: "days" | "percent") => own.reduce((all, each) => all + (each[key] ?? 0), 0);
  const minutes = (opensMs === null ? WEEK_MS : dueMs - opensMs) / MINUTE_MS;
  return Math.max(
    addDays(addDays(dueMs, sum("days")) + Math.ceil(minutes * sum("percent") / 100) * MINUTE_MS, 0),
    ...own.map((each) => each.dueMs ?? 0),
  );
}

/** The due minute counts in full. */
export function isAfter(atMs: number, dueMs: number | null): boolean {
  return dueMs !== null && atMs >= dueMs + MINUTE_MS;
}

/** The score that counts for a person in an exercise. */
export interface Standing {
  /** Undefined if nothing has been graded. */
  readonly score: number | undefined;
  readonly isLate: boolean;
  readonly isByHand: boolean;
  /** Time of the submission that counts, or would without the grade by hand. */
  readonly countedAtMs: number | undefined;
  /** Time of the excuse, of the grade by hand, or of the submission that counts. */
  readonly scoredAtMs: number | undefined;
  readonly isQueued: boolean;
  /** True if a submission in the queue, or one with a grader error, could raise the score. */
  readonly isPending: boolean;
  /** True if it is due, and there is neither a submission nor a grade. */
  readonly isMissing: boolean;
  readonly isExcused?: true;
}

export function standingOf(cohort: Cohort, person: Person, slug: Slug): Standing {
  const [excuse] = excusesOf(cohort, person, slug);
  if (excuse === undefined) return earnedStandingOf(cohort, person, slug);
  return {
    ...{
      isExcused: true,
      score: undefined,
      countedAtMs: undefined,
      scoredAtMs: excuse.excusedAtMs,
    },
    ...{ isLate: false, isByHand: false, isQueued: false, isPending: false, isMissing: false },
  };
}

/** Returns the standing that a person has unless they are excused. */
export function earnedStandingOf(cohort: Cohort, person: Person, slug: Slug): Standing {
  const dueMs = dueTimeOf(cohort, person, slug);
  const submissions = countedSubmissionsOf(cohort, person, slug);
  const [best] = submissions
    .flatMap(({ result, atMs }) =>
      typeof result === "number" ? [{ atMs, score: deduct(cohort, result, atMs, dueMs) }] : []
    )
    .sort((one, other) => other.score - one.score || one.atMs - other.atMs);
  const grade = cohort.grades.find((each) =>
    each.slug === slug &&
    (person.account ? each.account === person.account : each.entry && each.entry === person.entry)
  );
  return {
    score: (grade ?? best)?.score,
    isLate: grade === undefined && best !== undefined && isAfter(best.atMs, dueMs),
    isByHand: grade !== undefined,
    countedAtMs: best?.atMs,
    scoredAtMs: (grade ?? best)?.atMs,
    isQueued: submissions.some(({ result }) => result === "queued"),
    isPending: grade === undefined &&
      submissions.some(({ result, atMs }) =>
        typeof result !== "number" && deduct(cohort, 100, atMs, dueMs) > (best?.score ?? 0)
      ),
    isMissing: submissions.length === 0 && grade === undefined && isAfter(Date.now(), dueMs),
  };
}

/**
 * A rule about languages spares earlier submissions, and no others, however they came in. So does an
 * opened solution, but joining a class gives a fresh start. An archived class counts no new work,
 * and no class counts that of an earlier one.
 */
export function countedSubmissionsOf(cohort: Cohort, person: Person, slug: Slug): Submission[] {
  const records = recordsOf(cohort, person);
  const kept = records.flatMap(({ submissions }) => submissions);
  const own = person.account === undefined ? [] : listOwnWork(cohort, person.account, records);
  return [...kept, ...own].filter((each) => each.slug === slug);
}

function listOwnWork(cohort: Cohort, account: Account, records: readonly KeptRecord[]) {
  const { onlyLanguage, members, final, earlierWork } = cohort;
  const wasMember = (atMs: number) => atMs >= members.get(account)!.joinedAtMs;
  const knewSolution = ({ slug, atMs }: Submission) =>
    [
      ...records.flatMap(({ entry, openings }) => entry || !wasMember(atMs) ? openings : []),
      ...account.openings.filter((each) =>
        wasMember(each.atMs) === wasMember(atMs) && (final?.openings.has(each) ?? true)
      ),
    ].some((each) => each.slug === slug && each.atMs < atMs);
  return account.submissions.filter((each) =>
    (final?.results.has(each.source) ?? true) && !earlierWork.has(each.source) &&
    !knewSolution(each) &&
    (!onlyLanguage || each.language === onlyLanguage.name || each.atMs < onlyLanguage.sinceMs)
  ).map((each) => ({ ...each, result: final?.results.get(each.source) ?? each.result }));
}

function recordsOf({ records }: Cohort, { entry, account }: Person): KeptRecord[] {
  return records.filter((each) =>
    account ? each.account === account : entry && each.entry === entry
  );
}

/** A pass of a deleted account earns its points, but does not open the solution. */
function hasOwnPass(cohort: Cohort, account: Account, slug: Slug): boolean {
  return listOwnWork(cohort, account, recordsOf(cohort, { account }))
    .some((each) => each.slug === slug && each.result === 100);
}

function deduct(cohort: Cohort, score: number, atMs: number, dueMs: number | null): number {
  if (dueMs === null) return score;
  let days = 0;
  while (atMs >= addDays(dueMs, days) + MINUTE_MS) days++;
  const { lateRule, accepted, lastDay } = cohort;
  if (lastDay !== undefined && atMs >= lastDay.sinceMs && days > lastDay.days) return 0;
  const rule = accepted !== undefined && atMs < accepted.untilMs ? accepted.rule : lateRule;
  const percent = { mark: 0, percent: LATE_PERCENT, refuse: 100 }[rule];
  return Math.round(score * Math.max(0, 100 - days * percent) / 100);
}

/** Lists the cohorts whose rules apply to an account. */
export function activeCohortsOf(cohorts: readonly Cohort[], account?: Account): Cohort[] {
  return cohorts.filter(({ isArchived, members }) => !isArchived && members.has(account!));
}

/** One cohort that accepts a submission is enough. */
export function maySubmit(cohorts: readonly Cohort[], account: Account | undefined, slug: Slug) {
  const own = activeCohortsOf(cohorts, account);
  return own.length === 0 || own.some((cohort) =>
    Date.now() >= (cohort.times[slug].opensMs ?? 0) &&
    !isAfter(Date.now(), closingTimeOf(cohort, findPerson(cohort, account!), slug))
  );
}

/** If cohorts require different languages, each of these is accepted. */
export function mayUse(
  cohorts: readonly Cohort[],
  account: Account | undefined,
  language: Language,
) {
  const required = activeCohortsOf(cohorts, account).flatMap((each) =>
    each.onlyLanguage?.name ?? []
  );
  return required.length === 0 || required.includes(language);
}

function isTooLate(cohort: Cohort, person: Person, slug: Slug): boolean {
  return deduct(cohort, 100, Date.now(), dueTimeOf(cohort, person, slug)) === 0;
}

/** Lists the cohorts in which opening a solution would keep later work from counting. */
export function listCohortsAtStake(
  cohorts: readonly Cohort[],
  account: Account | undefined,
  slug: Slug,
): Cohort[] {
  return activeCohortsOf(cohorts, account).filter((cohort) =>
    !hasOpenedSolution(cohort, account!, slug) &&
    !hasOwnPass(cohort, account!, slug)
  );
}

export function hasOpenedSolution(cohort: Cohort, account: Account, slug: Slug): boolean {
  return openingsOf(cohort, account).some((each) => each.slug === slug);
}

/** Lists the openings that cost a member their later work. */
export function openingsOf(cohort: Cohort, account: Account): Opening[] {
  const { joinedAtMs } = cohort.members.get(account)!;
  return [
    ...recordsOf(cohort, { account }).flatMap(({ entry, openings }) => entry ? openings : []),
    ...account.openings.filter(({ atMs }) => atMs >= joinedAtMs),
  ];
}

/**
 * The strictest cohort decides. Members wait for all sections, and outsiders for everybody. An
 * outsider without a pass waits until it is too late for points, unless they are staff.
 */
export function maySeeSolution(
  cohorts: readonly Cohort[],
  account: Account,
  slug: Slug,
  isStaff = false,
): boolean {
  const isPass = (each: Submission) => each.slug === slug && each.result === 100;
  const own = activeCohortsOf(cohorts, account);
  const deciding = own.length > 0 ? own : cohorts.filter(({ isArchived }) => !isArchived);
  if (deciding.length === 0) return account.submissions.some(isPass);
  return deciding.every((cohort) => {
    const people = own.length > 0 ? [findPerson(cohort, account)] : [{}, ...listPeople(cohort)];
    const hasPassed = own.length > 0
      ? hasOwnPass(cohort, account, slug)
      : account.submissions.some(isPass);
    const { dueMs, sections } = cohort.times[slug];
    const shared = own.length > 0 ? [dueMs, ...Object.values(sections).filter(Boolean)] : [];
    const isDue = [...shared, ...people.map((each) => dueTimeOf(cohort, each, slug))].every((
      each,
    ) => isAfter(Date.now(), each));
    const isOver = people.every((each) => isTooLate(cohort, each, slug));
    if (own.length === 0 && !isStaff && !hasPassed && !isOver) return false;
    return { passed: hasPassed, due: isDue, "passed and due": hasPassed && isDue, never: false }[
      cohort.solutionRule
    ];
  });
}
