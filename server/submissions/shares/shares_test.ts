import assert from "node:assert/strict";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { addShare, findShare, listShares, removeShare } from "./shares.ts";

Deno.test("addShare() stores a counterexample once for each learner, up to a limit", () =>
  withDatabase(async (db) => {
    for (const id of ["ada", "bob"]) {
      await insertLearnerIfMissing(db, { id, name: id, createdAt: "" });
    }
    const add = (id: string, hash: string, learner_id = "ada") => {
      const fields = { kind: "run", slug: "x", promise: "It holds.", created_at: id } as const;
      const share = { id, learner_id, hash, content: hash, ...fields };
      return addShare(db, share, { countMax: 2, lengthMax: 8 });
    };

    assert.equal(await add("a", "one"), "a");
    assert.equal(await add("b", "one"), "a");
    assert.equal(await add("c", "one", "bob"), "c");
    assert.equal(await add("d", "two"), "d");
    assert.equal(await add("e", "three"), undefined);
    await removeShare(db, "bob", "a");
    assert.equal((await findShare(db, "a"))?.content, "one");
    await removeShare(db, "ada", "a");
    assert.equal(await findShare(db, "a"), undefined);
    assert.equal(await add("e", "three four"), undefined);
    assert.equal(await add("e", "three"), "e");
    assert.deepEqual((await listShares(db, "ada")).map(({ id }) => id), ["e", "d"]);
  }));
