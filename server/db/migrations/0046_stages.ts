import { type Kysely, sql } from "kysely";

/**
 * Adds the stage of a failed program, and whether it is the starter. The naming worker fills in
 * both. Its queue now also has the programs that exceeded a limit, since they have a stage too.
 */
export async function up(db: Kysely<never>): Promise<void> {
  await db.schema.alterTable("mistakes").addColumn("stage", "integer").execute();
  await db.schema.alterTable("mistakes")
    .addColumn("is_starter", "integer", (column) => column.notNull().defaultTo(0)).execute();
  await db.schema.dropIndex("mistakes_waiting").execute();
  await db.schema.createIndex("mistakes_waiting").on("mistakes").column("submission_id")
    .where(sql<boolean>`state <> 'done' and verdict <> 'not gradable'`).execute();
}
