/** Reads the cells of a gradebook, and stores what they hold. It writes nothing to the platform. */
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import { forgetAttempt, recordChange } from "./cell_changes.ts";
import { type Course, selectCoursePeople, touchCourse } from "./courses.ts";
import { listLineItems, scheduleComparison } from "./line_items.ts";
import { PlatformError, toPlatformError } from "./platform_client.ts";
import {
  holdsScore,
  readResults,
  type Result,
  type ResultQuery,
  type ResultSource,
  toScore,
} from "./results.ts";
import { type SentScore, storeSentScore, toSentScore } from "./sent_scores.ts";

type Reading = Pick<SentScore, "finding" | "found_score" | "found_feedback">;

/**
 * Compares a column, or one person's cell in it.
 *
 * @returns the ids of the learners whose cells it has compared. It leaves out cells that another
 *   process was writing.
 * @throws PlatformError if the results cannot be read.
 */
export async function compareCells(source: ResultSource, query: ResultQuery): Promise<Set<string>> {
  const { course, column } = query;
  const before = await listKnownCells(source.db, query);
  const { results, isCut } = await readResults(source, query);
  // After a merge of users, Canvas lists a person under an id that the site does not know.
  const mayLackSome = query.person === undefined &&
    (isCut || results.keys().some((subject) => !before.has(subject)));
  for (const [subject, { sent, role }] of mayLackSome ? before : []) {
    const isExpected = sent.found_score !== null || sent.finding !== null || sent.is_in_doubt === 1;
    if (results.has(subject) || !isExpected || role !== "student") continue;
    const person = { learnerId: sent.learner_id, subject };
    const result = (await readResults(source, { ...query, person })).results.get(subject);
    if (result !== undefined) results.set(subject, result);
  }
  const losses = listLosses(before, results);
  // Only the whole column shows whether one grade is lost, or all of them.
  if (losses.includes(true) && query.person) return compareCells(source, { course, column });
  const students = [...before.values()].filter(({ role }) => role === "student");
  const isMostLost = (all: readonly boolean[]) =>
    all.filter(Boolean).length > Math.max(1, all.length / 2, students.length / 10);
  const isReset = isMostLost(losses) && isMostLost(await listCourseLosses(source, course));
  return await inTransaction(source.db, async (transaction) => {
    if (isReset) {
      await touchCourse(transaction, course.id, { hold: "reset" });
      if (course.hold !== "reset") await scheduleComparison(transaction, course.id);
    }
    const learnerIds = new Set<string>();
    for (const [subject, { sent }] of await listKnownCells(transaction, query)) {
      const earlier = before.get(subject)?.sent;
      if (earlier?.timestamp_ms !== sent.timestamp_ms || isBeingWritten(earlier)) continue;
      await storeReading(transaction, query, sent, results.get(subject));
      learnerIds.add(sent.learner_id);
    }
    return learnerIds;
  });
}

/** Returns, for each score that a column should still have, whether it is gone. */
function listLosses(cells: Map<string, { sent: SentScore }>, results?: Map<string, Result>) {
  return [...cells].filter(([, { sent }]) => sent.score !== null && sent.finding !== "missing")
    .map(([subject]) => !results?.has(subject));
}

/** A reset may delete columns, so one that cannot be read counts as lost. */
async function listCourseLosses(source: ResultSource, course: Course): Promise<boolean[]> {
  const losses: boolean[] = [];
  for (const column of await listLineItems(source.db, course.id)) {
    const cells = await listKnownCells(source.db, { course, column });
    const answer = await readResults(source, { course, column }).catch(toPlatformError);
    if (answer instanceof PlatformError && answer.isOutage) throw answer;
    losses.push(...listLosses(cells, answer instanceof PlatformError ? undefined : answer.results));
  }
  return losses;
}

function isBeingWritten({ is_in_doubt, refusal, next_try_at_ms }: SentScore): boolean {
  return is_in_doubt === 1 && refusal === null && next_try_at_ms > Date.now();
}

async function listKnownCells(db: Database, { course, column, person }: ResultQuery) {
  const rows = await selectCoursePeople(db, course)
    .leftJoin("sent_scores", (join) =>
      join.on("sent_scores.line_item_id", "=", column.id)
        .onRef("sent_scores.learner_id", "=", "course_people.learner_id"))
    .$if(!!person, (query) => query.where("course_people.learner_id", "=", person!.learnerId))
    .select("course_people.role").selectAll("sent_scores")
    .execute();
  const key = { line_item_id: column.id, cohort_id: course.cohort_id, slug: column.slug };
  return new Map(
    rows.map((
      { learnerId: learner_id, subject, role, ...row },
    ) => [subject, { role, sent: toSentScore(row, { ...key, learner_id }) }]),
  );
}

async function storeReading(
  db: Database,
  { course, column }: ResultQuery,
  sent: SentScore,
  result: Result | undefined,
): Promise<void> {
  const reading = judgeCell(course, sent, result);
  const isUnchanged = reading.finding === sent.finding &&
    reading.found_score === sent.found_score && reading.found_feedback === sent.found_feedback;
  if (sent.is_in_doubt === 1) {
    const { tried_score: score, decided_feedback: found_feedback } = sent;
    if (holdsScore(result, score, found_feedback)) {
      // Only the answer was lost. The doubt stays until the same request has succeeded.
      const arrived = { score, finding: null, found_score: score, found_feedback };
      return await storeSentScore(db, sent, arrived);
    }
    if (isUnchanged) await forgetAttempt(db, sent);
  } else if (isUnchanged) return;
  const isKept = sent.decision === "keep" || sent.decision === "ask again";
  const isLost = reading.finding === "missing" && sent.finding !== "missing";
  if (isLost && sent.found_score !== null && (isKept || sent.finding === "changed")) {
    await recordChange(db, sent, { slug: column.slug, new_score: null, reason: "lost" });
  }
  await storeSentScore(db, sent, {
    ...reading,
    is_in_doubt: 0,
    ...!isUnchanged && !isKept && { decision: null, decided_feedback: null },
    ...isLost && isKept && { decision: "ask again" },
  });
  if (!isUnchanged) await touchCourse(db, course.id);
}

function judgeCell({ product }: Course, sent: SentScore, result: Result | undefined): Reading {
  const { finding, found_score, found_feedback } = sent;
  if (result === undefined) {
    const wasEmpty = finding === null && sent.score === null;
    return { finding: wasEmpty ? null : "missing", found_score, found_feedback };
  }
  // These two list an empty cell only if somebody has written it. It may have feedback.
  const isByPerson = sent.sent_at === null && sent.score === null &&
    (product === "moodle" || product === "canvas");
  const own = (finding === null ? [sent.score, found_score] : [sent.score])
    .find((score) => holdsScore(result, score));
  if (own !== undefined && !isByPerson) {
    return { finding: null, found_score: own, found_feedback: null };
  }
  return { finding: "changed", found_score: toScore(result), found_feedback: result.feedback };
}
