import assert from "node:assert/strict";
import { type Kysely, sql } from "kysely";
import { listDrafts } from "@/server/submissions/drafts.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { up } from "./0056_draft_versions.ts";

const RELEASED_STATE = [
  "alter table drafts drop column versions",
  "create table set_aside (learner_id text, slug text, language text, source text, updated_at text)",
  "insert into learners (id, name, created_at) values ('ada', '', '')",
  "insert into drafts values ('ada', 'x', 'python', 'open', 7, '2026-03-01', null)",
  "insert into set_aside values ('ada', 'x', 'python', 'older', '2026-01-01')",
  "insert into set_aside values ('ada', 'x', 'python', 'newer', '2026-02-01')",
];
const ENTRIES = {
  "reading|answers|a/open": [0, 5, '{"given":[],"isRight":true,"text":"An answer\\u0000","at":5}'],
  "reading|answers|a/choice": [0, 6, '{"given":[1],"isRight":false,"at":6}'],
  "reading|answers|a/deleted": [1, -1, ""],
  "warm-ups|merge.py": [1_000_000, 4, '"pass"'],
};

Deno.test("the migration turns every stored text into a version, and leaves marks in the progress", () =>
  withDatabase(async (db) => {
    for (const statement of RELEASED_STATE) await sql.raw(statement).execute(db);
    await db.insertInto("progress").values({ learner_id: "ada", entries: JSON.stringify(ENTRIES) })
      .execute();

    await up(db as unknown as Kysely<never>);

    const drafts = (await listDrafts(db, "ada"))
      .map((
        { slug, language, draft },
      ) => [slug, language, ...draft.versions.map(({ text }) => text)]);
    assert.deepEqual(drafts.sort(), [
      ["answer/a/open", "typescript", "An answer\uFFFD"],
      ["warm-up/merge", "python", "pass"],
      ["x", "python", "open", "newer", "older"],
    ]);
    const { entries } = await db.selectFrom("progress").select("entries").executeTakeFirstOrThrow();
    assert.deepEqual(JSON.parse(entries), {
      ...ENTRIES,
      "reading|answers|a/open": [0, 5, '{"given":[],"isRight":true,"at":5}'],
      "warm-ups|merge.py": [1_000_000, 4, "true"],
    });
  }));
