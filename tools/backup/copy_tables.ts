import { type Kysely, sql } from "kysely";
import type { Database } from "@/server/db/schema.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";

/** Explains in one line why the database was not moved to PostgreSQL. */
export class MigrationError extends Error {
  override name = "MigrationError";
}

/** A table with the columns that identify its rows. */
interface Table {
  readonly name: string;
  readonly key: readonly { readonly name: string; readonly isText: boolean }[];
  /** Tables that its rows refer to, which must be copied first. */
  readonly needs: readonly string[];
}

export interface CopiedTable {
  readonly table: string;
  readonly rows: number;
}

type Row = Record<string, unknown>;
/** A database whose tables have no types, since their names are only known at run time. */
type UntypedDatabase = Kysely<Record<string, Row>>;

/**
 * Number of rows to read, write and compare at a time. A statement can have at most 65,535
 * parameters.
 */
const ROWS_PER_PAGE = 500;
/** Kysely's own tables, which list the applied migrations. Both databases have them. */
const MIGRATION_TABLES = /^kysely_/;

/**
 * Copies all rows of a database to an empty one with the same tables, and compares every value.
 * Copies everything or nothing. No other process may write to either database during that time.
 *
 * @param source a SQLite database.
 * @param target a PostgreSQL database.
 * @throws MigrationError
 */
export async function copyTables(
  source: Database,
  target: Database,
  onCopied: (copied: CopiedTable) => void = () => {},
): Promise<void> {
  await inTransaction(source, (from) =>
    inTransaction(target, async (to) => {
      const [sqlite, postgres] = [from, to].map((db) => db as unknown as UntypedDatabase);
      const tables = sortByReferences(await readTables(sqlite));
      for (const table of tables) await assertTableIsEmpty(postgres, table);
      for (const table of tables) await copyTable(sqlite, postgres, table);
      for (const table of tables) {
        onCopied({ table: table.name, rows: await compareTable(sqlite, postgres, table) });
      }
    }));
}

async function readTables(db: UntypedDatabase): Promise<Table[]> {
  const { rows } = await sql<{ name: string }>`
    select name from sqlite_schema where type = 'table' and name not like 'sqlite_%'`.execute(db);
  const names = rows.map(({ name }) => name).filter((name) => !MIGRATION_TABLES.test(name));
  return await Promise.all(names.map(async (name) => {
    const columns = await sql<{ name: string; type: string; pk: number }>`
      select name, type, pk from pragma_table_info(${name}) order by pk, cid`.execute(db);
    const references = await sql<{ table: string }>`
      select "table" from pragma_foreign_key_list(${name})`.execute(db);
    const key = columns.rows.filter(({ pk }) => pk > 0);
    return {
      name,
      // Identify the rows of a table without a key by all columns.
      key: (key.length > 0 ? key : columns.rows).map((column) => ({
        name: column.name,
        isText: column.type.toLowerCase() === "text",
      })),
      needs: references.rows.map((row) => row.table).filter((other) => other !== name),
    };
  }));
}

/** Sorts the tables so that each comes after those it refers to. */
function sortByReferences(tables: readonly Table[]): readonly Table[] {
  const sortedTables: Table[] = [];
  const visit = (table: Table) => {
    if (sortedTables.includes(table)) return;
    for (const { name } of tables.filter(({ name }) => table.needs.includes(name))) {
      visit(tables.find((other) => other.name === name)!);
    }
    sortedTables.push(table);
  };
  tables.forEach(visit);
  return sortedTables;
}

async function assertTableIsEmpty(db: UntypedDatabase, { name }: Table): Promise<void> {
  const firstRow = await db.selectFrom(name).select(sql<number>`1`.as("one")).limit(1).execute();
  if (firstRow.length === 0) return;
  throw new MigrationError(
    `The PostgreSQL database has rows in its table ${name}: set DATABASE_URL to an empty one`,
  );
}

async function copyTable(from: UntypedDatabase, to: UntypedDatabase, table: Table): Promise<void> {
  for await (const rows of listSourcePages(from, table)) {
    await to.insertInto(table.name).values(rows).execute();
  }
}

/** Compares a table in both databases. Returns the number of rows. */
async function compareTable(
  from: UntypedDatabase,
  to: UntypedDatabase,
  table: Table,
): Promise<number> {
  const copiedPages = listCopiedPages(to, table);
  let count = 0;
  for await (const rows of listSourcePages(from, table)) {
    const copies: readonly Row[] = (await copiedPages.next()).value ?? [];
    rows.forEach((row, index) => compareRows(table, row, copies[index]));
    count += rows.length;
  }
  const { done } = await copiedPages.next();
  if (!done) throw new MigrationError(`The table ${table.name} has new rows`);
  return count;
}

function compareRows({ name, key }: Table, row: Row, copy: Row | undefined): void {
  const differingColumn = Object.keys(row).find((column) =>
    !Object.is(row[column], copy?.[column])
  );
  if (differingColumn === undefined) return;
  const rowText = key.map((column) => `${column.name} ${row[column.name]}`).join(", ");
  throw new MigrationError(
    `Nothing was moved: in the table ${name}, the copied row with ${rowText} has a different ${differingColumn}`,
  );
}

/** Yields all rows of a table of the SQLite database, page by page, sorted by its key. */
async function* listSourcePages(
  db: UntypedDatabase,
  { name, key }: Table,
): AsyncGenerator<readonly Row[]> {
  const order = sql.join(key.map((column) => sql.ref(column.name)));
  for (let offset = 0;; offset += ROWS_PER_PAGE) {
    const { rows } = await sql<Row>`select * from ${sql.table(name)} order by ${order}
      limit ${ROWS_PER_PAGE} offset ${offset}`.execute(db);
    if (rows.length > 0) yield rows;
    if (rows.length < ROWS_PER_PAGE) return;
  }
}

/**
 * Yields the copied rows from the PostgreSQL database, in the same pages and order. Text is sorted
 * by bytes, as in SQLite, whatever the server's collation.
 */
async function* listCopiedPages(
  db: UntypedDatabase,
  { name, key }: Table,
): AsyncGenerator<readonly Row[]> {
  const order = sql.join(
    key.map((column) =>
      column.isText ? sql`${sql.ref(column.name)} collate "C"` : sql.ref(column.name)
    ),
  );
  await sql`declare copies no scroll cursor for
    select * from ${sql.table(name)} order by ${order}`.execute(db);
  for (;;) {
    const { rows } = await sql<Row>`fetch ${sql.lit(ROWS_PER_PAGE)} from copies`.execute(db);
    if (rows.length === 0) break;
    yield rows;
  }
  await sql`close copies`.execute(db);
}
