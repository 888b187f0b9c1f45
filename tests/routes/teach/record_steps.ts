/** Steps for tests of a class's record. */
import type { RegradePolicy } from "@/lib/verdict_change.ts";
import { listGrades } from "@/server/classes/grades/grades.ts";
import { addMember } from "@/server/classes/roster/members.ts";
import { listRoster } from "@/server/classes/roster/roster.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database, RegradeTable } from "@/server/db/schema.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { newId } from "@/server/new_id.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import { REGRADE_QUEUE } from "@/server/submissions/queue/queues.ts";
import {
  applyNextVerdicts,
  approveRegrade,
  beginRegrade,
} from "@/server/submissions/regrades/regrade.ts";
import { FAKE_EXERCISE } from "@/tests/server/with_fake_site.ts";
import { type Clock, stopClock } from "@/tests/support/stop_clock.ts";
import { inClass } from "./in_class.ts";

export const { slug } = FAKE_EXERCISE;
export const ACTOR = { actorId: "owner" };

type Class = Parameters<Parameters<typeof inClass>[0]>[0];

/** Starts on 10 January 2020. The exercise is due on the 20th, and a late day costs 10%. */
export function test(name: string, body: (cohort: Class, clock: Clock) => Promise<void>): void {
  Deno.test(name, async () => {
    using clock = stopClock(Date.parse("2020-01-10T09:00Z"));
    await inClass(async (cohort) => {
      await cohort.db.updateTable("cohorts").set({ late_rule: "percent", late_percent: 10 })
        .execute();
      await body(cohort, clock);
    });
  });
}

function toVerdict(score: number) {
  const verdict = score === 100 ? "passed" : "failed";
  const json = JSON.stringify({ checks: [], hashes: { grader: "new", engine: "new" } });
  return { verdict, score, json, createdAt: new Date().toISOString() } as const;
}

/** Submits now, and lets a second pass. Without a score, the submission stays in the queue. */
export async function submit(db: Database, clock: Clock, learnerId: string, score?: number) {
  const [id, createdAt] = [newId(), new Date(clock.nowMs += 1_000).toISOString()];
  const source = "// A secret";
  await enqueueSubmission(db, { id, learnerId, learnerName: learnerId, slug, source, createdAt });
  clock.nowMs += 1_000;
  if (score === undefined) return;
  await leaseSubmission(db, { workerId: "w", nowMs: 0, untilMs: 1 });
  await storeVerdict(db, id, "w", toVerdict(score));
}

export async function enroll(db: Database, cohortId: string, learnerId: string): Promise<void> {
  await insertLearnerIfMissing(db, { id: learnerId, name: learnerId, createdAt: "" });
  await inTransaction(db, (each) => addMember(each, { cohortId, learnerId }, async () => {}));
}

/** Runs a regrade that gives every submission `score`. By default, no verdict is from its grader. */
export async function regrade(
  db: Database,
  cohortId: string | null,
  { score, graderHash = newId(), scope = "all", policy = "take passes" }: {
    score: number;
    graderHash?: string;
    scope?: RegradeTable["scope"];
    policy?: RegradePolicy;
  },
): Promise<string> {
  const grader = { slug, graderHash, engineHash: "new" };
  const learners = { cohortId, instructorId: null };
  const id = await beginRegrade(db, { grader, scope, learners, ...ACTOR });
  const lease = { workerId: "w", nowMs: 0, untilMs: 1 };
  for (let job; (job = await REGRADE_QUEUE.claim(db, lease)) !== undefined;) {
    await REGRADE_QUEUE.finish(db, job.id, "w", toVerdict(score));
  }
  await approveRegrade(db, id, { policy, reason: "Bug", instructorId: null, ...ACTOR });
  while (await applyNextVerdicts(db, "w"));
  return id;
}

export async function listScores(db: Database, cohortId: string): Promise<string> {
  return (await listGrades(db, cohortId)).map((each) => `${each.learnerName} ${each.score}`).join();
}

export async function findEntryId(db: Database, cohortId: string): Promise<string> {
  return (await listRoster(db, cohortId)).find(({ name }) => name === "ada")!.id;
}
