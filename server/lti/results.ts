/** The grades in a gradebook's column (LTI Assignment and Grade Services 2.0, section 3.3). */
import { SCORE_MAX } from "@/lib/score_max.ts";
import { readJsonText, RESULT_SCOPE, toJsonObject } from "./claims.ts";
import { PlatformError } from "./platform_client.ts";
import { type PlatformConnection, readPages } from "./read_pages.ts";

/** A cell that somebody has written. Moodle and Canvas list no others. */
export interface Result {
  /** Points out of `maximum`; null if the cell is empty. */
  readonly points: number | null;
  readonly maximum: number;
  readonly hasFeedback: boolean;
}

export interface ResultList {
  /** Results by the platform's id of the person. */
  readonly results: ReadonlyMap<string, Result>;
  /** True if the column has more results than the site reads. */
  readonly isCut: boolean;
}

export interface ResultQuery {
  /** URL of the column. */
  readonly url: string;
  /** The platform's software, such as "moodle". */
  readonly product: string | null;
  /** The platform's id of the only person to read. Default: everybody. */
  readonly subject?: string;
}

/** Canvas's largest page. Its default is 10. */
const CANVAS_PAGE_SIZE = 50;
/** Largest error of a gradebook that rounds points to two decimals. */
const ROUNDING_MAX = 0.00501;

/** @throws PlatformError if the platform refuses, or its answer is not a list of results. */
export async function readResults(
  connection: PlatformConnection,
  { url, product, subject }: ResultQuery,
): Promise<ResultList> {
  const parameters = new URLSearchParams({
    ...subject !== undefined && { user_id: subject },
    // Moodle gets no limit: it sends everything at once, and its links to pages are malformed.
    ...product === "canvas" && { limit: String(CANVAS_PAGE_SIZE) },
  });
  const query = parameters.size === 0 ? "" : `${url.includes("?") ? "&" : "?"}${parameters}`;
  const { pages, isCut } = await readPages(connection, {
    url: url.replace(/\?|$/, "/results$&") + query,
    scope: RESULT_SCOPE,
    mediaType: "application/vnd.ims.lis.v2.resultcontainer+json",
  });
  if (!pages.every(Array.isArray)) throw new PlatformError("The gradebook sent no list of grades");
  return { results: new Map(pages.flat().map(readResult)), isCut };
}

/** Returns whether a cell holds nothing but a score of the site. Null stands for an empty cell. */
export function holdsOnly({ points, maximum, hasFeedback }: Result, score: number | null): boolean {
  if (hasFeedback) return false;
  if (points === null || score === null) return points === score;
  return Math.abs(points - score * maximum / SCORE_MAX) <= ROUNDING_MAX;
}

/** Converts a result to the site's scale, with two decimals. */
export function toScore({ points, maximum }: Result): number | null {
  return points === null ? null : Number((points * SCORE_MAX / maximum).toFixed(2));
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
  return [subject, { points, maximum, hasFeedback: readJsonText(item, "comment") !== undefined }];
}
