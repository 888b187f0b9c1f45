import { openDatabase } from "@/server/db/open_database.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";

export interface OldVerdict {
  readonly id: string;
  readonly learnerId: string;
  readonly source: string;
  readonly verdict: "passed" | "failed";
}

/** Stores submissions with verdicts that an older version of the grader could have given. */
export async function storeOldVerdicts(
  { dataDir, url }: { readonly dataDir: string; readonly url?: string },
  slug: string,
  submissions: readonly OldVerdict[],
): Promise<void> {
  const db = await openDatabase(dataDir, url);
  try {
    for (const { id, learnerId, source, verdict } of submissions) {
      const createdAt = "2026-11-25T09:00:00.000Z";
      const learnerName = `Learner ${learnerId}`;
      await enqueueSubmission(db, { id, learnerId, learnerName, slug, source, createdAt });
      await leaseSubmission(db, { workerId: "before", nowMs: 0, untilMs: 1 });
      const score = verdict === "passed" ? 100 : 10;
      await storeVerdict(db, id, "before", {
        verdict,
        score,
        createdAt,
        graderHash: "before",
        engineHash: "before",
        json: JSON.stringify({
          version: 1,
          slug,
          verdict,
          score,
          reason: "",
          checks: [],
          seeds: [1],
          hashes: { submission: "", grader: "before", engine: "before" },
          stats: { schedules: 0, events: 0, states: 0, milliseconds: 0 },
        }),
      });
    }
  } finally {
    await db.destroy();
  }
}
