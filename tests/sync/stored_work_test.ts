/**
 * The scripts of 1.7.0 filled three browsers, and Ada's account. Her phone has only confirmed work.
 * Her laptop could not send its last answer and draft. A signed-out visitor has used the lab.
 */
import assert from "node:assert/strict";
import stored from "../releases/1.7.0.browsers.json" with { type: "json" };
import { CALM_MS, type Campus, readPage, withCampus } from "./campus.ts";
import { NOTHING_LOST } from "./laws.ts";

const CONFIRMED = {
  Answer: "Ada's answer #0#",
  WarmUp: "right: Ada's warm-up #1#",
  Draft: "Ada's draft #2#",
  bestStage: 3,
};
const UNSENT = { ...CONFIRMED, Answer: "Unsent answer #6#", Draft: "Unsent draft #7#" };
const VISITORS = {
  Answer: "A visitor's answer #3#",
  WarmUp: "right: A visitor's warm-up #4#",
  Draft: "A visitor's draft #5#",
  bestStage: 1,
};

/** Runs a test on the stored work. Each site has other ids, so it replaces those of the owners. */
function withStoredWork(body: (campus: Campus) => Promise<void>): Promise<void> {
  return withCampus(async (campus) => {
    const { db, grading, services, sessions } = campus.site;
    const { id } = await db.selectFrom("learners").where("name", "=", "ada").select("id")
      .executeTakeFirstOrThrow();
    await services.progress.merge(id, stored.account.progress);
    await grading.saveDraft(id, "vector-clock", { source: stored.account.draft });
    const { cookie } = await sessions.newLearner(new Request("http://localhost:8000/"));
    campus.lab.cookies.set(...cookie.split(";")[0].split("="));
    for (const [name, entries] of Object.entries(stored.browsers)) {
      const owner = await campus[name].readOwner();
      const replaceOwner = (text: string) => text.replace(entries["truthlab:owner"], owner);
      for (const [key, value] of Object.entries(entries)) {
        campus[name].storage.setItem(replaceOwner(key), replaceOwner(value));
      }
    }
    try {
      await body(campus);
    } finally {
      // The laws have not seen anybody write these texts.
      campus.laws.broken.delete(NOTHING_LOST);
    }
  });
}

Deno.test("what version 1.7 has stored opens, online and offline", async () => {
  for (const network of ["working", "offline"]) {
    await withStoredWork(async (campus) => {
      for (
        const [name, work] of Object.entries({ phone: CONFIRMED, laptop: UNSENT, lab: VISITORS })
      ) {
        campus[name].network = network;
        assert.deepEqual(readPage(await campus.open(campus[name])), work, `${name}, ${network}`);
      }
    });
  }
});

Deno.test("a sign-out deletes what 1.7 has marked as confirmed, and keeps its unsent work", () =>
  withStoredWork(async (campus) => {
    for (const browser of [campus.phone, campus.laptop]) await campus.signOut(browser);

    assert.doesNotMatch(JSON.stringify(campus.phone.storage.entries()), /Ada|vector-clock/);
    assert.doesNotMatch(JSON.stringify(campus.laptop.storage.entries()), /Ada's (answer|warm-up)/);
    await campus.signIn(campus.laptop, "ada");
    await campus.wait(CALM_MS);
    assert.deepEqual(await campus.readAccount("ada"), UNSENT);
  }));
