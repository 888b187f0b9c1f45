import { SCORE_MAX } from "@/lib/score_max.ts";
import type { Database } from "@/server/db/schema.ts";
import { LINE_ITEM_SCOPE, readJsonText, toJsonObject } from "./claims.ts";
import { tryToCompare } from "./compare_tasks.ts";
import type { Course } from "./courses.ts";
import {
  forgetLineItem,
  type LineItem,
  listLineItems,
  normalizeColumnUrl,
  storeLineItem,
  updateLineItem,
} from "./line_items.ts";
import { PlatformError, readPlatformJson } from "./platform_client.ts";
import { type PlatformConnection, readPages } from "./read_pages.ts";

/** The columns of a course's gradebook (LTI Assignment and Grade Services 2.0, section 3.2). */
export interface ColumnService extends PlatformConnection {
  readonly db: Database;
  readonly course: Course;
  /** URL of the list of columns. */
  readonly url: string;
  /** Titles of all exercises by slug. */
  readonly titles: ReadonlyMap<string, string>;
}

interface ListedColumn {
  readonly url: string;
  /** Undefined if the list does not say which exercise it belongs to. */
  readonly slug: string | undefined;
  readonly resourceId: string | undefined;
  /** True if it has the title of the exercise that its resource id names. */
  readonly hasMatchingTitle: boolean;
  readonly hasLink: boolean;
  /** True if it looks like a column that the site made: for an exercise, but not for a link. */
  readonly looksOwn: boolean;
}

/**
 * Reads a gradebook's list of columns. Stores new ones, follows changed ones, forgets deleted ones,
 * and deletes the site's own column of an exercise that has a link's column now.
 *
 * @param missingId a column for which the platform has answered 404.
 */
export async function updateColumns(service: ColumnService, missingId?: string): Promise<void> {
  const { db, course: { id: courseId } } = service;
  // Read the stored columns first: one that a launch adds meanwhile may not be in the list.
  const knownItems = await listLineItems(db, courseId);
  const { columns, isCut } = await listColumns(service);
  for (const { id, url, was_listed } of knownItems) {
    // Some platforms do not list the columns of links, so absence alone proves nothing.
    const isGone = (was_listed === 1 && !isCut) || id === missingId;
    if (isGone && !columns.has(url)) await forgetLineItem(db, id);
  }
  const itemsByUrl = new Map((await listLineItems(db, courseId)).map((item) => [item.url, item]));
  for (const { url, hasLink, ...column } of columns.values()) {
    const known = itemsByUrl.get(url);
    const slug = chooseSlug(known, column);
    const has_link = Math.max(known?.has_link ?? 0, Number(hasLink));
    const listed_slug = column.resourceId ?? known?.listed_slug ?? null;
    const isStored = known?.was_listed === 1 && known.has_link === has_link &&
      known.listed_slug === listed_slug;
    if (slug === undefined || isStored) continue;
    await storeLineItem(db, {
      course_id: courseId,
      url,
      slug,
      has_link,
      was_listed: 1,
      listed_slug,
    });
  }
  await deleteReplacedColumns(service, columns);
}

/** Adds a column for an exercise to the gradebook. Returns its id. */
export async function addColumn(service: ColumnService, slug: string): Promise<string> {
  const { db, send, platform, titles, course: { id: courseId } } = service;
  const response = await send(platform, LINE_ITEM_SCOPE, service.url, {
    method: "POST",
    headers: { "Content-Type": "application/vnd.ims.lis.v2.lineitem+json" },
    body: JSON.stringify({
      label: titles.get(slug) ?? slug,
      scoreMaximum: SCORE_MAX,
      resourceId: slug,
    }),
  });
  const id = readJsonText(toJsonObject(await readPlatformJson(response)), "id");
  if (id === undefined) throw new PlatformError("The gradebook sent a column without an id");
  const url = normalizeColumnUrl(id);
  if ((await listLineItems(db, courseId)).some((item) => item.url === url)) {
    throw new PlatformError("The gradebook answered with the column of another exercise");
  }
  return await storeLineItem(db, { course_id: courseId, url, slug, has_link: 0, was_listed: 0 });
}

