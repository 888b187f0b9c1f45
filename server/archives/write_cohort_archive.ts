import { createHash } from "node:crypto";
import { sql } from "kysely";
import { DEFAULT_LANGUAGE } from "@/languages/languages.ts";
import type { StoredCohort } from "@/server/classes/cohorts.ts";
import { listClockTimes } from "@/server/classes/due_times/clock_times.ts";
import { listMembers } from "@/server/classes/roster/members.ts";
import { inSnapshot } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import { isInScopeOrNone } from "@/server/people/roster_names.ts";
import { selectRegradeReason } from "@/server/submissions/regrades/regrades.ts";
import {
  type AnnouncementLine,
  type ArchiveLine,
  COHORT_ARCHIVE_FORMAT,
  COHORT_ARCHIVE_VERSION,
  type SubmissionLine,
} from "./archive_line.ts";
import { selectKeptAttempts } from "@/server/classes/grades/kept_attempts.ts";
import { listUncountedWork } from "@/server/classes/grades/uncounted_submissions.ts";
import { authorName } from "@/server/people/author_names.ts";

/** Maximum number of submissions in memory at the same time. */
const SUBMISSIONS_PER_PAGE = 25;

const AUTHOR = authorName("author_id").as("author");

/**
 * Returns a cohort's archive as a stream of gzipped bytes. The archive is created while the stream
 * is read.
 */
export function writeCohortArchive(db: Database, cohort: StoredCohort): ReadableStream<Uint8Array> {
  const bytes = ReadableStream.from(encodeLines(listLines(db, cohort)));
  return bytes.pipeThrough(new CompressionStream("gzip"));
}

async function* encodeLines(
  lines: AsyncIterable<ArchiveLine>,
): AsyncGenerator<Uint8Array<ArrayBuffer>> {
  const encoder = new TextEncoder();
  const hash = createHash("sha256");
  let lineCount = 0;
  for await (const line of lines) {
    const bytes = encoder.encode(`${JSON.stringify(line)}\n`);
    hash.update(bytes);
    lineCount++;
    yield bytes;
  }
  const end: ArchiveLine = { kind: "end", lines: lineCount, sha256: hash.digest("hex") };
  yield encoder.encode(`${JSON.stringify(end)}\n`);
}

async function* listLines(db: Database, cohort: StoredCohort): AsyncGenerator<ArchiveLine> {
  const { id, archived_at: at, counts_until: countsUntil } = cohort;
  // The times since when rules hold matter only if a submission breaks one.
  const datesRules = (await listUncountedWork(db, id)).length > 0;
  const clockTimes = listClockTimes(cohort);
  yield {
    kind: "cohort",
    format: COHORT_ARCHIVE_FORMAT,
    version: COHORT_ARCHIVE_VERSION,
    exportedAt: new Date().toISOString(),
    name: cohort.name,
    timeZone: cohort.time_zone,
    clockTimes: clockTimes.length > 0 ? clockTimes : undefined,
    lateRule: cohort.late_rule,
    latePercent: cohort.late_percent,
    hiddenNames: cohort.hidden_names,
    solutionsOpen: cohort.solutions_open,
    lateRefusedSince: cohort.late_refused_since,
    latePercentBefore: cohort.late_percent_before,
    // Older sites reject fields that they do not know, so defaults are left out.
    ...cohort.languages !== "all" && { languages: cohort.languages },
    ...cohort.late_days_max !== null &&
      { lastDay: { days: cohort.late_days_max, since: cohort.late_days_since } },
    ...datesRules && { languagesSince: cohort.languages_since },
    archived: at === null ? undefined : { at, countsUntil: countsUntil ?? at },
  };
  const { exercises, sectionTimes, members, entries, holdings } = await readPeople(db, id);
  yield* exercises.map(({ closedSince, ...line }) => datesRules ? { ...line, closedSince } : line);
  yield* [...sectionTimes, ...members, ...entries];
  // Query submissions member by member, since that uses an index.
  for (const member of members) {
    for (let lastId = "";;) {
      const page = await listSubmissions(db, {
        cohort,
        learnerId: member.id,
        afterId: lastId,
      });
      yield* page.map(({ missingLanguages, ...line }) =>
        datesRules && missingLanguages ? { ...line, missingLanguages } : line
      );
      if (page.length < SUBMISSIONS_PER_PAGE) break;
      lastId = page.at(-1)!.id;
    }
  }
  yield* holdings;
  yield* listAnnouncements(db, id, new Set(members.map((member) => member.id)));
}

