import { newId } from "@/lib/new_id.ts";
import type { Extension } from "./learner_due_time.ts";
import type { Database } from "@/server/db/schema.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { type CohortChangeOptions, runCohortChange } from "../run_cohort_change.ts";
import { refreshStandings } from "../grades/standings.ts";

/** A new extension, which gives some people of a cohort more time for an exercise. */
export interface NewExtension extends Extension {
  readonly learnerIds: readonly string[];
  /** Roster entries of people who have not joined. They get the extension when they join. */
  readonly entryIds?: readonly string[];
  /** Reason, which the learner can read. */
  readonly reason: string;
}

/**
 * Gives people more time. A new extension replaces the person's earlier one for the same exercise,
 * or for all exercises. Recomputes late scores.
 */
export async function giveExtension(
  db: Database,
  cohortId: string,
  { learnerIds, entryIds = [], ...extension }: NewExtension,
  { actorId, ...options }: CohortChangeOptions,
): Promise<void> {
  const { slug, days, percent, due_at: due, reason } = extension;
  await runCohortChange(db, cohortId, options, async (transaction) => {
    const recipients = [
      ...learnerIds.map((id) => ({ column: "learner_id", id }) as const),
      ...entryIds.map((id) => ({ column: "entry_id", id }) as const),
    ];
    for (const { column, id } of recipients) {
      await transaction.deleteFrom("extensions")
        .where("cohort_id", "=", cohortId)
        .where(column, "=", id)
        .where("slug", "=", slug)
        .execute();
      await transaction.insertInto("extensions")
        .values({
          id: newId(),
          cohort_id: cohortId,
          learner_id: null,
          entry_id: null,
          [column]: id,
          ...extension,
          author_id: actorId,
          created_at: new Date().toISOString(),
        })
        .execute();
      if (column === "learner_id") {
        await refreshStandings(transaction, { cohortId, learnerId: id, slug: slug || undefined });
      }
      await recordAudit(transaction, {
        actorId,
        action: "extension.give",
        subject: id,
        detail: { cohort: cohortId, exercise: slug || "all", days, percent, due, reason },
      });
    }
  });
}

/** Removes an extension. Recomputes late scores. */
export async function removeExtension(
  db: Database,
  cohortId: string,
  id: string,
  { actorId, ...options }: CohortChangeOptions,
): Promise<void> {
  await runCohortChange(db, cohortId, options, async (transaction) => {
    const removedExtension = await transaction.deleteFrom("extensions")
      .where("cohort_id", "=", cohortId)
      .where("id", "=", id)
      .returning(["learner_id", "entry_id", "slug"])
      .executeTakeFirst();
    if (removedExtension === undefined) return;
    const { learner_id: learnerId, entry_id: entryId, slug } = removedExtension;
    if (learnerId !== null) {
      await refreshStandings(transaction, { cohortId, learnerId, slug: slug || undefined });
    }
    await recordAudit(transaction, {
      actorId,
      action: "extension.remove",
      subject: learnerId ?? entryId!,
      detail: { cohort: cohortId, exercise: slug || "all" },
    });
  });
}
