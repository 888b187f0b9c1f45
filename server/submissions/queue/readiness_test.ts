import assert from "node:assert/strict";
import { openDatabase } from "@/server/db/open_database.ts";
import { createTestStorage } from "@/tests/support/storage/test_storage.ts";
import { readReadiness } from "./readiness.ts";

Deno.test("readReadiness() is ok only if the database responds and child processes start", async () => {
  const scratch = await createTestStorage();
  const db = await openDatabase(scratch.dataDir, scratch.url);
  try {
    assert.deepEqual(await readReadiness(db, undefined), { ok: true, waiting: 0 });

    const withoutChildren = await readReadiness(db, "Resource temporarily unavailable");

    assert.deepEqual([withoutChildren.ok, withoutChildren.fault], [false, "cannot-grade"]);
    assert.match(withoutChildren.reason ?? "", /^No child process can be started/);
  } finally {
    await db.destroy();
  }
  const withoutDatabase = await readReadiness(db, undefined);
  await scratch.remove();
  assert.deepEqual([withoutDatabase.ok, withoutDatabase.fault], [false, "cannot-store"]);
});
