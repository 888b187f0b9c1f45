import { tokenizer, tokTypes } from "acorn";
import { stripTypes } from "@/languages/typescript/runtime/strip_types.ts";
import type { SourceToken } from "./source_token.ts";

/**
 * Tokenizes a program without types, comments and layout; all identifiers and all literals become
 * equal, so renaming does not hide a copy. @throws Error for invalid TypeScript.
 */
export function tokenizeTypeScript(source: string): SourceToken[] {
  const tokens: SourceToken[] = [];
  const options = { ecmaVersion: "latest", sourceType: "module", locations: true } as const;
  for (const { type, loc } of tokenizer(stripTypes(source).code, options)) {
    // Formatters add and remove semicolons at line ends and trailing commas, so ignore them.
    if (type === tokTypes.semi || type === tokTypes.comma) continue;
    tokens.push({ kind: type.keyword ?? type.label, line: loc!.start.line });
  }
  return tokens;
}
