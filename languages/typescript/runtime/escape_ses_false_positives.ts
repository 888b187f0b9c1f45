import type { Comment, Token } from "acorn";
import type { Edits } from "./edits.ts";

/**
 * Changes a program so that SES, the library that isolates it, does not reject harmless text. SES
 * rejects `import(`, `import.`, `eval(` and HTML comments anywhere, even in strings and comments.
 * Real uses were rejected earlier with the syntax tree, so the others are escaped or removed.
 */
export function escapeSesFalsePositives(
  code: string,
  tokens: readonly Token[],
  comments: readonly Comment[],
  edits: Edits,
): void {
  for (const comment of comments) edits.replace(comment.start, comment.end, " ");
  for (const token of tokens) {
    if (looksLikeHtmlComment(code, token)) edits.wrap(token.end, token.end, " ", "");
    if (!TEXT_TOKEN_LABELS.has(token.type.label)) continue;
    const text = code.slice(token.start, token.end);
    const escaped = escapeText(text);
    if (escaped !== text) edits.rewrite(token.start, token.end, escaped);
  }
}

/**
 * Returns whether operators without spaces between them look like the start or end of an HTML
 * comment: `a<!--b` or `a-->b`.
 */
function looksLikeHtmlComment(code: string, token: Token): boolean {
  const { label } = token.type;
  return (label === "</>/<=/>=" && code.startsWith("<!--", token.start)) ||
    (label === "++/--" && code.startsWith("-->", token.start));
}

/** Acorn's names for tokens that contain text. */
const TEXT_TOKEN_LABELS = new Set(["string", "template", "regexp"]);

/**
 * Escapes text that SES would reject, without changing the value of strings, templates and regular
 * expressions. A program can notice the change only in `String.raw` and `RegExp.source`.
 */
function escapeText(text: string): string {
  return text
    .replaceAll("<!--", "<!-\\x2d")
    .replaceAll("-->", "--\\x3e")
    .replace(/\bimport(?=\s*[(./])/g, "impor\\x74")
    .replace(/\beval(?=\s*\()/g, "eva\\x6c");
}
