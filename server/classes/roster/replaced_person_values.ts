/** The values that the forms about a person on the roster would replace: see `saveForm`. */
import { type AuditSearch, findNewestAudit } from "@/server/audit/audit.ts";
import type { Database } from "@/server/db/schema.ts";
import { type FieldReader, type FormValues, readSeenValues } from "@/server/forms/posted_form.ts";
import type { ReplacedValue } from "@/server/forms/save_form.ts";
import type { Person } from "./list_people.ts";
import type { PlannedRosterEntry } from "./roster.ts";

const ENTRY_LABELS = {
  name: "Name",
  email: "E-mail",
  studentNumber: "Student number",
  section: "Section",
} as const;

/** Returns what a person's page shows, and when it was loaded. */
export function toSeenPerson({ name, email, studentNumber, section, member }: Person): FormValues {
  const account = member?.id ?? "";
  const loadedAt = new Date().toISOString();
  return {
    name,
    email: email ?? "",
    studentNumber: studentNumber ?? "",
    section: section ?? "",
    account,
    loadedAt,
  };
}

/** Lists the values that the form's action would replace. */
export async function listReplacedPersonValues(
  db: Database,
  cohortId: string,
  { readField, person, other }: {
    readonly readField: FieldReader;
    readonly person: Person;
    /** The row to merge with. */
    readonly other: Person | undefined;
  },
): Promise<ReplacedValue[]> {
  const action = readField("action");
  const stored = toSeenPerson(person);
  const log = searchChanges(cohortId, person);
  const moves: AuditSearch = {
    actions: ["member.section"],
    subject: person.member?.id ?? person.entryId!,
    matches: ({ cohort, section }) =>
      cohort === cohortId && String(section).endsWith(`→ ${person.section ?? "none"}`),
  };
  const fields = Object.entries(ENTRY_LABELS)
    .map(([name, label]) => ({
      name,
      label,
      stored: stored[name],
      log: name === "section" ? moves : log,
    }));
  if (action === "change") {
    return fields.map((field) => ({ ...field, typed: readField(field.name) }));
  }
  const account: ReplacedValue = {
    name: "account",
    label: `Account of ${person.name}`,
    stored: stored.account,
    typed: { separate: "", merge: "Merged with the other row" }[action] ?? "Removed",
    describe: (value) =>
      value === person.member?.id ? `Joined as ${person.member.name}` : value || "No account",
  };
  if (action === "remove") {
    return [...fields.map((field) => ({ ...field, typed: "Removed" })), account];
  }
  if (action === "separate") return [account];
  if (other === undefined) return [];
  return [
    account,
    ...await listEditedRow(db, cohortId, other, readSeenValues(readField).loadedAt ?? ""),
  ];
}

/** Lists the row that a merge would dissolve, if it was edited after the page was loaded. */
async function listEditedRow(
  db: Database,
  cohortId: string,
  row: Person,
  loadedAt: string,
): Promise<ReplacedValue[]> {
  const log = searchChanges(cohortId, row);
  const lastChange = await findNewestAudit(db, log);
  if ((lastChange?.createdAt ?? "") <= loadedAt) return [];
  const stored = [row.name, row.email, row.studentNumber].filter(Boolean).join(", ");
  return [{ name: "other", label: "The other row", stored, typed: "Merged into this row", log }];
}

function searchChanges(cohortId: string, { entryId }: Person): AuditSearch {
  const actions = ["roster.change", "roster.merge"] as const;
  return { actions, subject: cohortId, matches: ({ entry }) => entry === entryId };
}

/** The audit log's actions for each action of the form after which a row is gone. */
const ROW_ENDING_ACTIONS = new Map<string, AuditSearch["actions"]>([
  ["merge", ["roster.merge"]],
  ["remove", ["roster.remove", "member.remove"]],
]);

/**
 * Returns whether the sender has merged or removed a row since their page was loaded, as the first
 * request of a double click does.
 */
export async function hasJustEndedRow(
  db: Database,
  readField: FieldReader,
  { key, actorId }: { readonly key: string; readonly actorId: string },
): Promise<boolean> {
  const { loadedAt = "" } = readSeenValues(readField);
  const actions = ROW_ENDING_ACTIONS.get(readField("action"));
  if (actions === undefined) return false;
  const entries = await db.selectFrom("audit")
    .where("actor_id", "=", actorId)
    .where("action", "in", actions)
    .where("created_at", ">=", loadedAt)
    .select(["subject", "detail"])
    .execute();
  const keys = [key, readField("other")];
  return entries.some(({ subject, detail }) =>
    [subject, ...Object.values<string>(JSON.parse(detail))].some((id) => keys.includes(id))
  );
}

/** Lists the addresses and sections that an import would replace. */
export function listImportedValues(planned: readonly PlannedRosterEntry[]): ReplacedValue[] {
  return planned.flatMap(({ entry, knownName = entry.name, oldEmail, oldSection }, index) => {
    const email = { name: entry.email!, label: `E-mail of ${knownName}`, typed: entry.email! };
    const section = { name: `section-${index}`, label: `Section of ${knownName}` };
    return [
      ...oldEmail ? [{ ...email, stored: oldEmail }] : [],
      ...oldSection ? [{ ...section, stored: oldSection, typed: entry.section! }] : [],
    ];
  });
}
