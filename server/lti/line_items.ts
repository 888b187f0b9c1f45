import type { Insertable, Selectable, Updateable } from "kysely";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import type { LineItemTable } from "@/server/db/platform_tables.ts";
import { newId } from "../new_id.ts";
import { touchCourse } from "./courses.ts";
import { storeSentScore } from "./sent_scores.ts";

export type LineItem = Selectable<LineItemTable>;

export async function listLineItems(db: Database, courseId: string): Promise<LineItem[]> {
  return await db.selectFrom("line_items").where("course_id", "=", courseId)
    .where("is_deleted", "=", 0).orderBy("id").selectAll().execute();
}

export function selectLineItemIds(db: Database, courseId: string) {
  return db.selectFrom("line_items").where("course_id", "=", courseId).select("id");
}

/** Returns whether the platform has refused the permission to read a column's grades. */
export function isUnreadable({ unreadable_at_ms }: LineItem): boolean {
  return unreadable_at_ms !== null && unreadable_at_ms <= Date.now();
}

/**
 * Adds a column of a course's gradebook, or updates the one with this URL. Returns its id. A new
 * column may take the place of another, so it inherits what teachers entered or kept there.
 */
export function storeLineItem(db: Database, item: Omit<Insertable<LineItemTable>, "id">) {
  const { course_id, slug, url } = item;
  return inTransaction(db, async (transaction): Promise<string> => {
    const known = await transaction.updateTable("line_items").set({ ...item, is_deleted: 0 })
      .where((each) => each.and({ course_id, url })).returning("id").executeTakeFirst();
    if (known !== undefined) return known.id;
    // Links often come week by week. An exercise whose column the site had added would count twice.
    const links = selectLineItemIds(db, course_id).where("has_link", "=", 1);
    if (item.has_link === 1) {
      await transaction.updateTable("courses").set({ makes_columns: 0 })
        .where("id", "=", course_id).where(({ not, exists }) => not(exists(links))).execute();
    }
    const id = newId();
    const others = await transaction.selectFrom("sent_scores")
      .where("line_item_id", "in", selectLineItemIds(db, course_id).where("slug", "=", slug))
      .orderBy("line_item_id").selectAll().execute();
    const sent_elsewhere_at = others.flatMap(({ sent_at }) => sent_at ?? []).sort().at(-1);
    await transaction.insertInto("line_items").values({ ...item, id, sent_elsewhere_at }).execute();
    // For each learner, the newest column counts.
    for (const row of new Map(others.map((each) => [each.learner_id, each])).values()) {
      const { found_score, found_feedback } = row;
      const isKept = row.decision !== null && row.decision !== "send";
      if (row.finding === null && !isKept) continue;
      const entry = {
        finding: "changed",
        found_score,
        found_feedback,
        decision: "ask again",
      } as const;
      await storeSentScore(transaction, { ...row, line_item_id: id, slug }, entry);
    }
    return id;
  });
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
  // Read the list of columns now, since this one may replace a column that was deleted.
  await touchCourse(transaction, courseId, { columns_due_at_ms: 0 });
}

/** Removes the slash at the end of a URL's path, so that a column has only one URL. */
export function normalizeColumnUrl(url: string): string {
  return url.replace(/^([^?]*[^?/])\/+(?=\?|$)/, "$1");
}
