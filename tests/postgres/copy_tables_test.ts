import assert from "node:assert/strict";
import { sql } from "kysely";
import { openDatabase } from "@/server/db/open_database.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import { storeDraft } from "@/tests/support/storage/store_draft.ts";
import type { Database } from "@/server/db/schema.ts";
import { findSubmission, listNewestSubmissions } from "@/server/submissions/submissions.ts";
import { runTask } from "../server/run_task.ts";
import { withDatabase } from "../support/storage/test_storage.ts";
import { copyTables } from "@/tools/backup/copy_tables.ts";

/** More submissions than fit into one batch. */
const SUBMISSIONS = 1_203;
const ODD_TEXT = 'ä "quotes" \\\\ 𝕏\r\n\ttabs, 1e999, null';

/** Copies rows as plain objects, since SQLite returns rows without a prototype. */
const toPlainData = (value: unknown) => JSON.parse(JSON.stringify(value));

/** Provides an empty PostgreSQL database, and a SQLite one with the data of a site. */
async function withBoth(body: (source: Database, target: Database) => Promise<void>) {
  await withDatabase(async (target, { dataDir, url }) => {
    assert.ok(url !== undefined, "these tests need a server");
    const source = await openDatabase(dataDir);
    try {
      for (let index = 0; index < SUBMISSIONS; index++) {
        await enqueueSubmission(source, {
          id: `s${index}`,
          learnerId: `L${index % 7}`,
          learnerName: ODD_TEXT,
          slug: "x",
          source: `${ODD_TEXT}${index}`,
          createdAt: "2026-11-25T00:00:00.000Z",
        });
      }
      const { id } =
        (await leaseSubmission(source, { workerId: "w", nowMs: 0, untilMs: 2 ** 43 }))!;
      await storeVerdict(source, id, "w", {
        verdict: "passed",
        score: 1,
        json: "{}",
        createdAt: "",
      });
      await leaseSubmission(source, { workerId: "w", nowMs: 0, untilMs: 2 ** 43 });
      await storeDraft(source, { learnerId: "L1", slug: "x", source: "", updatedAt: "" });
      await body(source, target);
    } finally {
      await source.destroy();
    }
  });
}

Deno.test("copyTables() copies every row of every table, and the site works with the copy", () =>
  withBoth(async (source, target) => {
    const copied = new Map<string, number>();
    await copyTables(source, target, ({ table, rows }) => void copied.set(table, rows));

    assert.equal(copied.get("submissions"), SUBMISSIONS);
    assert.equal(copied.get("learners"), 7);
    assert.equal(copied.get("verdicts"), 1);
    const page = { limit: 5 };
    assert.deepEqual(
      toPlainData(await listNewestSubmissions(target, page)),
      toPlainData(await listNewestSubmissions(source, page)),
    );
    assert.deepEqual(
      toPlainData(await findSubmission(target, "s77")),
      toPlainData(await findSubmission(source, "s77")),
    );
    // A submission that was being graded when the site stopped is graded again.
    const lease = { workerId: "v", nowMs: 2 ** 44, untilMs: 2 ** 45 };
    assert.deepEqual(
      toPlainData(await leaseSubmission(target, lease)),
      toPlainData(await leaseSubmission(source, lease)),
    );
  }));

Deno.test("deno task migrate:postgres moves a site's data with its own permissions", () =>
  withDatabase(async (target, { dataDir, url }) => {
    const source = await openDatabase(dataDir);
    const learner = { learnerId: "L", learnerName: "x" };
    await enqueueSubmission(source, { id: "s", ...learner, slug: "x", source: "", createdAt: "" });
    await source.destroy();

    const { code, output } = await runTask("migrate:postgres", [], {
      DATA_DIR: dataDir,
      DATABASE_URL: url,
    });

    assert.equal(code, 0, output);
    assert.equal((await findSubmission(target, "s"))?.slug, "x");
  }));

Deno.test("copyTables() refuses a database that is not empty", () =>
  withBoth(async (source, target) => {
    await sql`insert into learners (id, name, created_at) values ('x', '', '')`.execute(target);

    await assert.rejects(copyTables(source, target), /has rows in its table learners/);
  }));

Deno.test("copyTables() copies nothing if any row would change", () =>
  withBoth(async (source, target) => {
    // Simulate a server that shortens a value. The copy must detect it.
    await sql`create function cut() returns trigger language plpgsql as
      $$ begin if new.id = 's1200' then new.source := 'cut'; end if; return new; end $$`
      .execute(target);
    await sql`create trigger cut before insert on submissions for each row execute function cut()`
      .execute(target);

    await assert.rejects(copyTables(source, target), /row with id s1200 has a different source/);
    assert.deepEqual(await listNewestSubmissions(target, { limit: 1 }), []);
  }));
