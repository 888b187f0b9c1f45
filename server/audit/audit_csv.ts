import type { StoredAuditEntry } from "./audit.ts";
import { writeCsv, writeCsvRows } from "@/server/http/csv.ts";

const COLUMN_TITLES = [
  "time",
  "actor",
  "actor name",
  "action",
  "subject",
  "subject name",
  "before",
  "after",
  "reason",
  "more",
];

const ID_COLUMNS = ["actor", "subject"].map((title) => COLUMN_TITLES.indexOf(title));

export async function* writeAuditCsv(
  pages: AsyncIterable<readonly StoredAuditEntry[]>,
): AsyncGenerator<string> {
  yield writeCsv(COLUMN_TITLES);
  for await (const entries of pages) yield writeCsvRows(entries.map(toCells), ID_COLUMNS);
}

function toCells(entry: StoredAuditEntry) {
  const { from, to, reason, ...more } = entry.detail;
  return [
    entry.createdAt,
    entry.actorId,
    entry.actorName,
    entry.action,
    entry.subject,
    entry.subjectName,
    from,
    to,
    reason,
    Object.keys(more).length === 0 ? "" : JSON.stringify(more),
  ];
}
