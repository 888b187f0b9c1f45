/** The real site in this process, which all terms use in turn. Only the verdicts are made up. */
import assert from "node:assert/strict";
import { Kysely, sql, SqliteDialect } from "kysely";
import { migrate } from "@/server/db/migrate.ts";
import type { Database } from "@/server/db/schema.ts";
import { openSqlite } from "@/server/db/sqlite_database.ts";
import { createApp } from "@/server/site/app.ts";
import { openServices } from "@/server/site/open_services.ts";
import { readSettings } from "@/server/site/settings.ts";
import type { Services } from "@/server/site/state.ts";
import type { GradingService } from "@/server/submissions/grading_service.ts";
import type { NewVerdict } from "@/server/submissions/queue/queue.ts";
import type { JobQueue } from "@/server/submissions/queue/queues.ts";
import { cheapenPasswordHashes } from "@/tests/support/cheapen_password_hashes.ts";
import { type Result, type Slug, SLUGS } from "./model.ts";

export const SITE_URL = "https://truthlab.test";
export const PLATFORM_URL = "https://platform.test";

/** Answers a request without a socket. */
export type Network = (request: Request) => Promise<Response>;

export interface TermSite extends AsyncDisposable {
  readonly services: Services;
  readonly dataDir: string;
  readonly handle: Network;
  /** Number of times that each event has happened, in all terms. */
  readonly counts: Map<string, number>;
  lastRequest(): Request;
  /** Replaces `fetch`, until the site is disposed of. */
  sendRequestsTo(network: Network): void;
  /** Deletes everything that the last term has stored. */
  clear(): Promise<void>;
}

/** Stop the clock first: services keep the `Date.now` that they start with. */
export async function openTermSite(): Promise<TermSite> {
  const dataDir = await Deno.makeTempDir();
  const settings = readSettings(
    new Map([
      ["DATA_DIR", dataDir],
      ["GRADERS", "0"],
      ["LTI_HOSTS", new URL(PLATFORM_URL).host],
    ]),
  );
  const db: Database = new Kysely({
    dialect: new SqliteDialect({ database: openSqlite(":memory:") }),
  });
  await migrate(db as unknown as Kysely<never>);
  const opened = await openServices(settings, db);
  const { grading } = opened;
  const services = { ...opened, grading: await withFixedExercises(grading), log: logErrors };
  const tables = await db.introspection.getTables();
  const handler = createApp(services).handler();
  const hashes = cheapenPasswordHashes();
  const realFetch = fetch;
  let lastRequest: Request;
  return {
    services,
    dataDir,
    handle: (request) => handler(lastRequest = request),
    counts: new Map(),
    lastRequest: () => lastRequest,
    sendRequestsTo(network) {
      globalThis.fetch = (input, init) => network(new Request(input, init));
    },
    async clear() {
      await sql`pragma foreign_keys = off`.execute(db);
      for (const { name } of tables) await sql`delete from ${sql.table(name)}`.execute(db);
      await sql`pragma foreign_keys = on`.execute(db);
    },
    async [Symbol.asyncDispose]() {
      globalThis.fetch = realFetch;
      hashes[Symbol.dispose]();
      await grading.close();
      await db.destroy();
      await Deno.remove(dataDir, { recursive: true });
    },
  };
}

/** Reads the exercises once. The site reads their files for each page, which takes most of its time. */
async function withFixedExercises(grading: GradingService): Promise<GradingService> {
  const all = await grading.exercises();
  const pages = await Promise.all(SLUGS.map((slug) => grading.exercise(slug)));
  return {
    ...grading,
    exercises: () => Promise.resolve(all),
    exercise: (slug) => Promise.resolve(pages.find((page) => page!.slug === slug)),
  };
}

function logErrors(line: Record<string, unknown>): void {
  if (line.status === 500) console.error(line);
}

/**
 * Empties a queue as a grader's process would.
 *
 * @param decide returns the result of a program, given its source.
 */
export async function gradeQueue(
  { services: { db, grading } }: TermSite,
  queue: JobQueue,
  decide: (source: string) => Exclude<Result, "queued">,
): Promise<void> {
  const lease = { workerId: "grader", nowMs: Date.now(), untilMs: Date.now() + 1 };
  for (let job; (job = await queue.claim(db, lease)) !== undefined;) {
    const current = grading.currentGraders().find(({ slug }) => slug === job.slug)!;
    // First verdicts come from an earlier grader, so that there is something to regrade.
    const graderHash = queue.event === "graded" ? "earlier" : current.graderHash;
    const verdict = createVerdict(job.slug as Slug, decide(job.source), { ...current, graderHash });
    assert(await queue.finish(db, job.id, lease.workerId, verdict));
  }
}

function createVerdict(
  slug: Slug,
  result: Exclude<Result, "queued">,
  { graderHash, engineHash }: { readonly graderHash: string; readonly engineHash: string },
): NewVerdict {
  const score = result === "our fault" ? 0 : result;
  const verdict = result === "our fault" ? result : score === 100 ? "passed" : "failed";
  const json = JSON.stringify({
    version: 1,
    slug,
    verdict,
    reason: "",
    score,
    checks: [],
    hashes: { submission: "", grader: graderHash, engine: engineHash },
    seeds: [],
    stats: { schedules: 0, events: 0, states: 0, milliseconds: 0 },
  });
  return { verdict, score, json, createdAt: new Date().toISOString(), graderHash, engineHash };
}
