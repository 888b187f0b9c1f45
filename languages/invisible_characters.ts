/** Finds the invisible characters that come along with pasted code, and that no parser explains. */
import { createSyntaxError, LoadError } from "./load_error.ts";

/** How a language treats invisible characters. */
export interface InvisibleSyntax {
  /** Matches comments and literals, which may contain any character. */
  readonly text: RegExp;
  /** Matches the invisible characters that count as white space. */
  readonly space: RegExp;
}

const QUOTED_STRING = /"(?:\\[^]|[^"\\\n])*"?|'(?:\\[^]|[^'\\\n])*'?/;
const TEMPLATE = /`(?:\\[^]|\$\{(?:[^{}`]|`[^`]*`)*\}|[^`\\])*`?/;
const REGULAR_EXPRESSION = /(?<=(?:[(,=:[!&|?>]|return)\s?)\/(?:\\.|[^/\\\n])*\/?/;
const LONG_STRING = /("""|''')(?:\\[^]|(?!\1)[^\\])*\1?/;

export const TYPESCRIPT_INVISIBLES: InvisibleSyntax = {
  text: matchAny(/\/\/.*/, /\/\*[^]*?(?:\*\/|$)/, QUOTED_STRING, TEMPLATE, REGULAR_EXPRESSION),
  space: /\s/,
};

export const PYTHON_INVISIBLES: InvisibleSyntax = {
  text: matchAny(/^\ufeff/, /#[^\r\n]*/, LONG_STRING, QUOTED_STRING),
  space: /\f/,
};

export interface InvisibleCharacter {
  /** Range in the source, in UTF-16 code units. */
  readonly from: number;
  readonly to: number;
  readonly message: string;
}

const INVISIBLE = /(?![ \t\r\n])[\p{Cc}\p{Cf}\p{Z}\p{Default_Ignorable_Code_Point}\u2800]/gu;
/** Both languages allow joiners and the like in a name, so two different names can look the same. */
const NAME_PART = /[\p{ID_Continue}\u200c\u200d]/u;
/** After a Persian letter or an emoji, for example, they are part of the spelling. */
const NON_ASCII = /\P{ASCII}/u;
/** Ends an emoji that starts with an ASCII character and a variation selector. */
const KEYCAP = "\u20e3";

const NAMES: Readonly<Record<string, string>> = {
  "00A0": "no-break space",
  "00AD": "soft hyphen",
  "200B": "zero-width space",
  "200C": "zero-width non-joiner",
  "200D": "zero-width joiner",
  "200E": "left-to-right mark",
  "200F": "right-to-left mark",
  "2028": "line separator",
  "2029": "paragraph separator",
  "202D": "left-to-right override",
  "202E": "right-to-left override",
  "2060": "word joiner",
  "3164": "Hangul filler",
  "FEFF": "byte order mark",
};
const KINDS: readonly (readonly [RegExp, string])[] = [
  [/\p{Bidi_Control}/u, "direction control"],
  [/\p{Variation_Selector}/u, "variation selector"],
  [/\p{Cc}/u, "control character"],
  [/[\p{Z}\u2800]/u, "special space"],
];

/** Lists the invisible characters outside comments and literals, which are all mistakes. */
export function listInvisibleCharacters(
  source: string,
  { text, space }: InvisibleSyntax,
): InvisibleCharacter[] {
  if (source.search(INVISIBLE) === -1) return [];
  const code = source.replace(text, (match) => " ".repeat(match.length));
  return [...code.matchAll(INVISIBLE)]
    .filter(({ 0: character, index }) => !space.test(character) && code[index + 1] !== KEYCAP)
    .filter(({ 0: character, index }) =>
      !NAME_PART.test(character) || !NON_ASCII.test(code.charAt(index - 1))
    )
    .map(({ 0: character, index }) => describeCharacter(character, index));
}

/**
 * Runs a parser, and names the invisible character behind its syntax error. The parser alone decides
 * what is legal, except for characters that hide in a name.
 *
 * @throws LoadError
 */
export function nameInvisibleCharacters<Result>(
  source: string,
  syntax: InvisibleSyntax,
  parse: () => Result,
): Result {
  const found = listInvisibleCharacters(source, syntax);
  const inName = found.find(({ from, to }) => NAME_PART.test(source.slice(from, to)));
  if (inName !== undefined) throw toSyntaxError(source, found[0]);
  try {
    return parse();
  } catch (error) {
    const culprit = error instanceof LoadError && (found[0] ?? findAtError(source, error));
    throw culprit ? toSyntaxError(source, culprit) : error;
  }
}

/** Finds a character in the code inside a template or an f-string, by the place of its error. */
function findAtError(source: string, { position }: LoadError): InvisibleCharacter | undefined {
  if (position?.column === undefined) return undefined;
  const earlierLines = source.split("\n", position.line - 1);
  const offset = earlierLines.reduce((sum, line) => sum + line.length + 1, position.column - 1);
  const match = source.matchAll(INVISIBLE).find(({ index }) => index === offset);
  return match && describeCharacter(match[0], offset);
}

function describeCharacter(character: string, from: number): InvisibleCharacter {
  const code = character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, "0");
  const name = NAMES[code] ?? KINDS.find(([kind]) => kind.test(character))?.[1] ??
    "formatting character";
  const advice = /\p{Z}/u.test(character) ? "Replace it with a normal space." : "Delete it.";
  const message = `There is an invisible character here: U+${code} (${name}). ${advice}`;
  return { from, to: from + character.length, message };
}

function toSyntaxError(source: string, { from, message }: InvisibleCharacter): LoadError {
  const lines = source.slice(0, from).split(/\r\n?|\n/);
  return createSyntaxError({ line: lines.length, column: lines.at(-1)!.length + 1 }, message);
}

function matchAny(...patterns: RegExp[]): RegExp {
  return new RegExp(patterns.map(({ source }) => source).join("|"), "g");
}
