import { sql } from "kysely";
import type { Database } from "@/server/db/schema.ts";

/**
 * Lists the names of the learning platforms through which a learner signs in. A platform that was
 * disconnected goes by its address.
 */
export async function listPlatformsOfLearner(db: Database, learnerId: string): Promise<string[]> {
  const rows = await db.selectFrom("identities")
    .leftJoin(
      "platforms",
      (join) => join.on("identities.issuer", "=", sql<string>`'lti:' || platforms.issuer`),
    )
    .where("identities.learner_id", "=", learnerId)
    .where("identities.issuer", "like", "lti:%")
    .orderBy("platforms.added_at")
    .select(["identities.issuer", "platforms.name"])
    .execute();
  return [...new Set(rows.map(({ issuer, name }) => name ?? issuer.replace("lti:", "")))];
}
