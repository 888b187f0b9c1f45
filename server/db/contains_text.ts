import { type RawBuilder, sql, type SqlBool } from "kysely";

/** Letters that count as equal to others in a search. */
const EQUAL_SPELLINGS = [["ß", "ss"], ["’", "'"]] as const;

/**
 * Returns SQL that checks whether a column contains a text, ignoring case in all languages. "Weiss"
 * also finds "Weiß", and a straight apostrophe a curly one. Percent signs and underscores in the
 * text act as wildcards, which is harmless in a search.
 */
export function containsText(column: string, text: string): RawBuilder<SqlBool> {
  let [value, part] = [sql`fold_case(${sql.ref(column)})`, text.toLowerCase()];
  for (const [letter, equal] of EQUAL_SPELLINGS) {
    value = sql`replace(${value}, ${letter}, ${equal})`;
    part = part.replaceAll(letter, equal);
  }
  return sql<SqlBool>`${value} like ${`%${part}%`}`;
}
