import type { VerdictKind } from "@/lib/verdict_change.ts";
import type { Database } from "@/server/db/schema.ts";
import { newId } from "@/server/new_id.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";

export interface GradedProgram {
  readonly learnerId: string;
  readonly slug: string;
  /** Default: a source that no other submission has. */
  readonly source?: string;
  /** Default: "failed". */
  readonly verdict?: VerdictKind;
  /** Names of the failed checks. The promise of "order" is "It keeps order.". */
  readonly failed?: readonly string[];
}

const STATS = { schedules: 0, events: 0, states: 0, milliseconds: 0 };

/** Sends a program through the queue, and stores a verdict without grading. Returns its id. */
export async function storeGraded(db: Database, program: GradedProgram): Promise<string> {
  const id = newId();
  const { learnerId, slug, source = `// ${id}`, verdict = "failed", failed = [] } = program;
  const createdAt = new Date().toISOString();
  await enqueueSubmission(db, { id, learnerId, learnerName: learnerId, slug, source, createdAt });
  await leaseSubmission(db, { workerId: "w", nowMs: 0, untilMs: 1 });
  const score = verdict === "passed" ? 100 : 0;
  const checks = failed.map((name) => ({
    ...{ name, promise: `It keeps ${name}.`, verdict: "failed" },
    ...{ message: `It lost ${name}.`, counterexample: null, coverage: "" },
  }));
  const rest = { version: 1, slug, reason: "", hashes: {}, seeds: [], stats: STATS };
  await storeVerdict(db, id, "w", {
    ...{ verdict, score, createdAt, json: JSON.stringify({ ...rest, verdict, score, checks }) },
    failures: failed.map((check) => ({ check })),
  });
  return id;
}
