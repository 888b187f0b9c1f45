import assert from "node:assert/strict";
import { createDraft, editDraft } from "@/lib/draft.ts";
import { PROGRESS_BYTES_MAX } from "@/lib/synced_progress.ts";
import { writeLearnerExport } from "@/server/accounts/learner_export.ts";
import { deleteLearner } from "@/server/accounts/learner_record.ts";
import { dissolveLearner } from "@/server/accounts/merge_learners.ts";
import { listDrafts, readDraft } from "@/server/submissions/drafts.ts";
import { withFakeSite } from "../server/with_fake_site.ts";

const READ = { "reading|read|flp": [0, 1, "true"] };

/** Creates an account, and returns its id and a function that sends its progress. */
async function signUp(site, name) {
  const body = new URLSearchParams({ name, email: `${name}@example.org`, password: "a few words" });
  const cookies = (await site.post("/account/sign-up", { body })).headers.getSetCookie();
  const cookie = cookies.map((each) => each.split(";")[0]).join("; ");
  const { id } = await site.db.selectFrom("learners").where("name", "=", name).select("id")
    .executeTakeFirstOrThrow();
  return { id, cookie, send: (entries) => send(site, entries, cookie) };
}

function send(site, entries, cookie = "") {
  const headers = { cookie, "content-type": "application/json" };
  return site.post("/api/progress", { headers, body: JSON.stringify(entries) });
}

const listTexts = async (site, id) =>
  (await listDrafts(site.db, id)).map(({ draft }) => draft.versions.map(({ text }) => text));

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
    assert.deepEqual(await site.services.progress.read(grace.id), READ);
    assert.match(await readExport(grace.id, "learner"), /attempt.*right|right.*attempt/s);
    assert.doesNotMatch(await readExport(grace.id, "staff"), /warm-up|right/);
    await deleteLearner(site.db, grace.id);
    assert.equal(await countRows(site.db, "progress"), 0);
  }));

Deno.test("texts that a program sends come back as entries, but are stored as drafts", () =>
  withFakeSite(async (site) => {
    const ada = await signUp(site, "ada");
    const entries = (text: string, at: number) => ({
      "reading|answers|a/b": [0, at, JSON.stringify({ given: [], isRight: true, text, at })],
      "warm-ups|merge.py": [at, text.length, JSON.stringify(text)],
    });

    for (const [text, at] of [["first", 1], ["second", 2]]) {
      assert.deepEqual(await (await ada.send(entries(text, at))).json(), entries(text, at));
    }
    assert.deepEqual(await (await ada.send(entries("first", 1))).json(), entries("second", 2));

    assert.deepEqual(await listTexts(site, ada.id), [["second"], ["second"]]);
    assert.doesNotMatch(
      JSON.stringify(await site.db.selectFrom("progress").selectAll().execute()),
      /second/,
    );
  }));

Deno.test("a program's entry replaces a page's text only if it follows that text's epoch", () =>
  withFakeSite(async (site) => {
    const ada = await signUp(site, "ada");
    const key = { learnerId: ada.id, slug: "warm-up/merge" };
    const type = async (text: string) => {
      const { draft, summary } = await readDraft(site.db, key);
      const edit = { writer: "page", text, replaced: [summary.source] };
      await site.grading.mergeDraft(key, editDraft(draft, edit));
    };
    const send = async (entry?) =>
      (await (await ada.send(entry ? { "warm-ups|merge": entry } : {})).json())["warm-ups|merge"];
    await type("old");
    const old = await send();
    await type("new");

    const [epoch, , json] = await send(old);
    assert.deepEqual([json, await listTexts(site, ada.id)], ['"new"', [["new"]]]);

    assert.deepEqual(await send([epoch + 1, 4, '"next"']), [epoch + 1, 4, '"next"']);
    assert.deepEqual(await listTexts(site, ada.id), [["next"]]);

    assert.deepEqual(await send([epoch + 2, -1, ""]), [epoch + 2, -1, ""]);
    assert.deepEqual(await listTexts(site, ada.id), [[""]]);

    await type("unseen");
    assert.equal((await send())[2], '"unseen"');
    assert.deepEqual(await send([1_000_000, 6, '"solved"']), [1_000_000, 6, '"solved"']);
    assert.deepEqual(await listTexts(site, ada.id), [["solved", "unseen"]]);
  }));

Deno.test("a page that deletes the mark of an answer leaves its text in the API", () =>
  withFakeSite(async (site) => {
    const ada = await signUp(site, "ada");
    const key = "reading|answers|a/b";
    await ada.send({ [key]: [0, 1, '{"given":[],"isRight":true,"text":"mine"}'] });

    const headers = { cookie: ada.cookie, "content-type": "application/json" };
    await site.post("/api/progress?marks", {
      headers,
      body: JSON.stringify({ [key]: [1, -1, ""] }),
    });

    assert.match((await (await ada.send({})).json())[key][2], /"text":"mine"/);
  }));

Deno.test("the account page lists a draft's other versions, and deletes only its own learner's", () =>
  withFakeSite(async (site) => {
    const [ada, grace] = [await signUp(site, "ada"), await signUp(site, "grace")];
    for (const writer of ["first", "second"]) {
      const draft = createDraft({ writer, counter: 1, text: `<b>${writer}` });
      await site.grading.mergeDraft({ learnerId: ada.id, slug: "answer/a/b" }, draft);
    }
    const html = await (await site.get("/account", { headers: { cookie: ada.cookie } })).text();
    assert.match(html, /Other drafts.*&lt;b>second/s);
    const body = new URLSearchParams({ discard: html.match(/name="discard" value="([^"]+)"/)[1] });

    await site.post("/account", { body, headers: { cookie: grace.cookie } });
    assert.deepEqual(await listTexts(site, ada.id), [["<b>first", "<b>second"]]);
    await site.post("/account", { body, headers: { cookie: ada.cookie } });
    assert.deepEqual(await listTexts(site, ada.id), [["<b>first"]]);
  }));
