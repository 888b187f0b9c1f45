import type { Selectable, Updateable } from "kysely";
import { newId } from "@/lib/new_id.ts";
import type { Database } from "@/server/db/schema.ts";
import type { LineItemTable } from "@/server/db/platform_tables.ts";
import { touchCourse } from "./courses.ts";

export type LineItem = Selectable<LineItemTable>;

export async function listLineItems(db: Database, courseId: string): Promise<LineItem[]> {
  return await db.selectFrom("line_items").where("course_id", "=", courseId).orderBy("id")
    .selectAll().execute();
}

export function selectLineItemIds(db: Database, courseId: string) {
  return db.selectFrom("line_items").where("course_id", "=", courseId).select("id");
}

/** Adds a column of a course's gradebook, or updates the one with this URL. Returns its id. */
export async function storeLineItem(
  db: Database,
  item:
    & Pick<LineItem, "course_id" | "url" | "slug" | "has_link" | "was_listed">
    & Partial<Pick<LineItem, "listed_slug">>,
): Promise<string> {
  const { slug, has_link, was_listed, listed_slug } = item;
  const { id } = await db.insertInto("line_items").values({ ...item, id: newId() })
    .onConflict((conflict) =>
      conflict.columns(["course_id", "url"]).doUpdateSet({
        slug,
        has_link,
        was_listed,
        listed_slug,
      })
    )
    .returning("id")
    .executeTakeFirstOrThrow();
  return id;
}

export async function updateLineItem(
  db: Database,
  id: string,
  change: Updateable<LineItemTable>,
): Promise<void> {
  await db.updateTable("line_items").set(change).where("id", "=", id).execute();
}

/** Makes the sender read a course's columns and their grades as soon as it can. */
export async function scheduleComparison(db: Database, courseId: string): Promise<void> {
  await db.updateTable("line_items").set({ compare_at_ms: 0 })
    .where("course_id", "=", courseId).execute();
  await touchCourse(db, courseId, { columns_due_at_ms: 0 });
}

/** Stores the column of a link that somebody has opened, as part of a transaction. */
export async function storeLinkColumn(
  transaction: Database,
  courseId: string,
  link: { readonly slug: string; readonly url: string },
): Promise<void> {
  const url = normalizeColumnUrl(link.url);
  const known = (await listLineItems(transaction, courseId)).find((item) => item.url === url);
  if (known?.slug === link.slug && known.has_link === 1) return;
  const item = { course_id: courseId, url, slug: link.slug, has_link: 1 };
  await storeLineItem(transaction, { ...item, was_listed: known?.was_listed ?? 0 });
  // Read the list of columns now, since this one may replace a column that the site made.
  await touchCourse(transaction, courseId, { columns_due_at_ms: 0 });
}

/** Forgets a column, and the scores that were sent to it. */
export async function forgetLineItem(db: Database, id: string): Promise<void> {
  await db.deleteFrom("line_items").where("id", "=", id).execute();
}

/** Removes the slash at the end of a URL's path, so that a column has only one URL. */
export function normalizeColumnUrl(url: string): string {
  return url.replace(/^([^?]*[^?/])\/+(?=\?|$)/, "$1");
}
