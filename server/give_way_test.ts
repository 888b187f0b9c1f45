import assert from "node:assert/strict";
import { StatementSync } from "node:sqlite";
import { mock } from "node:test";
import { setImmediate } from "node:timers/promises";
import { openDatabase } from "./db/open_database.ts";
import { giveWay, TIME_SLICE_MS } from "./give_way.ts";

/** Three steps use up a time slice. */
const STEP_MS = TIME_SLICE_MS * 0.4;

/** Runs work on a clock that only its steps advance. Returns the most steps in one turn of the loop. */
async function countStepsPerTurn(work: (step: () => void) => Promise<unknown>): Promise<number> {
  await setImmediate();
  let [nowMs, steps, stepsMax, isDone] = [0, 0, 0, false];
  mock.method(performance, "now", () => nowMs);
  const countTurns = async () => {
    for (; !isDone; steps = 0) await setImmediate();
  };
  const step = () => {
    nowMs += STEP_MS;
    stepsMax = Math.max(stepsMax, ++steps);
  };
  try {
    await Promise.all([countTurns(), work(step).finally(() => isDone = true)]);
  } finally {
    mock.restoreAll();
  }
  return stepsMax;
}

/** Like `countStepsPerTurn`, with a step for each SQLite query. */
async function countQueriesPerTurn(work: (query: () => Promise<unknown>) => Promise<unknown>) {
  const dataDir = await Deno.makeTempDir();
  const db = await openDatabase(dataDir);
  const { all } = StatementSync.prototype;
  try {
    return await countStepsPerTurn((step) => {
      StatementSync.prototype.all = function (this: StatementSync) {
        step();
        return Reflect.apply(all, this, []);
      };
      return work(() => db.selectFrom("learners").select("id").execute());
    });
  } finally {
    StatementSync.prototype.all = all;
    await db.destroy();
    await Deno.remove(dataDir, { recursive: true });
  }
}

Deno.test("giveWay() lets a loop run for one time slice, and no longer", async () => {
  const steps = await countStepsPerTurn(async (step) => {
    for (let count = 0; count < 30; count++) {
      await giveWay();
      step();
    }
  });

  assert.equal(steps, 3);
});

Deno.test("a series of SQLite queries gives way by itself", async () => {
  const queries = await countQueriesPerTurn(async (query) => {
    for (let count = 0; count < 30; count++) await query();
  });

  assert.equal(queries, 3);
});

Deno.test("SQLite queries that start together do not all run in one turn", async () => {
  const queries = await countQueriesPerTurn((query) =>
    Promise.all([query(), query(), query(), query()])
  );

  assert.equal(queries, 3);
});
