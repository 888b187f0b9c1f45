import type { Database } from "@/server/db/schema.ts";
import { SCORE_MAX } from "../classes/grades/score_max.ts";
import { ScopeRefusal } from "./authorized_requests.ts";
import { LINE_ITEM_READ_SCOPE, LINE_ITEM_SCOPE, readJsonText, toJsonObject } from "./claims.ts";
import type { Course } from "./courses.ts";
import {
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

type ListedColumn = NonNullable<ReturnType<typeof readColumn>>;

/**
 * Reads a gradebook's list of columns, and stores which ones are new, changed or deleted.
 *
 * @param missingId a column for which the platform has answered 404.
 */
export async function updateColumns(service: ColumnService, missingId?: string): Promise<void> {
  const { db, course: { id: course_id } } = service;
  // Read the stored columns first: one that a launch adds meanwhile may not be in the list.
  const knownItems = await listLineItems(db, course_id);
  const { columns, isCut } = await listColumns(service);
  for (const { id, url, was_listed } of knownItems) {
    // Some platforms do not list the columns of links, so absence alone proves nothing.
    const isGone = (was_listed === 1 && !isCut) || id === missingId;
    if (isGone && !columns.has(url)) await updateLineItem(db, id, { is_deleted: 1 });
  }
  const items = await db.selectFrom("line_items").where("course_id", "=", course_id).orderBy("id")
    .selectAll().execute();
  for (const column of columns.values()) {
    const { url, label, linkId, maximum } = column;
    const known = items.find((item) => item.url === url);
    // After a reset, Moodle gives a link a new column without a resource id.
    const slug = chooseSlug(service, known, column) ??
      items.findLast((item) => item.link_id === linkId)?.slug;
    if (slug === undefined) continue;
    await storeLineItem(db, {
      ...{ course_id, url, slug, was_listed: 1, link_id: linkId, listed_slug: column.resourceId },
      has_link: Math.max(known?.has_link ?? 0, Number(linkId !== undefined)),
      maximum,
      label,
      ...known && await noteNewMaximum(db, known, column),
    });
  }
}

/** Returns the fields that tell staff of a changed maximum, if the column already had grades. */
async function noteNewMaximum(db: Database, known: LineItem, { maximum, linkId }: ListedColumn) {
  const earlier = known.maximum ??
    (linkId === undefined && known.has_link === 0 ? SCORE_MAX : null);
  if (earlier === null || maximum === null || earlier === maximum) return undefined;
  const scored = await db.selectFrom("sent_scores").where("line_item_id", "=", known.id)
    .where("found_score", ">", 0).select("score").limit(1).executeTakeFirst();
  return scored && { earlier_maximum: earlier, compare_at_ms: 0 };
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
function chooseSlug({ titles }: ColumnService, known: LineItem | undefined, column: ListedColumn) {
  const { resourceId, label } = column;
  if (known === undefined) {
    // Blackboard leaves out the resource id of a link's column, so the title must identify it.
    return [...titles].find(([slug, title]) => resourceId ? slug === resourceId : title === label)
      ?.[0];
  }
  // Earlier releases did not store the resource id, so the title must confirm a change.
  const isChanged = known.listed_slug === null
    ? known.was_listed === 1 && label !== undefined && titles.get(resourceId ?? "") === label
    : known.listed_slug !== resourceId;
  return isChanged ? resourceId ?? known.slug : known.slug;
}

async function listColumns(service: ColumnService) {
  const mediaType = "application/vnd.ims.lis.v2.lineitemcontainer+json";
  const read = (scope: string) => readPages(service, { url: service.url, scope, mediaType });
  const { pages, isCut } = await read(LINE_ITEM_SCOPE)
    .catch((error) =>
      error instanceof ScopeRefusal ? read(LINE_ITEM_READ_SCOPE) : Promise.reject(error)
    );
  if (!pages.every(Array.isArray)) throw new PlatformError("The gradebook sent no list of columns");
  const columns = pages.flat().flatMap((item) => readColumn(item) ?? []);
  return { columns: new Map(columns.map((column) => [column.url, column])), isCut };
}

function readColumn(json: unknown) {
  const item = toJsonObject(json);
  const [id, resourceId, label, linkId] = ["id", "resourceId", "label", "resourceLinkId"]
    .map((name) => readJsonText(item, name));
  if (id === undefined) return undefined;
  const maximum = typeof item?.scoreMaximum === "number" ? item.scoreMaximum : null;
  return { url: normalizeColumnUrl(id), resourceId, label, linkId, maximum };
}
