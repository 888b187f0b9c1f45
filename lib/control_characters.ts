/**
 * Escapes control characters in a text from a program or a site, so that it cannot move the cursor.
 */
export function escapeControlCharacters(text: string): string {
  // deno-lint-ignore no-control-regex -- the pattern must match control characters
  return text.replace(/[\x00-\x09\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]/g, "�");
}