/**
 * Reads the lines that refer to members and roster entries. It takes one snapshot, since somebody
 * may join or leave during the export.
 */
function readPeople(db: Database, cohortId: string) {
  return inSnapshot(db, async (transaction) => {
    const memberships = await listMemberships(transaction, cohortId);
    const studentIds = new Set((await listMembers(transaction, cohortId)).map(({ id }) => id));
    const staffIds = new Set(memberships.map(({ id }) => id)).difference(studentIds);
    const students = memberships.filter(({ id }) => studentIds.has(id));
    const separated = Map.groupBy(students, ({ separatedFrom }) => separatedFrom);
    const entries = (await listRosterEntries(transaction, cohortId))
      .filter(({ member }) => member === null || !staffIds.has(member))
      .map((entry) => ({
        ...entry,
        member: keepIfIn(studentIds, entry.member),
        separatedMembers: separated.get(entry.id)?.map(({ id }) => id) ?? [],
      }));
    const entryIds = new Set(entries.map(({ id }) => id));
    const extensions = (await listExtensions(transaction, cohortId)).map((extension) => ({
      ...extension,
      member: keepIfIn(studentIds, extension.member),
      entry: keepIfIn(entryIds, extension.entry),
    }));
    const held = [
      ...await listManualGrades(transaction, cohortId),
      ...await listCheckoffs(transaction, cohortId),
      ...await listSolutionOpenings(transaction, cohortId),
      ...await listKeptAttempts(transaction, cohortId),
    ].map((line) => ({
      ...line,
      member: keepIfIn(studentIds, line.member),
      entry: keepIfIn(entryIds, line.entry ?? null) ?? undefined,
    }));
    return {
      exercises: await listExercises(transaction, cohortId),
      sectionTimes: await listSectionTimes(transaction, cohortId),
      members: students.map(({ separatedFrom: _, ...member }) => member),
      entries,
      holdings: [...held, ...extensions].filter(({ member, entry }) => member ?? entry),
    };
  });
}

/** Drops a reference to a person who is not in the archive: staff, or somebody who was removed. */
function keepIfIn(ids: ReadonlySet<string>, id: string | null): string | null {
  return id !== null && ids.has(id) ? id : null;
}

async function listExercises(db: Database, cohortId: string) {
  const rows = await db.selectFrom("cohort_exercises")
    .where("cohort_id", "=", cohortId)
    .orderBy("slug")
    .select(["slug", "opens_at as opensAt", "due_at as dueAt", "closed_since as closedSince"])
    .execute();
  return rows.map((row) => ({ kind: "exercise" as const, ...row }));
}

async function listSectionTimes(db: Database, cohortId: string) {
  const rows = await db.selectFrom("section_due_times")
    .where("cohort_id", "=", cohortId)
    .orderBy("slug").orderBy("section")
    .select(["section", "slug", "due_at as dueAt"])
    .execute();
  return rows.map((row) => ({ kind: "section time" as const, ...row }));
}

async function listSolutionOpenings(db: Database, cohortId: string) {
  const slugs = db.selectFrom("cohort_exercises").where("cohort_id", "=", cohortId).select("slug");
  const memberIds = db.selectFrom("memberships").where("cohort_id", "=", cohortId)
    .select("learner_id");
  const rows = await db.selectFrom("solution_openings")
    .where("slug", "in", slugs)
    .where((each) =>
      each.or([
        each("cohort_id", "=", cohortId),
        each("cohort_id", "is", null).and("learner_id", "in", memberIds),
      ])
    )
    .orderBy("opened_at")
    .select(["learner_id as member", "entry_id as entry", "slug", "opened_at as openedAt"])
    .select("cohort_id")
    .execute();
  return rows.map(({ cohort_id, ...row }) => ({
    kind: "opened solution" as const,
    ...row,
    isKept: cohort_id === null ? undefined : true as const,
  }));
}

