import assert from "node:assert/strict";
import { readMatrixView } from "@/server/classes/grades/read_matrix_view.ts";
import type { Database } from "@/server/db/schema.ts";
import { openDatabase } from "@/server/db/open_database.ts";
import { hashText } from "@/engine/world/hash_text.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { generateClass } from "./generate_class.ts";

const NOW = "2027-03-30T02:10:00.000Z";
const OPTIONS = { root: Deno.cwd(), learners: 12, submissions: 600, nowMs: Date.parse(NOW) };

/** Returns a hash of all generated data. */
async function hashData(db: Database): Promise<number> {
  const submissions = await db.selectFrom("submissions").selectAll().orderBy("id").execute();
  const failures = await db.selectFrom("failures").selectAll()
    .orderBy("submission_id").orderBy("place").execute();
  return hashText(JSON.stringify([submissions, failures]));
}

Deno.test("generateClass() creates the given number of learners, and the same ones for the same seed", async () => {
  const dataHashes: number[] = [];
  for (const seed of [1, 1, 2]) {
    await withDatabase(async (db) => {
      const id = await generateClass(db, { ...OPTIONS, seed });

      const query = { exercises: [], params: new URLSearchParams() };
      const { rows, members } = await readMatrixView(db, id, query);
      const joined = rows.filter(({ hasJoined }) => hasJoined);
      const { attempts } = await db.selectFrom("standings")
        .select((each) => each.fn.sum("attempts").as("attempts")).executeTakeFirstOrThrow();
      assert.deepEqual([members, joined.length, Number(attempts)], [12, 12, 600]);
      dataHashes.push(await hashData(db));
    });
  }

  assert.equal(dataHashes[0], dataHashes[1]);
  assert.notEqual(dataHashes[0], dataHashes[2]);
});

Deno.test("generateClass() allows other processes to use the database in between", () =>
  withDatabase(async (db, { dataDir, url }) => {
    const otherConnection = await openDatabase(dataDir, url);
    const seenCounts = new Set<number>();
    let isDone = false;
    const generating = generateClass(db, { ...OPTIONS, learners: 40, submissions: 4_000, seed: 1 })
      .finally(() => isDone = true);

    while (!isDone) {
      const { count } = await otherConnection.selectFrom("submissions")
        .select((each) => each.fn.countAll().as("count")).executeTakeFirstOrThrow();
      seenCounts.add(Number(count));
      await new Promise((next) => setTimeout(next));
    }

    await generating;
    await otherConnection.destroy();
    // In one transaction, a site that runs at the same time would have to wait too long.
    assert.ok(seenCounts.size > 3, `others saw ${[...seenCounts].join()} submissions`);
  }));

Deno.test("generateClass() adds the learners of the same seed to a second cohort", () =>
  withDatabase(async (db) => {
    const ids = [await generateClass(db, { ...OPTIONS, seed: 1 })];
    ids.push(await generateClass(db, { ...OPTIONS, seed: 1 }));

    for (const id of ids) {
      const query = { exercises: [], params: new URLSearchParams() };
      assert.equal((await readMatrixView(db, id, query)).members, 12);
    }
  }));

Deno.test("generateClass() creates a class in mid-term, without work in the future or before an exercise opens", () =>
  withDatabase(async (db) => {
    const size = { learners: 60, submissions: 2_000 };
    const id = await generateClass(db, {
      ...OPTIONS,
      ...size,
      seed: 1,
      currentSlug: "raft-election",
    });

    const standings = await db.selectFrom("standings")
      .innerJoin("cohort_exercises", "cohort_exercises.slug", "standings.slug")
      .select(["standings.slug", "state", "first_at", "last_at", "opens_at", "due_at"]).execute();
    assert.deepEqual(
      standings.filter((row) => row.first_at < row.opens_at! || row.last_at > NOW),
      [],
    );
    for (const [slug, rows] of Map.groupBy(standings, (row) => row.slug)) {
      const passes = rows.filter(({ state }) => state === "passed").length;
      const isCurrent = slug === "raft-election";
      assert.equal(rows[0].due_at! > NOW, isCurrent, slug);
      assert.ok(isCurrent ? passes > 10 && passes < 35 : passes > 45, `${passes} passed ${slug}`);
    }
    const params = new URLSearchParams({ progress: "only draft" });
    const exercises = [{ slug: "raft-election", title: "" }];
    assert.ok((await readMatrixView(db, id, { exercises, params })).total > 0);
    const roster = await db.selectFrom("roster").select("learner_id").execute();
    assert.equal(roster.filter(({ learner_id }) => learner_id === null).length, 2);
    const checkoffs = await db.selectFrom("checkoffs").select("created_at").execute();
    assert.ok(checkoffs.length > 10 && checkoffs.every(({ created_at }) => created_at <= NOW));
  }));
