import { recordAudit } from "@/server/audit/audit.ts";
import { storeInstructor } from "@/server/classes/cohort_instructors.ts";
import { createJoinCode } from "@/server/classes/roster/join_code.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { storeFailures } from "@/server/submissions/queue/queue.ts";
import type { Database } from "@/server/db/schema.ts";
import { refreshStandings } from "@/server/classes/grades/standings.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { formatId, newId } from "@/lib/new_id.ts";
import { RequestError } from "@/server/http/request_error.ts";
import type {
  ArchiveLine,
  CohortLine,
  ExtensionLine,
  ManualGradeLine,
  RosterLine,
  SubmissionLine,
} from "./archive_line.ts";
import { readCohortArchive } from "./read_cohort_archive.ts";

/** Author of imported comments and grades, whose real authors have no account here. */
const IMPORTED_AUTHOR = "imported";
/** Number of lines per transaction. Other writers wait until it ends. */
const LINES_PER_TRANSACTION = 50;

/** Maps ids in the archive to ids in this database. */
interface IdMap {
  readonly cohortId: string;
  readonly members: Map<string, string>;
  /** Returns a new id that sorts by the given creation time. */
  readonly createId: (createdAt: string) => string;
}

/**
 * Creates a new cohort from an archive, with new ids, so that existing data stays unchanged. Its
 * members are learners without an account. Verdicts are stored byte for byte, including the hashes
 * of their graders. Reads the file twice: nothing is stored before the whole file has been
 * validated.
 *
 * @returns the new cohort's id.
 * @throws RequestError if the file is invalid.
 */
export async function importCohortArchive(
  db: Database,
  file: Blob,
  actorId: string,
): Promise<string> {
  await checkArchive(file);
  const ids: IdMap = { cohortId: newId(), members: new Map(), createId: createIdSequence() };
  let batch: ArchiveLine[] = [];
  const flush = async () => {
    const lines = batch;
    batch = [];
    await inTransaction(db, async (transaction) => {
      for (const line of lines) await storeLine(transaction, line, ids);
    });
  };
  for await (const line of readCohortArchive(file)) {
    batch.push(line);
    if (batch.length >= LINES_PER_TRANSACTION) await flush();
  }
  await flush();
  await inTransaction(db, async (transaction) => {
    // The cohort stays archived during the import, so that nobody can join an incomplete one.
    await transaction.updateTable("cohorts").set({ archived_at: null })
      .where("id", "=", ids.cohortId).execute();
    await storeInstructor(transaction, ids.cohortId, actorId);
    await refreshStandings(transaction, { cohortId: ids.cohortId });
    await recordAudit(transaction, {
      actorId,
      action: "cohort.import",
      subject: ids.cohortId,
      detail: { members: ids.members.size },
    });
  });
  return ids.cohortId;
}

/** Creates ids that sort by the given times, and by their order in the file if times are equal. */
function createIdSequence(): IdMap["createId"] {
  let position = 0;
  return (createdAt) => formatId(Date.parse(createdAt), position++);
}

/** Checks that ids are unique, and that every reference points to an earlier line. */
async function checkArchive(file: Blob): Promise<void> {
  const [members, submissions, exercises] = [new Set(), new Set(), new Set()];
  const createError = (what: string) =>
    new RequestError(422, "bad-archive", `The archive ${what}.`);
  const addUnique = (set: Set<unknown>, id: string) => {
    if (set.has(id)) throw createError(`has "${id}" twice`);
    set.add(id);
  };
  for await (const line of readCohortArchive(file)) {
    if (line.kind === "cohort" && !isTimeZone(line.timeZone)) {
      throw createError(`has an unknown time zone: "${line.timeZone}"`);
    }
    if (line.kind === "member") addUnique(members, line.id);
    if (line.kind === "exercise") addUnique(exercises, line.slug);
    if (line.kind === "submission") addUnique(submissions, line.id);
    if ("member" in line && line.member !== null && !members.has(line.member)) {
      throw createError(`refers to a missing member: "${line.member}"`);
    }
  }
}

function isTimeZone(name: string): boolean {
  try {
    new Intl.DateTimeFormat("en", { timeZone: name });
    return true;
  } catch {
    return false;
  }
}

