import assert from "node:assert/strict";
import { insertLearnerIfMissing, promoteToAccount } from "@/server/learners/learners.ts";
import { storeDraft } from "@/tests/support/storage/store_draft.ts";
import { createLearnerWithVerdict } from "@/tests/server/create_learner_with_verdict.ts";
import { type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";

const AT = "2026-11-25T00:00:00.000Z";

/** Creates an anonymous learner with a draft. */
async function createLearner({ db, sessions }: FakeSite): Promise<{ id: string; cookie: string }> {
  const { learner, cookie } = await sessions.newLearner(new Request("http://localhost:8000/"));
  const { id, name } = learner;
  await insertLearnerIfMissing(db, { id, name, createdAt: AT });
  await storeDraft(db, { learnerId: id, slug: "vector-clock", source: "// mine", updatedAt: AT });
  return { id, cookie: cookie.split(";")[0] };
}

function confirmation(words: string, cookie: string): RequestInit {
  const headers = { cookie, "Content-Type": "application/x-www-form-urlencoded" };
  return { headers, body: new URLSearchParams({ words }).toString() };
}

Deno.test("/progress shows learners only their own progress", () =>
  withFakeSite(async (site) => {
    const { cookie } = await createLearner(site);

    const ownPage = await (await site.get("/progress", { headers: { cookie } })).text();
    const anonymousPage = await (await site.get("/progress")).text();

    assert.match(ownPage, /Draft saved[^]*Export/);
    assert.doesNotMatch(anonymousPage, /Draft saved|Export/);
  }));

Deno.test("/progress calls a failed attempt 'not yet', and shows points only in a class", () =>
  withFakeSite(async (site) => {
    const slug = "vector-clock";
    const cookie = await createLearnerWithVerdict(site, { slug, verdict: "failed" });
    const read = async () => await (await site.get("/progress", { headers: { cookie } })).text();
    assert.match(await read(), />Not yet, 1 attempt</);

    const { learnerId } = site.grading.all[0];
    await joinClass(site.db, learnerId, { slug, solutionsOpen: "never", dueAt: null });

    assert.match(await read(), />Not yet, 1 attempt, best score 0 of 100</);
  }));

Deno.test("/progress/export contains all data of the learner, and nobody else's", () =>
  withFakeSite(async (site) => {
    const { id, cookie } = await createLearner(site);
    const otherLearner = await createLearner(site);
    await site.grading.submit(id, "vector-clock", "// sent");

    const response = await site.get("/progress/export", { headers: { cookie } });

    const text = await response.text();
    assert.match(response.headers.get("content-disposition")!, /^attachment; filename="truthlab/);
    assert.equal(response.headers.get("cache-control"), "no-store");
    assert.equal(JSON.parse(text).tables.drafts[0].source, "// mine");
    assert.ok(text.includes(id) && !text.includes(otherLearner.id));
    assert.equal((await site.get("/progress/export")).status, 404);
  }));

Deno.test("/progress/delete deletes all data of a learner who typed the confirmation", () =>
  withFakeSite(async (site) => {
    const { id, cookie } = await createLearner(site);
    const countDrafts = async () =>
      (await site.db.selectFrom("drafts").selectAll().execute()).length;

    const mistyped = await site.post("/progress/delete", confirmation("delete", cookie));
    assert.equal(mistyped.status, 422);
    assert.match(await mistyped.text(), /Nothing was deleted/);
    assert.equal(await countDrafts(), 1);

    const deletion = await site.post(
      "/progress/delete",
      confirmation(" Delete everything ", cookie),
    );
    assert.equal(deletion.status, 200);
    assert.doesNotMatch(await deletion.text(), /saved as <bdi[^>]*>/);
    assert.equal(await countDrafts(), 0);
    const cookies = deletion.headers.getSetCookie();
    for (const name of ["learner", "session"]) {
      assert.ok(cookies.some((each) => each.startsWith(`${name}=; Max-Age=0`)), String(cookies));
    }
    assert(!JSON.stringify(site.log).includes(id));
  }));

Deno.test("/progress/delete is not open to strangers or staff", () =>
  withFakeSite(async (site) => {
    const { id } = await createLearner(site);
    await promoteToAccount(site.db, id, { since: AT, role: "assistant" });
    const who = { learnerId: id, role: "assistant", means: "password" } as const;
    const session = await site.sessions.signIn(new Request("http://localhost:8000/"), who);
    const cookie = session.split(";")[0];

    const asStaff = await site.post("/progress/delete", confirmation("delete everything", cookie));

    assert.equal(asStaff.status, 403);
    assert.match(await asStaff.text(), /Ask an owner to remove your role first/);
    assert.equal((await site.get("/progress/delete")).status, 404);
    assert.equal(
      (await site.post("/progress/delete", confirmation("delete everything", ""))).status,
      404,
    );
  }));
