import assert from "node:assert/strict";
import { openDatabase } from "@/server/db/open_database.ts";
import type { PublicSubmission } from "@/server/submissions/public_submission.ts";
import { storeGraded } from "@/tests/support/storage/store_graded.ts";
import { createTestStorage, type TestStorage } from "@/tests/support/storage/test_storage.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { createBrowserClient } from "./create_browser_client.ts";
import { startSite } from "./start_site.ts";

const RIGHT_SLUG = "vector-clock";
const WRONG_SLUG = "gcounter";

/** Stores a wrong program as passed, as an earlier grader might have. Returns its id. */
async function storeWrongPass({ dataDir, url }: TestStorage): Promise<string> {
  const db = await openDatabase(dataDir, url);
  try {
    const { learner_id: learnerId } = await db.selectFrom("submissions").select("learner_id")
      .executeTakeFirstOrThrow();
    const solution = await Deno.readTextFile(`solutions/${WRONG_SLUG}/solution.ts`);
    const source = solution.replace("Math.max(", "Math.min(");
    return await storeGraded(db, { learnerId, slug: WRONG_SLUG, source, verdict: "passed" });
  } finally {
    await db.destroy();
  }
}

Deno.test("the site's deep check outlasts a restart, and its finding plays", async () => {
  const scratch = await createTestStorage();
  const settings = { DEEP_CHECK: "1", DATABASE_URL: scratch.url ?? "" };
  let site = await startSite(scratch.dataDir, settings);
  const { url } = site;
  const client = createBrowserClient(url);
  const ask = async (path: string, body?: unknown) => {
    const headers = { "content-type": "application/json", connection: "close" };
    const post = body === undefined ? {} : { method: "POST", body: JSON.stringify(body) };
    return await (await client(`${url}/api/submissions${path}`, { headers, ...post })).json();
  };
  // Each step gets a wait of its own, so that a slow machine passes too.
  const waitForCheck = async (
    id: string,
    isReady: (check: { state: string; runs: number }) => boolean,
    runs = 0,
  ) => {
    const check = await waitUntil("the deep check has advanced", async () => {
      const { deepCheck } = await ask(`/${id}`) as PublicSubmission;
      return deepCheck !== undefined && (isReady(deepCheck) || deepCheck.runs > runs) && deepCheck;
    });
    return isReady(check) ? check : await waitForCheck(id, isReady, check.runs);
  };
  try {
    const source = await Deno.readTextFile(`solutions/${RIGHT_SLUG}/solution.ts`);
    const { id } = await ask("", { slug: RIGHT_SLUG, source });
    const begun = await waitForCheck(id, ({ runs }) => runs > 0);
    await site.stop();
    const wrongId = await storeWrongPass(scratch);
    site = await startSite(scratch.dataDir, { ...settings, PORT: new URL(url).port });

    const survived = await waitForCheck(id, ({ state }) => state !== "under way");
    assert.equal(survived.state, "survived");
    assert.ok(survived.runs >= begun.runs);
    const { state, failures } = await waitForCheck(wrongId, ({ state }) => state !== "under way");
    assert.equal(state, "failed");
    const [{ name, counterexample }] = failures;
    const { played } = await ask(`/${wrongId}/plays`, { check: name });
    assert.deepEqual(played.counterexample.trace, counterexample!.trace);
    assert.equal((await ask(`/${wrongId}`)).verdict.score, 100);
  } finally {
    if (!site.hasEnded()) await site.stop();
    await scratch.remove();
  }
});