async function listKeptAttempts(db: Database, cohortId: string) {
  const rows = await selectKeptAttempts(db, cohortId)
    .select(["learner_id as member", "entry_id as entry"]).execute();
  return rows.map((row) => ({ kind: "kept attempt" as const, ...row }));
}

async function listMemberships(db: Database, cohortId: string) {
  const rows = await db.selectFrom("memberships")
    .innerJoin("learners", "learners.id", "memberships.learner_id")
    .where("cohort_id", "=", cohortId)
    .orderBy("joined_at")
    .orderBy("learners.name")
    .select(["learners.id", "learners.name", "joined_at as joinedAt", "memberships.email"])
    .select(["separated_from as separatedFrom", "section", "claim_rejected_at as claimRejectedAt"])
    .execute();
  return rows.map((row) => ({
    kind: "member" as const,
    ...row,
    section: row.section ?? undefined,
    claimRejectedAt: row.claimRejectedAt ?? undefined,
  }));
}

async function listRosterEntries(db: Database, cohortId: string) {
  const rows = await db.selectFrom("roster")
    .where("cohort_id", "=", cohortId)
    .orderBy("id")
    .select(["id", "name", "email", "student_number as studentNumber", "section"])
    .select(["learner_id as member", "added_at as addedAt", "account_deleted_at as deletedAt"])
    .select(["is_unconfirmed", "has_record"])
    .execute();
  return rows.map(({ deletedAt, is_unconfirmed, has_record, ...row }) => ({
    kind: "place" as const,
    ...row,
    section: row.section ?? undefined,
    ...deletedAt && { accountDeletedAt: deletedAt },
    isUnconfirmed: is_unconfirmed === 1 ? true as const : undefined,
    hasRecord: has_record === 1 ? true as const : undefined,
  }));
}

async function listManualGrades(db: Database, cohortId: string) {
  const rows = await db.selectFrom("overrides")
    .where("cohort_id", "=", cohortId)
    .orderBy("id")
    .select(["learner_id as member", "entry_id as entry", "slug", "state", "score", "reason"])
    .select(["created_at as createdAt", "withdrawn_at as withdrawnAt", AUTHOR])
    .execute();
  return rows.map((row) => ({ kind: "override" as const, ...omitUnknownAuthor(row) }));
}

async function listCheckoffs(db: Database, cohortId: string) {
  const rows = await db.selectFrom("checkoffs")
    .where("cohort_id", "=", cohortId)
    .orderBy("id")
    .select(["learner_id as member", "entry_id as entry", "slug", "mark", "note"])
    .select(["created_at as createdAt", AUTHOR])
    .execute();
  return rows.map((row) => ({ kind: "checkoff" as const, ...omitUnknownAuthor(row) }));
}

async function listExtensions(db: Database, cohortId: string) {
  const rows = await db.selectFrom("extensions")
    .where("cohort_id", "=", cohortId)
    .orderBy("id")
    .select(["learner_id as member", "entry_id as entry", "slug", "days", "percent"])
    .select(["due_at as dueAt", "is_excuse", "reason", "created_at as createdAt"])
    .execute();
  return rows.map(({ is_excuse, ...row }) => ({
    kind: "extension" as const,
    ...row,
    ...is_excuse === 1 && { isExcuse: true as const },
  }));
}

async function* listAnnouncements(
  db: Database,
  cohortId: string,
  memberIds: ReadonlySet<string>,
): AsyncGenerator<AnnouncementLine> {
  const rows = await db.selectFrom("announcements")
    .where("cohort_id", "=", cohortId)
    .orderBy("id")
    .select(["audience", "slug", "mistake", "section", "title", "text", "created_at as createdAt"])
    .select(["id", AUTHOR])
    .execute();
  for (const { id, mistake, ...row } of rows) {
    const recipients = await db.selectFrom("notifications").where("announcement_id", "=", id)
      .orderBy("id").select(["learner_id as member", "read_at as readAt"]).execute();
    yield {
      kind: "announcement",
      ...omitUnknownAuthor(row),
      section: row.section ?? undefined,
      mistake: mistake ?? undefined,
      recipients: recipients.filter(({ member }) => memberIds.has(member)),
    };
  }
}

