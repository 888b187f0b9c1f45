import assert from "node:assert/strict";
import { openDatabase } from "@/server/db/open_database.ts";
import { listUngradedSubmissions } from "@/server/submissions/queue/queue.ts";
import { startGrader } from "@/tests/postgres/start_grader.ts";
import { startSite } from "@/tests/server/start_site.ts";
import { listDescendants, listProcesses } from "@/tests/support/list_processes.ts";
import { createTestStorage } from "@/tests/support/storage/test_storage.ts";
import { STUCK_LINE } from "@/tests/support/stuck_program.ts";
import { PATIENCE_MS, waitUntil } from "@/tests/support/wait_until.ts";

const SOLUTION = await Deno.readTextFile("solutions/gcounter/solution.ts");

Deno.test("gradings that have given way get one verdict each after a kill, and leave no process", async () => {
  await using cleanup = new AsyncDisposableStack();
  const { dataDir, url } = cleanup.adopt(await createTestStorage(), (each) => each.remove());
  const db = cleanup.adopt(await openDatabase(dataDir, url), (db) => db.destroy());
  const settings = { GRADERS: "1", DATA_DIR: dataDir, ...url && { DATABASE_URL: url } };
  await using firstLife = new AsyncDisposableStack();
  const site = firstLife.adopt(await startSite(dataDir, settings), (site) => site.kill());
  const grader = firstLife.adopt(await startGrader(settings), (grader) => grader.kill());
  const listVerdicts = async () =>
    (await db.selectFrom("verdicts").select("verdict").execute()).map(({ verdict }) => verdict);
  for (const source of [...Array(4).fill(STUCK_LINE + SOLUTION), SOLUTION]) {
    const response = await fetch(`${site.url}/api/submissions`, {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify({ slug: "gcounter", source }),
    });
    assert.equal(response.status, 201, await response.text());
  }
  // Each stuck program uses 30 seconds of CPU time before it gives way.
  const hasVerdict = async () => (await listVerdicts()).length > 0;
  await waitUntil("the last program has overtaken", hasVerdict, 3 * PATIENCE_MS);
  const states = (await listUngradedSubmissions(db)).map(({ state }) => state);
  assert.deepEqual(states.sort(), ["queued", "running", "running", "running"]);
  const children = await listDescendants(site.pid, grader.pid);
  const denos = children.filter(({ command }) => command.startsWith(Deno.execPath()));
  const usualNiceness = (await listProcesses()).find(({ pid }) => pid === site.pid)!.niceness;
  assert.ok(denos.filter(({ niceness }) => niceness > usualNiceness).length >= 2);

  await firstLife.disposeAsync();

  const pids = new Set(children.map(({ pid }) => pid));
  await waitUntil(
    "all have ended",
    async () =>
      !(await listProcesses()).some(({ pid, state }) => pids.has(pid) && state[0] !== "Z"),
  );
  // A stuck program would run until its CPU limit.
  await db.updateTable("submissions").set({ source: "{" }).execute();
  cleanup.adopt(await startGrader(settings), (grader) => grader.stop());
  await waitUntil("all is graded", async () => (await listUngradedSubmissions(db)).length === 0);
  assert.deepEqual((await listVerdicts()).sort(), [...Array(4).fill("not gradable"), "passed"]);
});
