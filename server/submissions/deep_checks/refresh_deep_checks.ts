import type { Database } from "@/server/db/schema.ts";
import { withdrawNotifications } from "@/server/notifications/notifications.ts";

interface DeepCheckScope {
  readonly learnerId: string;
  /** Default: all exercises. */
  readonly slug?: string;
}

type Program = Awaited<ReturnType<typeof listPrograms>>[number];

/**
 * Queues a learner's latest passing program in each exercise. If it has a finding, the pass before
 * it is next: the best score counts, so a finding alone would not change the grade. Call it in the
 * transaction that changes a verdict or a finding.
 *
 * No grade reads `deep_checks`: a finding counts only after `regrades/count_findings.ts` has copied
 * it into a regrade.
 */
export async function refreshDeepChecks(db: Database, scope: DeepCheckScope): Promise<void> {
  const { learnerId } = scope;
  for (const [slug, programs] of Map.groupBy(await listPrograms(db, scope), ({ slug }) => slug)) {
    const passes = programs.filter(({ verdict }) => verdict === "passed");
    const next = passes.find((pass) => !hasFinding(pass));
    for (const program of programs) {
      const { id, verdict, state } = program;
      const hasResult = verdict === "passed" && (state === "done" || hasFinding(program));
      const is_latest = Number(program === passes[0]);
      if (state === null) {
        if (program !== next) continue;
        await db.insertInto("deep_checks")
          .values({ submission_id: id, learner_id: learnerId, slug, is_latest, state: "queued" })
          .execute();
      } else if (program !== next && !hasResult) {
        await db.deleteFrom("deep_checks").where("submission_id", "=", id).execute();
        if (hasFinding(program)) await withdrawFindingNotification(db, learnerId, id);
      } else if (program.is_latest !== is_latest) {
        await db.updateTable("deep_checks").set({ is_latest }).where("submission_id", "=", id)
          .execute();
      }
    }
  }
}

/** Forgets that a program survived another grader, when a regrade gives it a verdict by this one. */
export async function forgetOutdatedSurvival(
  db: Database,
  submissionId: string,
  { graderHash, engineHash }: { readonly graderHash: string; readonly engineHash: string },
): Promise<void> {
  await db.deleteFrom("deep_checks")
    .where("submission_id", "=", submissionId)
    .where("finding_score", "is", null)
    .where((each) =>
      each.or([each("grader_hash", "<>", graderHash), each("engine_hash", "<>", engineHash)])
    )
    .execute();
}

export function withdrawFindingNotification(
  db: Database,
  learnerId: string,
  submissionId: string,
): Promise<void> {
  const path = `/submissions/${submissionId}`;
  return withdrawNotifications(db, learnerId, { kind: "finding", path });
}

function hasFinding({ finding_score }: Program): boolean {
  return finding_score !== null;
}

/** Lists the submissions that have passed or have a deep check, newest first. */
async function listPrograms(db: Database, { learnerId, slug }: DeepCheckScope) {
  return await db.selectFrom("submissions")
    .innerJoin("verdicts", "verdicts.submission_id", "submissions.id")
    .leftJoin("deep_checks", "deep_checks.submission_id", "submissions.id")
    .where("submissions.learner_id", "=", learnerId)
    .$if(slug !== undefined, (query) => query.where("submissions.slug", "=", slug!))
    .where((each) =>
      each.or([each("verdict", "=", "passed"), each("deep_checks.state", "is not", null)])
    )
    .orderBy("submissions.id", "desc")
    .select(["submissions.id", "submissions.slug", "verdict"])
    .select(["deep_checks.state", "is_latest", "finding_score"])
    .execute();
}