/**
 * Follows the list when a column's resource id changes there. Otherwise the last launch decides,
 * since editing a link's address leaves the resource id as it was.
 */
function chooseSlug(
  known: LineItem | undefined,
  { slug, resourceId, hasMatchingTitle }: Omit<ListedColumn, "url" | "hasLink">,
): string | undefined {
  if (known === undefined) return slug;
  // Earlier releases did not store the resource id, so the title must confirm a change.
  const isChanged = known.listed_slug === null
    ? known.was_listed === 1 && hasMatchingTitle
    : known.listed_slug !== resourceId;
  return isChanged ? resourceId ?? known.slug : known.slug;
}

async function listColumns(service: ColumnService) {
  const { pages, isCut } = await readPages(service, {
    url: service.url,
    scope: LINE_ITEM_SCOPE,
    mediaType: "application/vnd.ims.lis.v2.lineitemcontainer+json",
  });
  if (!pages.every(Array.isArray)) throw new PlatformError("The gradebook sent no list of columns");
  const columns = pages.flat().flatMap((item) => readColumn(item, service.titles) ?? []);
  return { columns: new Map(columns.map((column) => [column.url, column])), isCut };
}

function readColumn(json: unknown, titles: ColumnService["titles"]): ListedColumn | undefined {
  const item = toJsonObject(json);
  const [id, resourceId, label, linkId] = ["id", "resourceId", "label", "resourceLinkId"]
    .map((name) => readJsonText(item, name));
  if (id === undefined) return undefined;
  // Blackboard leaves out the resource id of a link's column, so the title must identify it.
  const slug = [...titles].find(([slug, title]) =>
    resourceId === undefined ? title === label : slug === resourceId
  )?.[0];
  const hasLink = linkId !== undefined;
  const looksOwn = !hasLink && resourceId !== undefined;
  const hasMatchingTitle = label !== undefined && titles.get(resourceId ?? "") === label;
  return { url: normalizeColumnUrl(id), slug, resourceId, hasMatchingTitle, hasLink, looksOwn };
}

async function deleteReplacedColumns(
  service: ColumnService,
  columns: ReadonlyMap<string, ListedColumn>,
): Promise<void> {
  const { db, course } = service;
  const items = await listLineItems(db, course.id);
  // A link that is not in the list may have been deleted, and then replaces nothing.
  const linkedSlugs = items.filter(({ has_link, url }) => has_link === 1 && columns.has(url))
    .map(({ slug }) => slug);
  for (const item of items) {
    const { id, url, slug, has_link, replacement } = item;
    if (has_link === 1 || !columns.get(url)?.looksOwn || !linkedSlugs.includes(slug)) {
      if (replacement !== null) await updateLineItem(db, id, { replacement: null });
    } else if (replacement === null) {
      // A column that stays keeps getting scores, so it does not go stale.
      if (await deleteIfUntouched(service, item)) await forgetLineItem(db, id);
      else await updateLineItem(db, id, { replacement: "waits" });
    }
  }
}

/** Deletes a column if its results prove that it holds only the site's scores. */
async function deleteIfUntouched(service: ColumnService, column: LineItem): Promise<boolean> {
  const { send, platform, course } = service;
  // Canvas's results leave out teachers' comments, so they prove nothing.
  if (course.product === "canvas") return false;
  if (!(await tryToCompare(service, course, { column }))?.holdsOnlySentScores) return false;
  try {
    const init = { method: "DELETE", headers: {} };
    await (await send(platform, LINE_ITEM_SCOPE, column.url, init)).body?.cancel();
    return true;
  } catch (error) {
    if (!(error instanceof PlatformError) || error.isOutage) throw error;
    return false;
  }
}
