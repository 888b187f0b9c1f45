/** Quotes an argument of a suggested command, if a shell would split or expand it. */
export function quoteArgument(text: string): string {
  if (/^[\p{L}\p{N}_./:-]+$/u.test(text)) return text;
  // Prefer double quotes, the only ones that cmd.exe knows.
  return /["$`!]|\\$/.test(text) ? `'${text.replaceAll("'", `'\\''`)}'` : `"${text}"`;
}
