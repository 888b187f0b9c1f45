/**
 * Escapes a text for a CSV cell that a spreadsheet may split again. In much of Europe, spreadsheets
 * split lines at semicolons and ignore quotation marks inside a field, so any part after a
 * semicolon could become a formula. The option `escape_formulas` already covers the beginning of
 * the cell (https://owasp.org/www-community/attacks/CSV_Injection).
 */
export function escapeFormulas(text: string): string {
  return text.replace(/([;\t\r\n]\s*)(?=[=+\-@])/g, "$1'");
}

/** Form of the ids that the site gives learners. Older ones may start with "-". */
const LEARNER_ID = /^[\w-]{20}$/;

/**
 * Returns a `cast.string` for csv-stringify that escapes formulas, but leaves learners' ids as they
 * are, so that they match the same ids elsewhere. An id is harmless: users cannot choose it, and it
 * has none of the characters that call a function or another program.
 *
 * @param idColumns indexes of the columns with ids.
 */
export function escapeAllButIds(
  idColumns: readonly number[],
): (text: string, cell: { readonly index: number }) => { value: string; escape_formulas: boolean } {
  return (text, { index }) => ({
    value: escapeFormulas(text),
    escape_formulas: !(idColumns.includes(index) && LEARNER_ID.test(text)),
  });
}
