import { stringify } from "csv-stringify/sync";
import type { StoredAuditEntry } from "./audit.ts";
import { escapeAllButIds } from "@/server/http/escape_formulas.ts";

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

/** Writes audit entries as CSV. Escapes formulas, so that spreadsheets do not run them. */
export async function* writeAuditCsv(
  pages: AsyncIterable<readonly StoredAuditEntry[]>,
): AsyncGenerator<string> {
  yield `\ufeff${COLUMN_TITLES.join(",")}\r\n`;
  for await (const entries of pages) {
    yield stringify(entries.map(toCells), {
      cast: { string: escapeAllButIds(ID_COLUMNS) },
      escape_formulas: true,
      record_delimiter: "\r\n",
    });
  }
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
