import assert from "node:assert/strict";
import { createDraft } from "@/lib/draft.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { readDraft } from "./drafts.ts";
import { mergeIntoDraft, replaceDraft } from "./save_draft.ts";

const KEY = { learnerId: "ada", slug: "x" };
const fromPage = (writer: string, text: string) => createDraft({ writer, counter: 1, text });

async function read(db, key = {}) {
  const { draft, summary } = await readDraft(db, { ...KEY, ...key });
  return [summary.version, ...draft.versions.map(({ text }) => text)];
}

Deno.test("a learner has one draft for each exercise and language, which counts its changes", () =>
  withDatabase(async (db) => {
    await replaceDraft(db, KEY, { source: "a", base: 0 });
    await replaceDraft(db, KEY, { source: "b", base: 1 });
    await replaceDraft(db, { ...KEY, slug: "y" }, { source: "c" });
    await replaceDraft(db, { ...KEY, language: "python" }, { source: "d", base: 0 });

    assert.deepEqual(await read(db), [2, "b"]);
    assert.deepEqual(await read(db, { slug: "y" }), [1, "c"]);
    assert.deepEqual(await read(db, { language: "python" }), [1, "d"]);
    assert.deepEqual(await read(db, { learnerId: "bob" }), [0]);
  }));

Deno.test("replaceDraft() refuses a client that has not seen the latest change", () =>
  withDatabase(async (db) => {
    await replaceDraft(db, KEY, { source: "a", base: 0 });
    await replaceDraft(db, KEY, { source: "b", base: 1 });

    const stored = await replaceDraft(db, KEY, { source: "stale", base: 1 });

    assert.deepEqual([stored.source, stored.version], ["b", 2]);
    assert.deepEqual(await read(db), [2, "b"]);
  }));

Deno.test("a page's version waits beside the one that an API client replaces", () =>
  withDatabase(async (db) => {
    await replaceDraft(db, KEY, { source: "a" });
    await mergeIntoDraft(db, KEY, fromPage("p", "from a page"));
    await mergeIntoDraft(db, KEY, fromPage("p", "from a page"));
    await replaceDraft(db, KEY, { source: "b" });

    assert.deepEqual(await read(db), [3, "b", "from a page"]);
  }));

Deno.test("mergeIntoDraft() refuses what is past a limit, and stores nothing of it", () =>
  withDatabase(async (db) => {
    const refuse = (key, draft, code) => assert.rejects(mergeIntoDraft(db, key, draft), { code });
    await refuse(KEY, fromPage("p", "\0"), "not-utf-8");
    await refuse(KEY, fromPage("p", "é".repeat(32 * 1024 + 1)), "too-large");
    await refuse({ ...KEY, slug: "answer/a b" }, fromPage("p", ""), "bad-request");
    assert.deepEqual(await read(db), [0]);

    for (let count = 0; count < 8; count++) {
      await mergeIntoDraft(db, KEY, fromPage(`p${count}`, `${count}`));
    }
    await refuse(KEY, fromPage("p", "ninth"), "too-many-versions");
    for (let count = 0; count < 50; count++) {
      await mergeIntoDraft(db, { ...KEY, slug: `answer/${count}` }, fromPage("p", ""));
    }
    await refuse({ ...KEY, slug: "answer/50" }, fromPage("p", ""), "too-many-drafts");
    await mergeIntoDraft(db, { ...KEY, slug: "answer/0" }, fromPage("q", "edited"));
  }));
