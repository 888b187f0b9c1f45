import type { Database } from "@/server/db/schema.ts";
import { countUngradedSubmissions } from "./queue.ts";

/** Result of a health check: whether submissions can be stored and graded, and if not, why. */
export interface Readiness {
  readonly ok: boolean;
  /** Number of submissions without a verdict. */
  readonly waiting: number;
  /** The current fault, if any. */
  readonly fault?: "cannot-store" | "cannot-grade";
  /** Description of the fault, and how the operator can fix it. */
  readonly reason?: string;
}

/**
 * Checks that the database answers, and that child processes can start. `childFault` describes why
 * they cannot start; undefined if they can.
 */
export async function readReadiness(
  db: Database,
  childFault: string | undefined,
): Promise<Readiness> {
  try {
    const waiting = await countUngradedSubmissions(db);
    if (childFault === undefined) return { ok: true, waiting };
    return { ok: false, waiting, fault: "cannot-grade", reason: CANNOT_GRADE_ADVICE };
  } catch {
    const reason = "The database does not answer.";
    return { ok: false, waiting: 0, fault: "cannot-store", reason };
  }
}

const CANNOT_GRADE_ADVICE = "No child process can be started, so submissions wait in the queue. " +
  'See "A child keeps dying" in docs/hosting.md.';
