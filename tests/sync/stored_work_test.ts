/**
 * The scripts of two releases each filled three browsers, and Ada's account. Her phone has only
 * confirmed work. Her laptop could not send its last answer and draft. A guest has used the lab.
 */
import assert from "node:assert/strict";
import { sql } from "kysely";
import { up as moveTextsToDrafts } from "@/server/db/migrations/0056_draft_versions.ts";
import { FakeStorage } from "@/tests/support/fake_storage.ts";
import storedBy16 from "../releases/1.6.0.browsers.json" with { type: "json" };
import storedBy17 from "../releases/1.7.0.browsers.json" with { type: "json" };
import { CALM_MS, type Campus, readPage, withCampus } from "./campus.ts";

const CONFIRMED = {
  Answer: "Ada's answer #0#",
  WarmUp: "right: Ada's warm-up #1#",
  Draft: "Ada's draft #2#",
  bestStage: 3,
};
const UNSENT = { ...CONFIRMED, Answer: "Unsent answer #6#", Draft: "Unsent draft #7#" };
const GUESTS = {
  Answer: "A visitor's answer #3#",
  WarmUp: "right: A visitor's warm-up #4#",
  Draft: "A visitor's draft #5#",
  bestStage: 1,
};

/** Runs a test on the stored work. Each site has other ids, so it replaces those of the owners. */
function withStoredWork(stored, body: (campus: Campus) => Promise<void>): Promise<void> {
  return withCampus(async (campus) => {
    await storeAccount(campus.site.db, stored.account);
    const { cookie } = await campus.site.sessions.newLearner(new Request("http://localhost:8000/"));
    campus.lab.storeCookies([cookie]);
    for (const [name, entries] of Object.entries(stored.browsers)) {
      const owner = await campus[name].readOwner();
      const replaceOwner = (text: string) => text.replace(entries["truthlab:owner"], owner);
      for (const [key, value] of Object.entries(entries)) {
        campus[name].storage.setItem(replaceOwner(key), replaceOwner(value));
      }
    }
    await body(campus);
  });
}

/** Stores the account's work in the tables of those releases, and migrates it. */
async function storeAccount(db, { progress, draft }): Promise<void> {
  const { id } = await db.selectFrom("learners").select("id").executeTakeFirstOrThrow();
  await sql`alter table drafts drop column versions`.execute(db);
  await sql`create table set_aside (updated_at text)`.execute(db);
  await db.insertInto("progress").values({ learner_id: id, entries: JSON.stringify(progress) })
    .execute();
  await db.insertInto("drafts")
    .values({ learner_id: id, slug: "vector-clock", source: draft, version: 1, updated_at: "2027" })
    .execute();
  await moveTextsToDrafts(db);
}

for (const [version, stored] of Object.entries({ "1.6": storedBy16, "1.7": storedBy17 })) {
  Deno.test(`what ${version} has stored in browsers opens, online and offline`, async () => {
    for (const network of ["working", "offline"]) {
      await withStoredWork(stored, async (campus) => {
        for (
          const [name, work] of Object.entries({ phone: CONFIRMED, laptop: UNSENT, lab: GUESTS })
        ) {
          campus[name].network = network;
          assert.deepEqual(readPage(await campus.open(campus[name])), work, `${name}, ${network}`);
        }
      });
    }
  });

  Deno.test(`what ${version} has stored in an account opens in a new browser`, () =>
    withStoredWork(stored, async (campus) => {
      campus.phone.storage.clear();

      assert.deepEqual(readPage(await campus.open(campus.phone)), CONFIRMED);
    }));

  Deno.test(`what ${version} could not send survives a sign-out, and reaches the account`, () =>
    withStoredWork(stored, async (campus) => {
      await campus.open(campus.phone);
      for (const browser of [campus.phone, campus.laptop]) await campus.signOut(browser);
      assert.doesNotMatch(JSON.stringify(campus.phone.storage.entries()), /Ada|vector-clock/);

      await campus.signIn(campus.laptop, "ada");
      await campus.wait(CALM_MS);

      const phone = await campus.signIn(campus.phone, "ada");
      // 1.6 did not note which answer the account had confirmed, so the learner has to choose.
      assert.equal(await campus.choose(phone, "Answer", "other"), version === "1.6");
      assert.deepEqual(readPage(phone), UNSENT);
    }));
}

Deno.test("a browser that 1.7 has left behind takes the newer texts without a question", () =>
  withStoredWork(storedBy17, async (campus) => {
    await campus.open(campus.laptop);
    await campus.wait(CALM_MS);

    const phone = await campus.open(campus.phone);

    assert.deepEqual(readPage(phone), UNSENT);
    assert.doesNotMatch(phone.readAll(), /another version/);
  }));

Deno.test("a draft that 1.0 has stored under a guest's key opens only for its account", () =>
  withCampus(async (campus) => {
    campus.laptop.storage.setItem("truthlab:owner", await campus.laptop.readOwner());
    campus.laptop.storage.setItem("truthlab:draft:vector-clock", "From 1.0");

    assert.equal((await campus.signOut(campus.laptop)).read("Draft"), "");
    assert.equal((await campus.signIn(campus.laptop, "ada")).read("Draft"), "From 1.0");
  }));

Deno.test("what 1.7 has left to a guest does not move to the account that is signed in", () =>
  withCampus(async (campus) => {
    const entries = { ...storedBy17.browsers.lab, "truthlab:declined": "[]" };
    entries["truthlab:owner"] = await campus.laptop.readOwner();
    for (const entry of Object.entries(entries)) campus.laptop.storage.setItem(...entry);

    await campus.open(campus.laptop);
    assert.doesNotMatch((await campus.open(campus.laptop)).readAll(), /visitor/);
    assert.deepEqual(readPage(await campus.signOut(campus.laptop)), GUESTS);
  }));

Deno.test("a full storage loses no text at the upgrade or at a sign-in", () =>
  withCampus(async (campus) => {
    const entries = { "truthlab:draft:vector-clock": "x".repeat(100) };
    campus.lab.storage = new FakeStorage(entries, Object.entries(entries).flat().join("").length);

    await campus.open(campus.lab);
    await campus.signIn(campus.lab, "ada");

    assert.deepEqual(campus.lab.storage.entries(), entries);
  }));
