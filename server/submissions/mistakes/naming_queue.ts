/** The queue of failed programs that wait for the name of their mistake. */
import { sql } from "kysely";
import type { LanguageName } from "@/languages/languages.ts";
import { isPostgres } from "@/server/db/in_transaction.ts";
import type { Database, MistakeTable } from "@/server/db/schema.ts";
import type { Lease } from "../queue/queue.ts";

/** With a parameter instead of these literals, the database would not use the partial index. */
const DONE_STATE = sql.lit<"done">("done");
const FAILED_VERDICT = sql.lit<"failed">("failed");
/** The slug as an expression that no index covers, so that the partial index is the only choice. */
const UNINDEXED_SLUG = sql<string>`(waiting.slug || '')`;

export interface NamingJob {
  readonly submission_id: string;
  readonly slug: string;
  readonly program_hash: string;
  readonly deaths: number;
  readonly language: LanguageName;
  readonly source: string;
}

/** The result of naming. `family` and `does` are null if no family fits. */
export type Naming = Pick<MistakeTable, "family" | "does"> & { readonly version: string };

/**
 * Leases the newest program that waits, since its learner may still be looking at the verdict. An
 * expired lease counts as a crash: nobody waits for a name, so giving up is safe.
 */
export async function leaseNamingJob(
  db: Database,
  { workerId, nowMs, untilMs }: Lease,
  slugs: readonly string[],
): Promise<NamingJob | undefined> {
  const job = await db.updateTable("mistakes")
    .set({
      state: "running",
      lease_owner: workerId,
      lease_until_ms: untilMs,
      deaths: sql<number>`case when state = 'running' then deaths + 1 else deaths end`,
    })
    .where("submission_id", "=", (query) =>
      query.selectFrom("mistakes as waiting")
        .where("waiting.state", "<>", DONE_STATE)
        .where("waiting.verdict", "=", FAILED_VERDICT)
        .where((each) =>
          each.or([
            each("waiting.state", "=", "queued"),
            each("waiting.lease_until_ms", "<", nowMs),
          ])
        )
        .where(UNINDEXED_SLUG, "in", slugs)
        .orderBy("waiting.submission_id", "desc")
        .limit(1)
        .select("waiting.submission_id")
        .$if(isPostgres(db), (rows) => rows.forUpdate().skipLocked()))
    .returning(["submission_id", "slug", "program_hash", "deaths"])
    .executeTakeFirst();
  if (job === undefined) return undefined;
  const program = await db.selectFrom("submissions").where("id", "=", job.submission_id)
    .select(["language", "source"]).executeTakeFirst();
  return program && { ...job, ...program };
}

/** Puts a job back into the queue, and counts it if it has crashed. */
export async function releaseNamingJob(
  db: Database,
  { submission_id, deaths }: NamingJob,
  { workerId, hasCrashed }: { readonly workerId: string; readonly hasCrashed: boolean },
): Promise<void> {
  await db.updateTable("mistakes")
    .set({ state: "queued", lease_owner: null, lease_until_ms: null })
    .set({ deaths: hasCrashed ? deaths + 1 : deaths })
    .where("submission_id", "=", submission_id)
    .where("lease_owner", "=", workerId)
    .execute();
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
    .select(["family", "does"])
    .limit(1)
    .executeTakeFirst();
  return row && { ...row, version };
}

/**
 * Stores a result for all equal programs that wait, or for the whole exercise if no hash is given.
 * It needs no lease, since every worker finds the same result.
 */
export async function storeNaming(
  db: Database,
  { slug, program_hash }: { readonly slug: string; readonly program_hash?: string },
  naming: Naming,
): Promise<void> {
  await db.updateTable("mistakes")
    .set({ ...naming, state: "done", lease_owner: null, lease_until_ms: null })
    .where("slug", "=", slug)
    .$if(program_hash !== undefined, (query) => query.where("program_hash", "=", program_hash!))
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
