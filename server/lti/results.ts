/** The grades in a gradebook's column (LTI Assignment and Grade Services 2.0, section 3.3). */
import type { Database } from "@/server/db/schema.ts";
import { roundScore } from "../classes/grades/round_score.ts";
import { SCORE_MAX } from "../classes/grades/score_max.ts";
import { ScopeRefusal } from "./authorized_requests.ts";
import type { Cell } from "./cells.ts";
import { readJsonText, RESULT_SCOPE, toJsonObject } from "./claims.ts";
import type { Course } from "./courses.ts";
import type { LineItem } from "./line_items.ts";
import { PlatformError, toPlatformError } from "./platform_client.ts";
import { type PlatformConnection, readPages } from "./read_pages.ts";
import { findRefusalCause, isRefusal } from "./refusals.ts";

export type ResultSource = PlatformConnection & { readonly db: Database };

export interface Result {
  /** Points out of `maximum`; null if the cell is empty. */
  readonly points: number | null;
  readonly maximum: number;
  readonly feedback: string | null;
}

export interface ResultQuery {
  readonly course: Course;
  readonly column: LineItem;
  /** The only person to read. Default: everybody. */
  readonly person?: Pick<Cell, "learnerId" | "subject">;
}

/** Canvas's largest page. Its default is 10. */
const CANVAS_PAGE_SIZE = 50;
/** Largest error of a gradebook that rounds points to two decimals. */
const ROUNDING_MAX = 0.00501;
/** Time for which a platform must refuse to show grades before the site writes without reading. */
const REFUSAL_MS_MIN = { ifNeverRead: 60_000, otherwise: 24 * 60 * 60_000 };

/**
 * Reads results by the platform's id of the person, and notes whether the column may be read.
 *
 * @throws PlatformError if the platform refuses, or its answer is not a list of results.
 */
export async function readResults(source: ResultSource, query: ResultQuery) {
  const answer = await requestResults(source, query).catch(toPlatformError);
  const update = source.db.updateTable("line_items").where("id", "=", query.column.id);
  if (!(answer instanceof PlatformError)) {
    await update.set({ unreadable_at_ms: null }).where("unreadable_at_ms", "is not", null)
      .execute();
    return answer;
  }
  const delayMs = await findRefusalDelay(source, answer);
  if (delayMs === undefined) throw answer;
  const atMs = Date.now() + delayMs;
  await update.set({ unreadable_at_ms: atMs }).where("unreadable_at_ms", "is", null).execute();
  throw answer;
}

/** Returns the time after which an error means "cannot be read"; undefined if it never does. */
async function findRefusalDelay({ db, platform }: ResultSource, error: PlatformError) {
  if (error instanceof ScopeRefusal) return 0;
  if (!isRefusal(error)) return undefined;
  const compared = await db.selectFrom("line_items").innerJoin("courses", "courses.id", "course_id")
    .where("platform_id", "=", platform.id).where("compared_at", "is not", null)
    .select("url").limit(1).executeTakeFirst();
  if (compared === undefined) return REFUSAL_MS_MIN.ifNeverRead;
  return findRefusalCause(error) === "not allowed" ? REFUSAL_MS_MIN.otherwise : undefined;
}

/** Returns whether a cell holds exactly this score and feedback. Null stands for none. */
export function holdsScore(
  result: Result | undefined,
  score: number | null,
  feedback: string | null = null,
): boolean {
  if (result === undefined) return score === null;
  const points = score === null ? null : score * result.maximum / SCORE_MAX;
  return result.feedback === feedback && isSameScore(result.points, points);
}

export function isSameScore(one: number | null, other: number | null): boolean {
  return one === null || other === null ? one === other : Math.abs(one - other) <= ROUNDING_MAX;
}

/** Converts a result to the site's scale, precisely enough to put it back. */
export function toScore({ points, maximum }: Result): number | null {
  return points === null ? null : roundScore(points * SCORE_MAX / maximum, 6);
}

async function requestResults(source: ResultSource, { course, column, person }: ResultQuery) {
  const { url } = column;
  const parameters = new URLSearchParams({
    ...person && { user_id: person.subject },
    // Moodle gets no limit: it sends everything at once, and its links to pages are malformed.
    ...course.product === "canvas" && { limit: String(CANVAS_PAGE_SIZE) },
  });
  const query = parameters.size === 0 ? "" : `${url.includes("?") ? "&" : "?"}${parameters}`;
  const { pages, isCut } = await readPages(source, {
    url: url.replace(/\?|$/, "/results$&") + query,
    scope: RESULT_SCOPE,
    mediaType: "application/vnd.ims.lis.v2.resultcontainer+json",
  });
  if (!pages.every(Array.isArray)) throw new PlatformError("The gradebook sent no list of grades");
  const results = pages.flat().map(readResult);
  // The answer about one person is theirs, whatever id it names.
  if (person !== undefined && results.length === 1) results[0][0] = person.subject;
  return { results: new Map(results), isCut };
}

function readResult(json: unknown): [subject: string, Result] {
  const item = toJsonObject(json) ?? {};
  const { userId, resultScore = null, resultMaximum } = item;
  const subject = typeof userId === "number" ? String(userId) : readJsonText(item, "userId");
  const points = resultScore === null ? null : Number(resultScore);
  // The standard's default is 1. Canvas has assignments worth 0, whose points it does not scale.
  const maximum = Number(resultMaximum ?? 1) || SCORE_MAX;
  if (subject === undefined || !Number.isFinite((points ?? 0) * SCORE_MAX / maximum)) {
    throw new PlatformError("The gradebook sent a grade that Truthlab cannot read");
  }
  return [subject, { points, maximum, feedback: readJsonText(item, "comment") ?? null }];
}
