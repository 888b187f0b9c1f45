import { type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

/**
 * Ids from `newId` begin with their time, and lists are sorted by id. PostgreSQL sorts text by the
 * database's collation, which can break that order. So id columns get the collation "C", which
 * compares bytes, as SQLite does. Also adds `fold_case`, which earlier releases used.
 */
export async function up(db: Kysely<never>): Promise<void> {
  if (!isPostgres(db as never)) return;
  for (const [table, columns] of Map.groupBy(await listIds(db), ({ table }) => table)) {
    const changes = columns.map(({ name }) =>
      sql`alter column ${sql.ref(name)} type text collate "C"`
    );
    await sql`alter table ${sql.table(table)} ${sql.join(changes)}`.execute(db);
  }
  // In a database with the locale C, `lower` only converts ASCII letters unless it gets a
  // collation.
  const collation = await hasIcu(db) ? sql` collate "und-x-icu"` : sql``;
  await sql`create function fold_case(value text) returns text language sql immutable strict
    as $$ select lower(value${collation}) $$`.execute(db);
}

interface Column {
  readonly table: string;
  readonly name: string;
}

async function listIds(db: Kysely<never>): Promise<Column[]> {
  const { rows } = await sql<Column>`
    select table_name as "table", column_name as name from information_schema.columns
    where table_schema = current_schema() and data_type = 'text'
      and (column_name = 'id' or column_name like '%\\_id')
    order by table_name, column_name`.execute(db);
  return rows;
}

/** Returns whether the server supports ICU collations. Packaged ones do. */
async function hasIcu(db: Kysely<never>): Promise<boolean> {
  const { rows } = await sql`select from pg_collation where collname = 'und-x-icu'
    and collencoding in (-1, pg_char_to_encoding(getdatabaseencoding()))`.execute(db);
  return rows.length > 0;
}
