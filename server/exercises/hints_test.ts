import assert from "node:assert/strict";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { listOpenedHints, storeOpenedHint } from "./hints.ts";

Deno.test("storeOpenedHint() stores each hint once, and only after the previous one", () =>
  withDatabase(async (db) => {
    for (const id of ["ada", "bob"]) {
      await insertLearnerIfMissing(db, { id, name: id, createdAt: "" });
    }
    const openHint = (number: number, shown_at: string, slug = "x") =>
      storeOpenedHint(db, { learner_id: "ada", slug, number, shown_at });

    assert.deepEqual(await openHint(2, "a"), []);
    await openHint(1, "b");
    await openHint(1, "c");
    await openHint(3, "d");
    const openedHints = await openHint(2, "e");
    await openHint(1, "f", "y");

    const numbersAndTimes = openedHints.map(({ number, shown_at }) => [number, shown_at]);
    assert.deepEqual(numbersAndTimes, [[1, "b"], [2, "e"]]);
    assert.equal((await listOpenedHints(db, "ada", "y")).length, 1);
    assert.deepEqual(await listOpenedHints(db, "bob", "x"), []);
  }));