async function storeLine(transaction: Database, line: ArchiveLine, ids: IdMap): Promise<void> {
  const cohort_id = ids.cohortId;
  switch (line.kind) {
    case "cohort":
      return await storeCohort(transaction, line, cohort_id);
    case "exercise": {
      const { slug, opensAt, dueAt } = line;
      await transaction.insertInto("cohort_exercises")
        .values({ cohort_id, slug, opens_at: opensAt, due_at: dueAt }).execute();
      return;
    }
    case "member": {
      const id = newId();
      ids.members.set(line.id, id);
      await insertLearnerIfMissing(transaction, { id, name: line.name, createdAt: line.joinedAt });
      await transaction.insertInto("memberships")
        .values({ cohort_id, learner_id: id, joined_at: line.joinedAt }).execute();
      return;
    }
    case "place":
      return await storeRosterEntry(transaction, line, ids);
    case "submission":
      return await storeSubmission(transaction, line, ids);
    case "override":
      return await storeManualGrade(transaction, line, ids);
    case "extension":
      return await storeExtension(transaction, line, ids);
    case "announcement": {
      const { kind: _, createdAt: created_at, ...rest } = line;
      const authorship = { id: ids.createId(created_at), author_id: IMPORTED_AUTHOR, created_at };
      await transaction.insertInto("announcements").values({ ...authorship, cohort_id, ...rest })
        .execute();
      return;
    }
    case "end":
      return;
  }
}

async function storeCohort(transaction: Database, line: CohortLine, id: string): Promise<void> {
  const now = new Date().toISOString();
  await transaction.insertInto("cohorts")
    .values({
      id,
      name: line.name,
      time_zone: line.timeZone,
      join_code: createJoinCode(),
      created_at: now,
      archived_at: now,
      late_rule: line.lateRule,
      late_percent: line.latePercent,
      hidden_names: line.hiddenNames,
      solutions_open: line.solutionsOpen,
      late_refused_since: line.lateRefusedSince ?? null,
      late_percent_before: line.latePercentBefore ?? null,
    })
    .execute();
}

async function storeRosterEntry(
  transaction: Database,
  line: RosterLine,
  ids: IdMap,
): Promise<void> {
  const { name, email, studentNumber = null, member, addedAt } = line;
  const learner_id = member === null ? null : ids.members.get(member)!;
  await transaction.insertInto("roster")
    .values({
      id: ids.createId(addedAt),
      cohort_id: ids.cohortId,
      name,
      email,
      student_number: studentNumber,
      learner_id,
      added_at: addedAt,
    })
    .execute();
}

async function storeManualGrade(
  transaction: Database,
  line: ManualGradeLine,
  ids: IdMap,
): Promise<void> {
  const { member, slug, state, score, reason, createdAt, withdrawnAt } = line;
  await transaction.insertInto("overrides")
    .values({
      id: ids.createId(createdAt),
      cohort_id: ids.cohortId,
      learner_id: ids.members.get(member)!,
      slug,
      state,
      score,
      reason,
      author_id: IMPORTED_AUTHOR,
      created_at: createdAt,
      withdrawn_at: withdrawnAt,
    })
    .execute();
}

async function storeExtension(
  transaction: Database,
  line: ExtensionLine,
  ids: IdMap,
): Promise<void> {
  const { member, slug, days, percent, dueAt, reason, createdAt } = line;
  await transaction.insertInto("extensions")
    .values({
      id: ids.createId(createdAt),
      cohort_id: ids.cohortId,
      learner_id: ids.members.get(member)!,
      slug,
      days,
      percent,
      due_at: dueAt,
      reason,
      author_id: IMPORTED_AUTHOR,
      created_at: createdAt,
    })
    .execute();
}

async function storeSubmission(
  transaction: Database,
  line: SubmissionLine,
  ids: IdMap,
): Promise<void> {
  const { member, slug, source, createdAt, verdict, past, remarks } = line;
  const id = ids.createId(createdAt);
  await transaction.insertInto("submissions")
    .values({
      id,
      learner_id: ids.members.get(member)!,
      slug,
      source,
      created_at: createdAt,
      state: "done",
      turn: 0,
      lease_owner: null,
      lease_until_ms: null,
      deaths: 0,
    })
    .execute();
  await transaction.insertInto("verdicts")
    .values({
      submission_id: id,
      verdict: verdict.verdict,
      score: verdict.score,
      json: verdict.json,
      created_at: verdict.createdAt,
      grader_hash: verdict.graderHash,
      engine_hash: verdict.engineHash,
    })
    .execute();
  for (const { createdAt, replacedAt, ...old } of past) {
    await transaction.insertInto("verdict_history")
      .values({
        id: ids.createId(replacedAt),
        submission_id: id,
        ...old,
        created_at: createdAt,
        replaced_at: replacedAt,
        regrade_id: IMPORTED_AUTHOR,
      })
      .execute();
  }
  for (const { line, text, createdAt } of remarks) {
    await transaction.insertInto("remarks")
      .values({
        id: ids.createId(createdAt),
        submission_id: id,
        line,
        text,
        author_id: IMPORTED_AUTHOR,
        created_at: createdAt,
      })
      .execute();
  }
  await storeFailures(transaction, id, verdict.failures);
}
