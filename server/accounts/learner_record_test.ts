import assert from "node:assert/strict";
import type { ColumnMetadata, TableMetadata } from "kysely";
import { HOLDING_TABLES } from "@/server/classes/roster/entry_holdings.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import {
  deleteLearner,
  LEARNER_TABLES,
  listLearnerTables,
  readLearnerRecord,
} from "./learner_record.ts";
import { recordCrash, releaseLease, renewLease } from "@/server/submissions/queue/leases.ts";
import { leaseSubmission, storeVerdict } from "@/server/submissions/queue/queue.ts";
import type { Database } from "@/server/db/schema.ts";

const VERDICT = {
  verdict: "passed",
  score: 100,
  json: "{}",
  createdAt: "2026-11-23T00:00:02Z",
} as const;

/** Tables to fill first, in this order, since others refer to them. */
const TABLES_TO_FILL_FIRST = [
  ...["learners", "cohorts", "roster", "announcements", "regrades", "submissions", "platforms"],
  ...["courses", "line_items"],
];

function isOfLearner({ columns }: TableMetadata): boolean {
  return columns.some(({ name }) => /^(?:learner|submission)_id$/.test(name));
}

async function tablesOf(db: Database): Promise<TableMetadata[]> {
  const tables = await db.introspection.getTables();
  const fillOrder = ({ name }: TableMetadata) =>
    TABLES_TO_FILL_FIRST.includes(name) ? TABLES_TO_FILL_FIRST.indexOf(name) : 99;
  return tables.toSorted((one, other) => fillOrder(one) - fillOrder(other));
}

/** Returns a value for any column that is different for each learner. */
function valueFor({ name, dataType }: ColumnMetadata, table: string, learner: string): unknown {
  if (table === "learners" && name === "id") return learner;
  if (["learner_id", "actor_id"].includes(name)) return learner;
  if (name === "entry_id") return `${learner}'s roster`;
  if (name === "entry") return JSON.stringify({ name: learner });
  if (name === "state" && table === "submissions") return "queued";
  if (/int|numeric|real|float/i.test(dataType)) return learner.length;
  // `x_id` refers to the learner's row in the table x.
  const referred = name.match(
    /^(cohort|announcement|submission|regrade|platform|course|line_item)_id$/,
  )?.[1];
  if (name === "id") return `${learner}'s ${table.replace(/s$/, "")}`;
  return referred === undefined ? `${name} of ${learner}` : `${learner}'s ${referred}`;
}

/** Inserts one row into every table. */
async function fillTables(db: Database, learner: string): Promise<void> {
  for (const { name, columns } of await tablesOf(db)) {
    if (name.startsWith("kysely_")) continue;
    const row = Object.fromEntries(
      columns.map((column) => [column.name, valueFor(column, name, learner)]),
    );
    await db.insertInto(name as "learners").values(row as never).execute();
  }
}

Deno.test("LEARNER_TABLES contains each table with learners' rows", () =>
  withDatabase(async (db) => {
    for (const table of (await tablesOf(db)).filter(isOfLearner)) {
      assert.ok(
        Object.hasOwn(LEARNER_TABLES, table.name),
        `The table ${table.name} has rows of learners: add it to LEARNER_TABLES in ` +
          "server/accounts/learner_record.ts, before the tables that it refers to, with the columns that a " +
          "learner may see in the export and what becomes of its rows when the learner goes",
      );
    }
  }));

Deno.test("readLearnerRecord() returns all visible columns of the learner's own rows", () =>
  withDatabase(async (db) => {
    await fillTables(db, "ada");
    await fillTables(db, "grace");

    const record = await readLearnerRecord(db, "ada");

    for (
      const [table, { exportedColumns: columns }] of listLearnerTables().filter((
        [, { exportedColumns: columns }],
      ) => columns.length > 0)
    ) {
      assert.equal(record[table].length, 1, table);
      assert.deepEqual(Object.keys(record[table][0]).sort(), [...columns].sort(), table);
    }
    const text = JSON.stringify(record);
    assert.doesNotMatch(text, /grace/);
    // Columns with these names contain secrets, or data that learners may not see.
    assert.doesNotMatch(text, /hash of|public_key of|failing_check of|json of|author_id of/);
  }));

Deno.test("deleteLearner() deletes all data of the learner, and no data of others", () =>
  withDatabase(async (db) => {
    await fillTables(db, "ada");
    await fillTables(db, "grace");

    await deleteLearner(db, "ada");

    for (const table of (await tablesOf(db)).filter(isOfLearner)) {
      const rows = JSON.stringify(
        await db.selectFrom(table.name as "learners").selectAll().execute(),
      );
      assert.match(rows, /grace/, table.name);
      // The roster entry stays with its holdings, but without its learner.
      const stays = ["roster", ...HOLDING_TABLES].includes(table.name);
      assert.doesNotMatch(rows, stays ? /"learner_id":"ada"/ : /\bada\b/, table.name);
    }
    const learners = await db.selectFrom("learners").select("id").execute();
    assert.deepEqual(learners.map(({ id }) => id), ["grace"]);
    const [line] = await db.selectFrom("audit").where("action", "=", "account.delete").selectAll()
      .execute();
    assert.equal(line.subject, "ada");
  }));

Deno.test("deleteLearner() logs nothing if nothing is stored about the learner", () =>
  withDatabase(async (db) => {
    await deleteLearner(db, "a stranger");

    assert.deepEqual(await db.selectFrom("audit").selectAll().execute(), []);
  }));

Deno.test("a submission that is deleted during grading gets no verdict, and other submissions continue", () =>
  withDatabase(async (db) => {
    await fillTables(db, "ada");
    await db.updateTable("submissions").set({ is_slow: 0, lease_owner: null }).execute();
    const claimed = await leaseSubmission(db, { workerId: "worker", nowMs: 0, untilMs: 1_000 });
    assert.equal(claimed?.id, "ada's submission");

    await deleteLearner(db, "ada");

    const { id } = claimed;
    assert.equal(
      await renewLease(db, "submissions", id, { workerId: "worker", untilMs: 2_000 }),
      false,
    );
    await recordCrash(db, "submissions", id);
    await releaseLease(db, "submissions", id, "worker");
    assert.equal(await storeVerdict(db, id, "worker", VERDICT as never), false);
    assert.deepEqual(await db.selectFrom("verdicts").selectAll().execute(), []);
    assert.equal(
      await leaseSubmission(db, { workerId: "worker", nowMs: 0, untilMs: 1_000 }),
      undefined,
    );
  }));
