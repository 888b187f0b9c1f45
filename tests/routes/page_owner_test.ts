/** Requests from pages of a learner who is no longer signed in. */
import assert from "node:assert/strict";
import { NOBODY, OWNER_HEADER, OWNER_PARAMETER } from "@/lib/page_owner.ts";
import { createPageOwnerId } from "@/server/learners/page_owner_id.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "../server/with_fake_site.ts";
import { createVisitorHeaders } from "../server/visitors.ts";

const DRAFT = `/api/exercises/${FAKE_EXERCISE.slug}/draft`;

/** Returns the owner that a page contains. */
async function ownerOnPage({ get }: FakeSite, headers: Record<string, string>): Promise<string> {
  const html = await (await get("/offline", { headers })).text();
  return html.match(/data-owner="([^"]+)"/)![1];
}

function submission(headers: Record<string, string>, owner?: string): RequestInit {
  return {
    headers: {
      ...headers,
      "content-type": "application/json",
      ...owner === undefined ? {} : { [OWNER_HEADER]: owner },
    },
    body: JSON.stringify({ slug: FAKE_EXERCISE.slug, source: "let a = 1;" }),
  };
}

Deno.test("a page cannot submit, save or read anything for another account", () =>
  withFakeSite(async (site) => {
    const [ada, grace] = [
      await createVisitorHeaders(site, "learner"),
      await createVisitorHeaders(site, "assistant"),
    ];
    const owner = await ownerOnPage(site, ada);

    const refused = await site.post("/api/submissions", submission(grace, owner));
    assert.equal(refused.status, 409);
    assert.equal(refused.headers.get(OWNER_HEADER), await ownerOnPage(site, grace));
    const { error } = await refused.json();
    assert.equal(error.code, "other-account");
    assert.match(error.message, /Sign in as before/);
    const saving = { ...submission(grace, owner), method: "PUT" };
    assert.equal((await site.get(DRAFT, saving)).status, 409);
    const reading = { headers: { ...grace, [OWNER_HEADER]: owner } };
    assert.equal((await site.get(DRAFT, reading)).status, 409);
    assert.equal(site.grading.all.length, 0);

    assert.equal((await site.post("/api/submissions", submission(ada, owner))).status, 201);
    assert.equal(site.grading.all[0].learnerId, "learner");
  }));

Deno.test("a page whose session has ended creates no new learner", () =>
  withFakeSite(async (site) => {
    const owner = await ownerOnPage(site, await createVisitorHeaders(site, "learner"));

    const refused = await site.post("/api/submissions", submission({}, owner));

    assert.equal(refused.status, 409);
    assert.equal((await refused.json()).error.code, "signed-out");
    assert.equal(refused.headers.get(OWNER_HEADER), NOBODY);
    assert.equal(refused.headers.get("set-cookie"), null);
    assert.equal(site.grading.all.length, 0);
  }));

Deno.test("clients that send no page owner continue as the learner they sign in as", () =>
  withFakeSite(async (site) => {
    const response = await site.post(
      "/api/submissions",
      submission(await createVisitorHeaders(site, "learner")),
    );

    assert.equal(response.status, 201);
    assert.equal(response.headers.get(OWNER_HEADER), null);
    assert.equal(site.grading.all[0].learnerId, "learner");
  }));

Deno.test("a page without a learner gets an owner with the first submission", () =>
  withFakeSite(async (site) => {
    const response = await site.post("/api/submissions", submission({}, NOBODY));

    assert.equal(response.status, 201);
    const [{ learnerId }] = site.grading.all;
    const learner = { id: learnerId, name: "", role: "learner", hasAccount: false } as const;
    assert.equal(response.headers.get(OWNER_HEADER), await createPageOwnerId(learner));
  }));

Deno.test("a form is rejected if its page belongs to another account, except for signing in and out", () =>
  withFakeSite(async (site) => {
    const [ada, grace] = [
      await createVisitorHeaders(site, "learner"),
      await createVisitorHeaders(site, "assistant"),
    ];
    const query = new URLSearchParams({ [OWNER_PARAMETER]: await ownerOnPage(site, ada) });
    const form = { headers: grace, body: new URLSearchParams({ name: "laptop" }) };

    const refused = await site.post(`/account/tokens?${query}`, form);
    assert.equal(refused.status, 409);
    assert.match(await refused.text(), /Sign in as before/);
    assert.deepEqual(await site.db.selectFrom("tokens").selectAll().execute(), []);

    const signedOut = await site.post(`/account/sign-out?${query}`, { headers: grace });
    assert.equal(signedOut.status, 303);
  }));