function omitUnknownAuthor<Row extends { author: string | null }>({ author, ...row }: Row) {
  return { ...row, author: author ?? undefined };
}

/**
 * Lists a member's graded submissions to the cohort's exercises. Leaves out those that belong to an
 * earlier cohort, or came after it was archived.
 */
async function listSubmissions(
  db: Database,
  { cohort: { id: cohortId, counts_until }, learnerId, afterId }: {
    readonly cohort: StoredCohort;
    readonly learnerId: string;
    readonly afterId: string;
  },
): Promise<SubmissionLine[]> {
  const rows = await db.selectFrom("submissions")
    .innerJoin("verdicts", "verdicts.submission_id", "submissions.id")
    .where("submissions.learner_id", "=", learnerId)
    .where(
      "submissions.slug",
      "in",
      (each) =>
        each.selectFrom("cohort_exercises").where("cohort_id", "=", cohortId).select("slug"),
    )
    .where("submissions.id", ">", afterId)
    .$if(counts_until !== null, (each) => each.where("submissions.created_at", "<=", counts_until))
    .where(sql<boolean>`not exists (select 1 from class_submissions as marked
      where marked.submission_id = submissions.id and cohort_id = ${cohortId} and status <> 'counted')`)
    .orderBy("submissions.id")
    .limit(SUBMISSIONS_PER_PAGE)
    .select([
      ...["submissions.id", "submissions.learner_id as member", "submissions.slug"] as const,
      ...[
        "submissions.language",
        "submissions.missing_languages as missing",
        "submissions.source",
        "submissions.created_at as createdAt",
      ] as const,
      ...["verdicts.verdict", "verdicts.score", "verdicts.json"] as const,
      "verdicts.created_at as judgedAt",
      ...["verdicts.grader_hash as graderHash", "verdicts.engine_hash as engineHash"] as const,
    ])
    .execute();
  const parts = await readSubmissionParts(db, cohortId, rows.map(({ id }) => id));
  return rows.map((
    { id, member, slug, language, missing, source, createdAt, judgedAt, ...verdict },
  ) => ({
    kind: "submission",
    id,
    member,
    slug,
    ...language !== DEFAULT_LANGUAGE.name && { language },
    ...missing !== null && { missingLanguages: JSON.parse(missing) },
    source,
    createdAt,
    verdict: { ...verdict, createdAt: judgedAt, failures: parts.failures.get(id) ?? [] },
    past: parts.past.get(id) ?? [],
    remarks: parts.remarks.get(id) ?? [],
  }));
}

/** Reads the failed checks, earlier verdicts and comments of some submissions. */
async function readSubmissionParts(db: Database, cohortId: string, ids: readonly string[]) {
  if (ids.length === 0) return { failures: new Map(), past: new Map(), remarks: new Map() };
  const [failures, pastVerdicts, remarks] = await Promise.all([
    db.selectFrom("failures").where("submission_id", "in", ids).orderBy("place")
      .select(["submission_id as of", "check_name as check", "shape"]).execute(),
    db.selectFrom("verdict_history").where("submission_id", "in", ids).orderBy("id")
      .select(["submission_id as of", "verdict", "score", "json"])
      .select(selectRegradeReason(cohortId).as("reason"))
      .select(["created_at as createdAt", "replaced_at as replacedAt"]).execute(),
    db.selectFrom("remarks").where("submission_id", "in", ids).orderBy("id")
      .where(isInScopeOrNone("cohort_id", cohortId))
      .select(["submission_id as of", "line", "text", "created_at as createdAt", AUTHOR]).execute(),
  ]);
  return {
    failures: groupBySubmission(failures),
    past: groupBySubmission(pastVerdicts),
    remarks: groupBySubmission(remarks.map(omitUnknownAuthor)),
  };
}

function groupBySubmission<Row extends { of: string }>(
  rows: readonly Row[],
): Map<string, Omit<Row, "of">[]> {
  const rowsBySubmission = new Map<string, Omit<Row, "of">[]>();
  for (const { of, ...row } of rows) {
    rowsBySubmission.set(of, [...rowsBySubmission.get(of) ?? [], row]);
  }
  return rowsBySubmission;
}
