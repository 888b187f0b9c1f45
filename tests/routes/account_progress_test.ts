import assert from "node:assert/strict";
import { PROGRESS_BYTES_MAX } from "@/lib/synced_progress.ts";
import { writeLearnerExport } from "@/server/accounts/learner_export.ts";
import { deleteLearner } from "@/server/accounts/learner_record.ts";
import { dissolveLearner } from "@/server/accounts/merge_learners.ts";
import { withFakeSite } from "../server/with_fake_site.ts";

const READ = { "reading|read|flp": [0, 1, "true"] };

/** Creates an account, and returns its id and a function that sends its progress. */
async function signUp(site, name) {
  const body = new URLSearchParams({ name, email: `${name}@example.org`, password: "a few words" });
  const cookies = (await site.post("/account/sign-up", { body })).headers.getSetCookie();
  const cookie = cookies.map((each) => each.split(";")[0]).join("; ");
  const { id } = await site.db.selectFrom("learners").where("name", "=", name).select("id")
    .executeTakeFirstOrThrow();
  return { id, send: (entries) => send(site, entries, cookie) };
}

function send(site, entries, cookie = "") {
  const headers = { cookie, "content-type": "application/json" };
  return site.post("/api/progress", { headers, body: JSON.stringify(entries) });
}

const countRows = async (db, table) => (await db.selectFrom(table).selectAll().execute()).length;

Deno.test("progress needs an account, the right shape, and room", () =>
  withFakeSite(async (site) => {
    assert.equal((await send(site, READ)).status, 403);
    assert.equal(await countRows(site.db, "learners"), 0);
    const ada = await signUp(site, "ada");
    const half = [0, 0, JSON.stringify("x".repeat(PROGRESS_BYTES_MAX / 2))];

    for (const wrong of [{ key: [0, 0, "1"] }, { "a|b": [0, 0, "{"] }, { "a|b": ["0", 0, ""] }]) {
      assert.equal((await ada.send(wrong)).status, 400);
    }
    assert.equal((await ada.send({ "a|one": half })).status, 200);
    assert.equal((await ada.send({ "a|two": half })).status, 413);
    assert.deepEqual(await (await ada.send(READ)).json(), { "a|one": half, ...READ });
  }));

Deno.test("progress is in the learner's export alone, follows a merge, and is deleted with them", () =>
  withFakeSite(async (site) => {
    const [ada, grace] = [await signUp(site, "ada"), await signUp(site, "grace")];
    const solved = { "warm-ups|merge": [1_000_000, 5, '"right"'] };
    await ada.send({ ...READ, ...solved });
    assert.deepEqual(await (await grace.send({})).json(), {});
    await grace.send({ "warm-ups|merge": [3, 7, '"attempt"'] });
    const readExport = async (id, reader) =>
      (await Array.fromAsync(await writeLearnerExport(site.services, id, reader))).join("");

    assert.match(await readExport(ada.id, "learner"), /reading\|read\|flp/);
    assert.doesNotMatch(await readExport(ada.id, "staff"), /reading\|/);
    await site.db.deleteFrom("passwords").where("learner_id", "=", ada.id).execute();
    await dissolveLearner(site.db, ada.id, grace.id);
    assert.deepEqual(await site.services.progress.read(grace.id), { ...READ, ...solved });
    await deleteLearner(site.db, grace.id);
    assert.equal(await countRows(site.db, "progress"), 0);
  }));
