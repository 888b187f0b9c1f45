/** Erases what staff have written about people who deleted their data. Migration 0063 uses it too. */
import { isAmong } from "./is_among.ts";
import type { Database } from "./schema.ts";

type Detail = Record<string, string | null | undefined>;

/** The details of the audit log that hold free text about an entry's subject, by action. */
const TEXT_DETAILS: Readonly<Record<string, readonly string[]>> = {
  "account.merge": ["merged"],
  "excuse.give": ["reason"],
  "extension.give": ["reason"],
  "grade.override": ["reason"],
  "share.revoke": ["reason"],
  "token.make": ["name"],
  "token.revoke": ["name", "reason"],
  "verdict.change": ["reason"],
};

/**
 * Erases reasons, notes and personal messages, after the people's own rows are gone. Scores, times
 * and the entries of the audit log stay. The others in a group keep their copy of its text.
 *
 * @param deletedIds the ids of the people's accounts, roster entries, submissions and announcements.
 * @param accountNames the names and addresses that their accounts had.
 */
export async function eraseTexts(
  db: Database,
  deletedIds: readonly string[],
  accountNames: readonly string[] = [],
): Promise<void> {
  const ids = await addEarlierIds(db, deletedIds);
  const isOfEntry = isAmong(db, "entry_id", ids);
  await db.updateTable("extensions").set({ reason: "" }).where(isOfEntry).execute();
  await db.updateTable("overrides").set({ reason: "" }).where(isOfEntry).execute();
  await db.updateTable("checkoffs").set({ note: "" }).where(isOfEntry).execute();
  await db.deleteFrom("announcements").where("audience", "=", "chosen").where("section", "is", null)
    .where(isAmong(db, "id", ids))
    .where(({ not, exists, selectFrom }) =>
      not(exists(
        selectFrom("notifications").whereRef("announcement_id", "=", "announcements.id")
          .select("notifications.id"),
      ))
    ).execute();
  const entries = await selectEntries(db, Object.keys(TEXT_DETAILS))
    .where(isAmong(db, "subject", ids)).execute();
  for (const entry of entries) await eraseDetails(db, entry, TEXT_DETAILS[entry.action]);
  const listed = await db.selectFrom("roster").where(isAmong(db, "id", ids))
    .select(["name", "email"]).execute();
  await eraseOldNames(db, [
    ...accountNames,
    ...listed.flatMap(({ name, email }) => [name, email ?? name]),
    ...entries.flatMap(({ detail }) => JSON.parse(detail).merged ?? []),
  ]);
}

/** Adds the accounts and roster entries that were merged into these, or removed from them. */
async function addEarlierIds(db: Database, laterIds: readonly string[]): Promise<string[]> {
  const actions = ["account.connect", "account.merge", "roster.merge", "roster.remove"];
  const ids = new Set(laterIds);
  for (const row of await selectEntries(db, actions).orderBy("id", "desc").execute()) {
    const { account, entry, merged }: Detail = JSON.parse(row.detail);
    const links: Record<string, Detail[string][]> = {
      "roster.merge": [entry, merged],
      "roster.remove": [account, entry],
    };
    const [later, earlier] = links[row.action] ?? [row.subject, account];
    if (later && earlier && ids.has(later)) ids.add(earlier);
  }
  return [...ids];
}

/** Erases names and addresses that releases up to 1.2 logged without an id, unless they are in use. */
async function eraseOldNames(db: Database, names: readonly string[]): Promise<void> {
  const deletedNames = new Set(names.map((name) => name.toLowerCase()));
  const actions = ["roster.change", "roster.merge", "roster.remove", "audit.export", "reset.use"];
  for (const entry of await selectEntries(db, actions).execute()) {
    const { name, email, person, "made by": author }: Detail = JSON.parse(entry.detail);
    const texts = [email, name, person, author].flatMap((text) => text || []);
    const isNamed = texts.some((text) => deletedNames.has(text.toLowerCase()));
    if (!isNamed || await isInUse(db, texts[0])) continue;
    await eraseDetails(db, entry, [
      "name",
      "email",
      "studentNumber",
      "merged",
      "person",
      "made by",
    ]);
  }
}

async function isInUse(db: Database, text: string): Promise<boolean> {
  const entries = db.selectFrom("roster").where("account_deleted_at", "is", null)
    .where((each) => each("name", "=", text).or("email", "=", text)).select("id");
  const learners = db.selectFrom("learners").where("name", "=", text).select("id");
  return await learners.unionAll(entries).executeTakeFirst() !== undefined;
}

function selectEntries(db: Database, actions: readonly string[]) {
  return db.selectFrom("audit").where("action", "in", actions)
    .select(["id", "action", "subject", "detail"]);
}

async function eraseDetails(
  db: Database,
  entry: { readonly id: string; readonly detail: string },
  keys: readonly string[],
): Promise<void> {
  const kept = Object.entries(JSON.parse(entry.detail)).filter(([key]) => !keys.includes(key));
  const detail = JSON.stringify(Object.fromEntries(kept));
  await db.updateTable("audit").set({ detail }).where("id", "=", entry.id).execute();
}
