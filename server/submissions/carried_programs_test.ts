import assert from "node:assert/strict";
import { chooseBeginning } from "@/lib/workspace/earlier_part.ts";
import { createCohort, findCohort, setCohortExercise } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { listEarlierParts, listExercises } from "@/server/exercises/exercises.ts";
import { storeGraded } from "@/tests/support/storage/store_graded.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { newId } from "../new_id.ts";
import { loadEarlierPart } from "./carried_programs.ts";
import { enqueueSubmission } from "./queue/queue.ts";

const EXERCISES = await listExercises(Deno.cwd());
const ELECTION = { learnerId: "ada", slug: "raft-election" };

async function begin(db, slug, language = "typescript") {
  const parts = listEarlierParts(EXERCISES, EXERCISES.find((each) => each.slug === slug));
  return chooseBeginning(await loadEarlierPart(db, "ada", parts), language);
}

Deno.test("the next part begins with the learner's latest pass in the same language", () =>
  withDatabase(async (db) => {
    await storeGraded(db, { ...ELECTION, source: "first", verdict: "passed" });
    await storeGraded(db, { ...ELECTION, source: "second", verdict: "passed" });
    await storeGraded(db, { ...ELECTION, source: "broken" });
    await storeGraded(db, { ...ELECTION, learnerId: "bob", verdict: "passed" });

    assert.deepEqual(await begin(db, "raft-replication"), { kind: "pass", source: "second" });
    assert.equal((await begin(db, "raft-replication", "python")).kind, "starter");
    assert.equal((await begin(db, "raft-persistence")).kind, "starter");
  }));

Deno.test("the newest pass comes first, and a program that is being graded is offered too", () =>
  withDatabase(async (db) => {
    await storeGraded(db, { ...ELECTION, source: "older", verdict: "passed" });
    const id = await storeGraded(db, { ...ELECTION, source: "newer", verdict: "passed" });
    await db.updateTable("submissions").set({ language: "python" }).where("id", "=", id).execute();
    const waiting = { id: newId(), learnerName: "ada", source: "waiting", createdAt: "" };
    await enqueueSubmission(db, { ...ELECTION, ...waiting });

    assert.deepEqual((await loadEarlierPart(db, "ada", [ELECTION])).programs, [
      { language: "python", source: "newer", hasPassed: true },
      { language: "typescript", source: "older", hasPassed: true, waitingSource: "waiting" },
    ]);
  }));

Deno.test("no later starter is offered while an earlier part earns a student points", () =>
  withDatabase(async (db) => {
    await storeGraded(db, { ...ELECTION, source: "broken" });
    const rules = {
      lateRule: "percent",
      latePercent: 10,
      hiddenNames: "all",
      solutionsOpen: "due",
    };
    const owner = { actorId: "eve", slugs: [ELECTION.slug] };
    const id = await createCohort(db, { name: "Autumn", timeZone: "UTC", ...rules }, owner);
    await joinCohort(db, (await findCohort(db, id)).join_code, "ada");
    const setLateDays = (days) => {
      const due_at = new Date(Date.now() - days * 86_400_000).toISOString();
      return setCohortExercise(
        db,
        { cohort_id: id, slug: ELECTION.slug, opens_at: null, due_at },
        "eve",
      );
    };

    await setLateDays(11);
    assert.equal((await begin(db, "raft-replication")).kind, "starter");

    await setLateDays(3);
    assert.deepEqual(await begin(db, "raft-replication"), { kind: "attempt", source: "broken" });
    assert.equal((await begin(db, "raft-snapshots")).kind, "nothing");

    await storeGraded(db, { ...ELECTION, verdict: "passed" });
    assert.equal((await begin(db, "raft-snapshots")).kind, "starter");
  }));
