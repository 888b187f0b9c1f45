/**
 * Grades a stream of ordinary programs behind some stuck ones, with the checkout in the current
 * folder, which may be another than this file's. Prints its `Waits` as JSON. Argument: the
 * path of a `WaitScenario` as JSON.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { DEFAULT_LIMITS } from "@/sandbox/limits.ts";
import { GRADING_NICENESS as niceness } from "@/sandbox/wrap_command.ts";
import { openDatabase } from "@/server/db/open_database.ts";
import { openGrader } from "@/server/submissions/grader/grader.ts";
import { enqueueSubmission, type NewSubmission } from "@/server/submissions/queue/queue.ts";
import { SubmissionProgressHub } from "@/server/submissions/queue/submission_progress_hub.ts";
import { startGradingWorkers } from "@/server/submissions/queue/worker.ts";
import { readMachineCpuMs } from "./read_process.ts";

export type WaitingProgram = Pick<NewSubmission, "slug" | "language" | "source">;

export interface WaitScenario {
  readonly stuck: readonly WaitingProgram[];
  readonly ordinary: readonly WaitingProgram[];
  /** Time between two ordinary programs. */
  readonly gapMs: number;
  /** Default for both: the site's own. */
  readonly cpuSeconds?: number;
  readonly slowAfterMs?: number;
}

export interface Waits {
  /** Each ordinary program's time until its verdict. */
  readonly waitsMs: readonly number[];
  /** CPU time of the whole machine until the last of them. */
  readonly cpuMs: number;
}

const scenario: WaitScenario = JSON.parse(await Deno.readTextFile(Deno.args[0]));
const { stuck, ordinary, gapMs, cpuSeconds = DEFAULT_LIMITS.cpuSeconds, slowAfterMs } = scenario;
// No checkout has an option for this limit.
Object.assign(DEFAULT_LIMITS, { cpuSeconds });
const dataDir = await Deno.makeTempDir();
const db = await openDatabase(dataDir);
const grader = await openGrader({ root: Deno.cwd(), warmCount: 2, workerCount: 2, niceness });
const listeners = new Map<unknown, () => void>();
const hub = new SubmissionProgressHub({ db, log });
const workers = startGradingWorkers({ db, grader, hub, log, workerCount: 2, slowAfterMs });

function log(line: Record<string, unknown>): void {
  if (line.event === "graded") listeners.get(line.submission)!();
  if (line.level !== "error") return;
  console.error(JSON.stringify(line));
  Deno.exit(1);
}

async function measureWaitMs(program: WaitingProgram): Promise<number> {
  const id = String(listeners.size).padStart(4, "0");
  const graded = new Promise<void>((resolve) => listeners.set(id, resolve));
  const startMs = Date.now();
  const createdAt = new Date(startMs).toISOString();
  await enqueueSubmission(db, { id, learnerId: id, learnerName: id, ...program, createdAt });
  workers.wake();
  await graded;
  return Date.now() - startMs;
}

const startCpuMs = await readMachineCpuMs();
stuck.forEach(measureWaitMs);
const waitsMs = await Promise.all(ordinary.map(async (program, index) => {
  await sleep(index * gapMs);
  return await measureWaitMs(program);
}));
const cpuMs = await readMachineCpuMs() - startCpuMs;
await workers.stop();
await db.destroy();
await Deno.remove(dataDir, { recursive: true });
console.log(JSON.stringify({ waitsMs, cpuMs } satisfies Waits));
