import type { Kysely } from "kysely";

/** Adds the address from which an account has last signed in. */
export async function up(db: Kysely<never>): Promise<void> {
  await db.schema.alterTable("passwords").addColumn("address_hash", "text").execute();
}
