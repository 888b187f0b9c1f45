import { type RawBuilder, sql } from "kysely";

/**
 * Returns SQL for the name of a staff member who wrote something, here or on the site that a cohort
 * was imported from. The name is null if they have deleted their account.
 *
 * @param authorId the column with their id.
 */
export function authorName(authorId: string): RawBuilder<string | null> {
  const id = sql.ref(authorId);
  return sql`coalesce((select name from learners as author where author.id = ${id}),
    (select name from imported_authors as author where author.id = ${id}))`;
}
