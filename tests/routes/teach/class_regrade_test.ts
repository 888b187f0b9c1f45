/** A regrade for one class works on the submissions and results that this class counts. */
import assert from "node:assert/strict";
import { archiveCohort } from "@/server/classes/cohorts.ts";
import type { Database } from "@/server/db/schema.ts";
import { applyNextVerdicts } from "@/server/submissions/regrades/regrade.ts";
import { countStaleVerdicts } from "@/server/submissions/regrades/stale_verdicts.ts";
import { undoRegrade } from "@/server/submissions/regrades/undo_regrade.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";
import { ACTOR, listScores, regrade, slug, submit, test } from "./record_steps.ts";

const LATER_CLASS = { slug, solutionsOpen: "never", dueAt: null } as const;
const ARCHIVE = { isArchived: true, ...ACTOR };
/** The grader of all verdicts in these tests. */
const CURRENT = { graderHash: "new" };

async function countStale(db: Database, cohortId: string, graderHash: string): Promise<number> {
  const graders = [{ slug, graderHash, engineHash: "new" }];
  return (await countStaleVerdicts(db, graders, { cohortId, instructorId: null })).get(slug)!
    .submissions;
}

/** Gives the verdicts the hashes of the current grader, as a worker does. */
async function markCurrent(db: Database): Promise<void> {
  await db.updateTable("verdicts").set({ grader_hash: "new", engine_hash: "new" }).execute();
  await db.updateTable("gradings").set({ grader_hash: "new", engine_hash: "new" }).execute();
}

test("a regrade leaves the work of an earlier class alone", async ({ db, id }, clock) => {
  await submit(db, clock, "ada", 100);
  const later = await joinClass(db, "ada", LATER_CLASS);
  assert.equal(await countStale(db, later, "next"), 0);
  await submit(db, clock, "ada", 50);
  assert.equal(await countStale(db, later, "next"), 1);

  await regrade(db, later, { score: 10 });

  assert.deepEqual([await listScores(db, id), await listScores(db, later)], ["ada 100", "ada 10"]);
});

for (const scope of ["latest", "best"] as const) {
  test(
    `a regrade takes the ${scope} submission that its class counts`,
    async ({ db, id }, clock) => {
      await submit(db, clock, "ada", 30);
      await archiveCohort(db, id, ARCHIVE);
      const later = await joinClass(db, "ada", LATER_CLASS);
      await submit(db, clock, "ada", 90);

      await regrade(db, id, { score: 60, scope });

      assert.deepEqual(
        [await listScores(db, id), await listScores(db, later)],
        ["ada 60", "ada 90"],
      );
    },
  );
}

test("an archived class can follow a regrade that it has missed", async ({ db, id }, clock) => {
  await submit(db, clock, "ada", 30);
  await archiveCohort(db, id, ARCHIVE);
  await regrade(db, null, { score: 100 });
  assert.equal(await countStale(db, id, "new"), 1);

  const regradeId = await regrade(db, id, { score: 100, policy: "never lower", ...CURRENT });

  assert.equal(await listScores(db, id), "ada 100");
  assert.equal(await countStale(db, id, "new"), 0);
  const changes = await db.selectFrom("audit").where("action", "=", "verdict.change")
    .where("detail", "like", `%${regradeId}%`).select("detail").execute();
  assert.match(changes[0].detail, /failed, 30 points.*passed, 100 points/);
  await undoRegrade(db, regradeId, { reason: "Wrong", instructorId: null, ...ACTOR });
  while (await applyNextVerdicts(db, "w"));
  assert.equal(await listScores(db, id), "ada 30");
});

test("a policy protects the result that an archived class has kept", async ({ db, id }, clock) => {
  await submit(db, clock, "ada", 100);
  await archiveCohort(db, id, ARCHIVE);
  await regrade(db, null, { score: 30 });

  await regrade(db, id, { score: 30, policy: "never lower", ...CURRENT });

  assert.equal(await listScores(db, id), "ada 100");
  assert.equal(await countStale(db, id, "new"), 0);
});

test(
  "a gain for an archived class does not lower the verdict for others",
  async ({ db, id }, clock) => {
    const other = await joinClass(db, "ada", LATER_CLASS);
    await submit(db, clock, "ada", 30);
    await archiveCohort(db, id, ARCHIVE);
    await regrade(db, other, { score: 100 });

    await regrade(db, id, { score: 60, policy: "never lower" });

    assert.deepEqual(
      [await listScores(db, id), await listScores(db, other)],
      ["ada 60", "ada 100"],
    );
  },
);

test(
  "an archived class keeps a grader error until its own regrade",
  async ({ db, id, ask }, clock) => {
    const other = await joinClass(db, "ada", LATER_CLASS);
    await submit(db, clock, "ada", 20);
    await submit(db, clock, "ada", 0);
    await archiveCohort(db, id, ARCHIVE);
    // Earlier releases archived a class in spite of this.
    await db.updateTable("verdicts").set({ verdict: "our fault" }).where("score", "=", 0).execute();
    await markCurrent(db);
    assert.equal(await countStale(db, id, "new"), 1);

    await regrade(db, other, { score: 100, ...CURRENT });

    assert.deepEqual(
      [await listScores(db, id), await listScores(db, other)],
      ["ada 20", "ada 100"],
    );
    assert.equal((await ask("/exports/grades?format=table")).status, 409);
    await regrade(db, id, { score: 100, scope: "best", ...CURRENT });
    assert.match((await ask("/exports/grades?format=table")).html, /^ada,,,100\r$/m);
  },
);
