/** Compares values in a text with data, whether the text spells them as TypeScript or as Python. */

const LITERAL =
  /"(?:[^"\\]|\\.)*(?:"|$)|(?<![\w.]|\w-)-?\d+(?:\.\d+)?(?:e[+-]?\d+)?(?![\w…])|\b(?:[Tt]rue|[Ff]alse|null|None|undefined|NaN)\b/g;

/** A field with a literal. It also matches other literals, so that it finds no field inside a string. */
const FIELD = new RegExp(`(?:("\\w+"|\\b[A-Za-z_]\\w*)(?:: |=))?(${LITERAL.source})`, "g");
/** Stands for a list or an object that is too long. */
const SIZE = /\b\d+\+? (?:items?|fields?|keys?|more|characters)\b|"…"/g;

const SYNONYMS: Readonly<Record<string, string>> = {
  True: "true",
  False: "false",
  None: "null",
  undefined: "null",
};

/** Returns a test for data that has every string, number and constant of a text. */
export function shownAs(text: string): (data: unknown) => boolean {
  return (data) => listForeignLiterals(text, data).length === 0;
}

/** Returns the strings, numbers and constants of a text that some data lacks. */
function listForeignLiterals(text: string, data: unknown): string[] {
  const leaves = listLeaves(data);
  return (text.match(LITERAL) ?? []).filter((literal) =>
    !leaves.some((leaf) => spells(literal, leaf))
  );
}

/** Returns whether quoted code shows only what some data has, with each field's own value. */
export function isQuoteOf(code: string, data: unknown): boolean {
  const text = code.replace(SIZE, "…");
  const fields = listFields(data);
  const hasField = ([, name, literal]: string[]) => {
    const namesakes = fields.filter(([key]) => simplifyName(key) === simplifyName(name));
    return namesakes.length === 0 || namesakes.some(([, value]) => spells(literal, value));
  };
  return shownAs(text)(data) &&
    [...text.matchAll(FIELD)].filter(([, name]) => name).every(hasField);
}

function listFields(data: unknown): [string, unknown][] {
  if (typeof data !== "object" || data === null) return [];
  return Object.entries(data).flatMap((field) => [field, ...listFields(field[1])]);
}

/** Makes `voteGranted` and `vote_granted` the same. */
export function simplifyName(name: string): string {
  return name.replace(/[_"]/g, "").toLowerCase();
}

/** Returns the keys and the primitive values in some data. */
export function listLeaves(data: unknown): unknown[] {
  if (typeof data !== "object" || data === null) return [data];
  const parts = Symbol.iterator in data ? [...data as Iterable<unknown>] : Object.entries(data);
  return parts.flatMap(listLeaves);
}

function spells(literal: string, leaf: unknown): boolean {
  if (!literal.startsWith('"')) {
    return Number(literal) === leaf || normalize(literal) === normalize(String(leaf));
  }
  if (typeof leaf !== "string") return false;
  const [shown, real] = [literal.replace(/… \(\d+ characters\)/, "…"), JSON.stringify(leaf)].map(
    unescapeUnicode,
  );
  return shown.split("…").every((part) => real.includes(part));
}

function normalize(word: string): string {
  return Object.hasOwn(SYNONYMS, word) ? SYNONYMS[word] : word;
}

function unescapeUnicode(text: string): string {
  return text.replace(/\\u([\da-f]{4})/g, (_, hex) => String.fromCharCode(parseInt(hex, 16)));
}
