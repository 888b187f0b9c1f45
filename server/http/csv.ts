/**
 * Writes all CSV files of the site. Formulas are escaped, since learners choose their own names
 * (https://owasp.org/www-community/attacks/CSV_Injection).
 */
import { stringify } from "csv-stringify/sync";
import { cleanText } from "@/lib/control_characters.ts";

export type CsvRow = readonly (string | number | boolean | null | undefined)[];

/** Form of the ids that the site gives learners. Older ones may start with "-". */
const LEARNER_ID = /^[\w-]{20}$/;
const LINE_BREAK = /[\n\r\u2028\u2029]/;

/** Writes a file, or its beginning. The byte order mark tells spreadsheets that it is UTF-8. */
export function writeCsv(titles: CsvRow, rows: readonly CsvRow[] = []): string {
  return `\ufeff${writeCsvRows([titles, ...rows])}`;
}

/**
 * Writes more rows of a file. A lone "-" is no formula, and Moodle needs it as it is.
 *
 * @param idColumns indexes of the columns whose learner ids are not escaped, so that they match the
 * same ids elsewhere. Users cannot choose an id, and it has no character that calls a function.
 */
export function writeCsvRows(rows: readonly CsvRow[], idColumns: readonly number[] = []): string {
  return stringify([...rows], {
    cast: {
      boolean: (value) => value ? "yes" : "no",
      string(text, { index }) {
        const isSafe = text === "-" || (idColumns.includes(index) && LEARNER_ID.test(text));
        // Options for a single cell are slow, so only a cell that needs them gets them.
        const needsOptions = isSafe && text.startsWith("-");
        if (needsOptions) return { value: text, escape_formulas: false };
        return escapeInnerFormulas(cleanText(text));
      },
    },
    escape_formulas: true,
    quoted_match: LINE_BREAK,
    record_delimiter: "\r\n",
  });
}

/**
 * In much of Europe, spreadsheets split lines at semicolons and ignore quotation marks inside a
 * field, so any part after a separator could become a formula.
 */
function escapeInnerFormulas(text: string): string {
  return text.replace(/([;\t\r\n]\s*)(?=[=+\-@])/g, "$1'");
}
