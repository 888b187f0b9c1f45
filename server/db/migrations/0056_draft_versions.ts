import type { Kysely } from "kysely";
import { createDraft, createWriter, type Draft, NUMBERED_WRITER } from "@/lib/draft.ts";
import { parseDraftName } from "@/lib/draft_name.ts";
import { readTexts, removeTexts } from "@/lib/progress_texts.ts";
import type { Database } from "../schema.ts";

/** A draft that was set aside when two learners were merged. */
interface SetAsideRow {
  learner_id: string;
  slug: string;
  language: "typescript" | "python";
  source: string;
  updated_at: string;
}

/** Lets a draft have several versions, and moves all other texts of learners into drafts. */
export async function up(untyped: Kysely<never>): Promise<void> {
  const db = untyped as unknown as Database;
  await db.schema.alterTable("drafts").addColumn("versions", "text").execute();
  const setAside = await db.withTables<{ set_aside: SetAsideRow }>().selectFrom("set_aside")
    .orderBy("updated_at", "desc").selectAll().execute();
  for (const { source: text, ...row } of setAside) {
    const counter = Date.parse(row.updated_at) || 1;
    await addVersion(db, row, createDraft({ writer: createWriter(), counter, text }));
  }
  await db.schema.dropTable("set_aside").execute();
  for (const { learner_id } of await db.selectFrom("progress").select("learner_id").execute()) {
    await moveTexts(db, learner_id);
  }
}

async function moveTexts(db: Database, learnerId: string): Promise<void> {
  const { entries } = await db.selectFrom("progress").where("learner_id", "=", learnerId)
    .select("entries").executeTakeFirstOrThrow();
  const progress = JSON.parse(entries);
  for (const [name, draft] of readTexts(progress)) {
    const row = { learner_id: learnerId, updated_at: new Date().toISOString() };
    await addVersion(db, { ...row, ...parseDraftName(toStorable(name)) }, draft);
  }
  await db.updateTable("progress").set({ entries: JSON.stringify(removeTexts(progress)) })
    .where("learner_id", "=", learnerId).execute();
}

/** Adds the only version of `added` after those that a draft has. */
async function addVersion(
  db: Database,
  { learner_id, slug, language, updated_at }: Omit<SetAsideRow, "source">,
  added: Draft,
): Promise<void> {
  const key = { learner_id, slug, language };
  const row = await db.selectFrom("drafts").where((each) => each.and(key))
    .select(["version", "versions"]).executeTakeFirst();
  const [version] = added.versions;
  // The text of the first version is in `source`.
  if (row === undefined) {
    const versions = JSON.stringify(createDraft({ ...version, text: "" }));
    const columns = { source: toStorable(version.text), version: 1, versions, updated_at };
    await db.insertInto("drafts").values({ ...key, ...columns }).execute();
    return;
  }
  const { versions, seen }: Draft = row.versions === null
    ? createDraft({ writer: NUMBERED_WRITER, counter: row.version, text: "" })
    : JSON.parse(row.versions);
  const draft = { versions: [...versions, version], seen: { ...seen, ...added.seen } };
  await db.updateTable("drafts").set({ versions: JSON.stringify(draft) })
    .where((each) => each.and(key)).execute();
}

/** JSON can hold characters that a column cannot. */
function toStorable(text: string): string {
  return text.replaceAll("\0", "\uFFFD").toWellFormed();
}
