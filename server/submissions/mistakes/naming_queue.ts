/** The queue of failed programs that wait for the name of their mistake. */
import { sql } from "kysely";
import type { LanguageName } from "@/languages/languages.ts";
import type { Database, MistakeTable } from "@/server/db/schema.ts";
import { leaseBackgroundJob } from "../queue/background_jobs.ts";
import type { Lease } from "../queue/queue.ts";

export interface NamingJob {
  readonly submission_id: string;
  readonly slug: string;
  readonly program_hash: string;
  readonly deaths: number;
  readonly language: LanguageName;
  readonly source: string;
}

/** The result of naming. `family` and `does` are null if no family fits. */
export type Naming = Pick<MistakeTable, "family" | "does" | "stage"> & {
  readonly is_starter: number;
  readonly version: string;
};

export async function leaseNamingJob(
  db: Database,
  lease: Lease,
  slugs: readonly string[],
): Promise<NamingJob | undefined> {
  const id = await leaseBackgroundJob(db, "mistakes", { ...lease, slugs });
  if (id === undefined) return undefined;
  return await db.selectFrom("mistakes")
    .innerJoin("submissions", "submissions.id", "mistakes.submission_id")
    .where("submission_id", "=", id)
    .select(["submission_id", "mistakes.slug", "program_hash", "mistakes.deaths"])
    .select(["language", "source"])
    .executeTakeFirst();
}

/** Returns the result for an equal program, if one has been named with this version. */
export async function findNaming(
  db: Database,
  { slug, program_hash }: NamingJob,
  version: string,
): Promise<Naming | undefined> {
  const row = await db.selectFrom("mistakes")
    .where("slug", "=", slug)
    .where("program_hash", "=", program_hash)
    .where("version", "=", version)
    .select(["family", "does", "stage", "is_starter"])
    .limit(1)
    .executeTakeFirst();
  return row && { ...row, version };
}

/**
 * Stores a result for all equal programs that wait. It needs no lease, since every worker finds the
 * same result.
 */
export async function storeNaming(
  db: Database,
  { slug, program_hash }: NamingJob,
  naming: Naming,
): Promise<void> {
  await db.updateTable("mistakes")
    .set({ ...naming, state: "done", lease_owner: null, lease_until_ms: null })
    .set({
      analyzed_ms: sql`case when family is null and is_starter = 0
        then ${Date.now()} else analyzed_ms end`,
    })
    .where("slug", "=", slug)
    .where("program_hash", "=", program_hash)
    .where("state", "<>", "done")
    .execute();
}

/** Queues the latest programs that were named with another version. Their names stay meanwhile. */
export async function requeueOutdated(db: Database, slug: string, version: string): Promise<void> {
  await db.updateTable("mistakes")
    .set({ state: "queued", deaths: 0 })
    .where("slug", "=", slug)
    .where("is_latest", "=", 1)
    .where("state", "=", "done")
    .where("version", "<>", version)
    .execute();
}
