/**
 * Grades a stream of ordinary programs behind some stuck ones, with the checkout in the current
 * folder, which may be another than this file's. Prints each ordinary program's time until its
 * verdict, as JSON. Argument: a `WaitScenario` as JSON.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { DEFAULT_LIMITS } from "@/sandbox/limits.ts";
import { GRADING_NICENESS as niceness } from "@/sandbox/wrap_command.ts";
import { openDatabase } from "@/server/db/open_database.ts";
import { openGrader } from "@/server/submissions/grader/grader.ts";
import { enqueueSubmission } from "@/server/submissions/queue/queue.ts";
import { SubmissionProgressHub } from "@/server/submissions/queue/submission_progress_hub.ts";
import { startGradingWorkers } from "@/server/submissions/queue/worker.ts";

export interface WaitScenario {
  readonly slug: string;
  readonly stuck: readonly string[];
  readonly ordinary: readonly string[];
  /** Time between two ordinary programs. */
  readonly gapMs: number;
  readonly cpuSeconds: number;
  readonly slowAfterMs: number;
}

const { slug, stuck, ordinary, gapMs, cpuSeconds, slowAfterMs }: WaitScenario = JSON.parse(
  Deno.args[0],
);
// No checkout has an option for this limit.
Object.assign(DEFAULT_LIMITS, { cpuSeconds });
const dataDir = await Deno.makeTempDir();
const db = await openDatabase(dataDir);
const grader = await openGrader({ root: Deno.cwd(), slugs: [slug], warmCount: 2, niceness });
const listeners = new Map<unknown, () => void>();
const hub = new SubmissionProgressHub({ db, log });
const workers = startGradingWorkers({ db, grader, hub, log, workerCount: 2, slowAfterMs });

function log(line: Record<string, unknown>): void {
  if (line.event === "graded") listeners.get(line.submission)!();
  if (line.level !== "error") return;
  console.error(JSON.stringify(line));
  Deno.exit(1);
}

async function measureWaitMs(source: string): Promise<number> {
  const id = String(listeners.size).padStart(4, "0");
  const graded = new Promise<void>((resolve) => listeners.set(id, resolve));
  const startMs = Date.now();
  const createdAt = new Date(startMs).toISOString();
  await enqueueSubmission(db, { id, learnerId: id, learnerName: id, slug, source, createdAt });
  workers.wake();
  await graded;
  return Date.now() - startMs;
}

stuck.forEach(measureWaitMs);
const waitsMs = await Promise.all(ordinary.map(async (source, index) => {
  await sleep(index * gapMs);
  return await measureWaitMs(source);
}));
await workers.stop();
await db.destroy();
await Deno.remove(dataDir, { recursive: true });
console.log(JSON.stringify(waitsMs));
