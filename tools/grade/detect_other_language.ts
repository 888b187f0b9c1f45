import type { Language } from "@/languages/language.ts";
import { type LanguageName, LANGUAGES } from "@/languages/languages.ts";

interface Signs {
  /** A line that every other language allows only inside a string or a comment. */
  readonly line: RegExp;
  /** The start or the end of a string or a comment with several lines. */
  readonly delimiter: RegExp;
}

const SIGNS: Readonly<Record<LanguageName, Signs>> = {
  typescript: {
    line: anyOf(
      /^export (?:\{|(?:abstract|class|const|default|enum|function|interface|let|type|var)\b)/,
      /^import [\w\s{},*]+ from ["']|^import (?:type )?\{/,
      /^(?:class|interface) [A-Z]\w*(?: (?:extends|implements) \w+)? ?\{/,
      /^\s*(?:function \w+\(|const [A-Za-z_]\w* = )/,
    ),
    delimiter: /`|\/\*|\*\//,
  },
  python: {
    line: anyOf(
      /^\s*def \w+\(|^class \w+(?:\([\w\s.,]*\))?:/,
      /^from [\w.]+ import /,
      /^\s*(?:# |""")/,
    ),
    delimiter: /"""|'''/,
  },
};

/**
 * Returns the language that a program is written in, if it cannot be the chosen one. That takes a
 * line that is a syntax error in the chosen language, so a valid program is never reported. A stray
 * line among the chosen language's own is left to the compiler, which says where it is.
 */
export function detectOtherLanguage(source: string, chosen: LanguageName): Language | undefined {
  const lines = source.split(/\r\n?|\n/);
  const count = (name: LanguageName, within: readonly string[]) =>
    within.filter((line) => SIGNS[name].line.test(line)).length;
  const codeLines = listLinesThatStartInCode(lines, SIGNS[chosen].delimiter);
  return LANGUAGES.find(({ name }) =>
    count(name, codeLines) > 0 && count(name, lines) > count(chosen, lines)
  );
}

/** Leaves out all lines that might start inside a string or a comment. */
function listLinesThatStartInCode(lines: readonly string[], delimiter: RegExp): string[] {
  const first = lines.findIndex((line) => delimiter.test(line));
  const last = lines.findLastIndex((line) => delimiter.test(line));
  return lines.filter((_, index) =>
    (index <= first || index > last) && !lines[index - 1]?.endsWith("\\")
  );
}

function anyOf(...patterns: readonly RegExp[]): RegExp {
  return new RegExp(patterns.map(({ source }) => source).join("|"));
}
