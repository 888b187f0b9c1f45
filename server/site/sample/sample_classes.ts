/** Each instructor can have one sample class, which only they see. */
import { ROOT } from "@/files/root.ts";
import { deleteLearnerRows } from "@/server/accounts/learner_record.ts";
import { deleteCohortRows } from "@/server/archives/remove_abandoned_imports.ts";
import { findSampleId } from "@/server/classes/cohort_staff.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import type { Learner } from "@/server/learners/request_context.ts";
import { isMadeUp } from "@/server/people/made_up_learners.ts";
import { hasCurrentHashes } from "@/server/submissions/regrades/stale_verdicts.ts";
import { SAMPLE_SLUGS } from "@/server/submissions/sample/sample_programs.ts";
import { parseId } from "../../new_id.ts";
import { generateClass } from "../generator/generate_class.ts";
import { DAYS_TO_NEXT_DUE_TIME } from "../generator/plan_term.ts";
import type { Services } from "../state.ts";

type SampleServices = Pick<Services, "db" | "grading">;

const SAMPLE_OPTIONS = { root: ROOT, slugs: SAMPLE_SLUGS, learners: 36, submissions: 170, seed: 1 };
const LIFETIME_MS = DAYS_TO_NEXT_DUE_TIME * 24 * 3_600_000;

/** Returns the id of an instructor's sample class. Creates it if needed, in one transaction. */
export async function openSampleClass(
  { db, grading }: SampleServices,
  instructor: Learner,
): Promise<string> {
  await removeOutdatedSamples({ db, grading });
  const existingId = await findSampleId(db, instructor);
  if (existingId !== undefined) return existingId;
  const examples = await grading.gradeSamples();
  return await inTransaction(db, async (transaction) => {
    const idOfOtherClick = await findSampleId(transaction, instructor);
    if (idOfOtherClick !== undefined) return idOfOtherClick;
    const id = await generateClass(transaction, {
      ...SAMPLE_OPTIONS,
      examples,
      sampleFor: instructor.id,
    });
    // `normalizeJoinCode` never returns this code.
    await transaction.updateTable("cohorts").where("id", "=", id)
      .set({ name: "Sample class (made up)", join_code: `none ${id}` }).execute();
    await transaction.updateTable("learners").where("id", "in", selectMemberIds(transaction, id))
      .set({ wants_mail: 0 }).execute();
    for (const { source, naming } of examples.filter(({ naming }) => naming !== undefined)) {
      const ids = selectSubmissionIds(transaction, id).where("source", "=", source);
      await transaction.updateTable("mistakes").where("submission_id", "in", ids)
        .set({ ...naming, state: "done" }).execute();
    }
    return id;
  });
}

/** Removes a sample class with all its rows. Does nothing for any other id. */
export function removeSampleClass(db: Database, id: string): Promise<void> {
  return inTransaction(db, async (transaction) => {
    if (!await isSampleClass(transaction, id)) return;
    for (const { learner_id } of await selectMemberIds(transaction, id).execute()) {
      if (isMadeUp(learner_id)) await deleteLearnerRows(transaction, learner_id);
    }
    await deleteCohortRows(transaction, id);
  });
}

/** Removes the sample classes whose dates or verdicts are no longer current. */
export async function removeOutdatedSamples({ db, grading }: SampleServices): Promise<void> {
  for (const { id } of await selectSampleIds(db).execute()) {
    const staleVerdict = await db.selectFrom("verdicts")
      .where("submission_id", "in", selectSubmissionIds(db, id))
      .where(({ not }) => not(hasCurrentHashes("verdicts", grading.currentGraders())))
      .select("submission_id").executeTakeFirst();
    if (staleVerdict || Date.now() - parseId(id).ms > LIFETIME_MS) await removeSampleClass(db, id);
  }
}

export async function isSampleClass(db: Database, id: string): Promise<boolean> {
  return await selectSampleIds(db).where("id", "=", id).executeTakeFirst() !== undefined;
}

function selectSampleIds(db: Database) {
  return db.selectFrom("cohorts").where("is_sample", "=", 1).select("id");
}

function selectMemberIds(db: Database, id: string) {
  return db.selectFrom("memberships").where("cohort_id", "=", id).select("learner_id");
}

function selectSubmissionIds(db: Database, id: string) {
  return db.selectFrom("submissions").where("learner_id", "in", selectMemberIds(db, id)).select(
    "id",
  );
}
