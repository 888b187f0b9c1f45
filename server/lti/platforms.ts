import type { Database } from "@/server/db/schema.ts";
import type { PlatformTable } from "@/server/db/platform_tables.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { newId } from "../new_id.ts";

export type NewPlatform = Omit<PlatformTable, "id" | "added_at">;

/** Returns the issuer of a platform's identities. The prefix separates them from the provider's. */
export function toIdentityIssuer({ issuer }: Pick<PlatformTable, "issuer">): string {
  return `lti:${issuer}`;
}

export async function listPlatforms(db: Database): Promise<PlatformTable[]> {
  return await db.selectFrom("platforms").orderBy("name").orderBy("id").selectAll().execute();
}

/**
 * Finds a platform by its issuer and the client id, which is the site's id at the platform.
 * Platforms may omit the client id if the site is registered there once.
 */
export async function findPlatform(
  db: Database,
  issuer: string,
  clientId: string | undefined,
): Promise<PlatformTable | undefined> {
  const matchingPlatforms = await db.selectFrom("platforms")
    .where("issuer", "=", issuer)
    .$if(clientId !== undefined, (query) => query.where("client_id", "=", clientId!))
    .limit(2)
    .selectAll()
    .execute();
  return matchingPlatforms.length === 1 ? matchingPlatforms[0] : undefined;
}

/**
 * Adds a platform, or updates the one with the same issuer and client id.
 *
 * @returns false if the issuer is known with other keys. Accounts are found by issuer, so the owner
 * of the new keys could otherwise sign in to them.
 */
export async function addPlatform(
  db: Database,
  platform: NewPlatform,
  actorId: string,
): Promise<boolean> {
  return await inTransaction(db, async (transaction) => {
    const otherPlatform = await transaction.selectFrom("platforms")
      .where("issuer", "=", platform.issuer)
      .where("keys_url", "!=", platform.keys_url)
      .select("id")
      .executeTakeFirst();
    if (otherPlatform !== undefined) return false;
    const row = { ...platform, id: newId(), added_at: new Date().toISOString() };
    const { id } = await transaction.insertInto("platforms").values(row)
      .onConflict((conflict) => conflict.columns(["issuer", "client_id"]).doUpdateSet(platform))
      .returning("id")
      .executeTakeFirstOrThrow();
    const detail = { name: platform.name, issuer: platform.issuer };
    await recordAudit(transaction, { actorId, action: "platform.add", subject: id, detail });
    return true;
  });
}

/** Removes a platform. Cohorts and accounts stay, but the platform can no longer open them. */
export async function removePlatform(db: Database, id: string, actorId: string): Promise<void> {
  await inTransaction(db, async (transaction) => {
    const removedPlatform = await transaction.deleteFrom("platforms").where("id", "=", id)
      .returning(["name", "issuer"]).executeTakeFirst();
    if (removedPlatform === undefined) return;
    const entry = {
      actorId,
      action: "platform.remove",
      subject: id,
      detail: removedPlatform,
    } as const;
    await recordAudit(transaction, entry);
  });
}
