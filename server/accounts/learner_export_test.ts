import assert from "node:assert/strict";
import { enqueueSubmission } from "@/server/submissions/queue/queue.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { writeLearnerExport } from "./learner_export.ts";
import type { Submission } from "@/server/submissions/grading_service.ts";

Deno.test("writeLearnerExport() writes one JSON object with all stored data, the newest first", () =>
  withDatabase(async (db) => {
    for (const [id, learnerId] of [["s1", "ada"], ["s2", "grace"], ["s3", "ada"], ["s4", "ada"]]) {
      const commonFields = {
        learnerName: learnerId,
        slug: "gcounter",
        source: id,
        createdAt: "2026",
      };
      await enqueueSubmission(db, { id, learnerId, ...commonFields });
    }
    const submission = (id: string) =>
      // Simulate a submission that is deleted during the export.
      Promise.resolve(id === "s3" ? undefined : { id, verdict: null } as Submission);

    const sources = { db, grading: { submission } };

    const pieces = await Array.fromAsync(await writeLearnerExport(sources, "ada"));
    const forStaff = await Array.fromAsync(await writeLearnerExport(sources, "ada", "staff"));

    const { version, tables, submissions } = JSON.parse(pieces.join(""));
    const { learners, passwords } = JSON.parse(forStaff.join("")).tables;
    assert.deepEqual([learners, passwords, tables.passwords], [tables.learners, undefined, []]);
    assert.equal(version, 1);
    assert.equal(tables.learners[0].id, "ada");
    assert.deepEqual(submissions.map(({ id }: Submission) => id), ["s4", "s1"]);
  }));
