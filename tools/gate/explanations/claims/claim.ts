/** A claim is a form of words, with a test that says whether a run backs them. */
import type { Facts } from "../facts.ts";
import { shownAs } from "../shown_values.ts";

const NODE = { pattern: /\bn\d+\b/, read: String };
const NODES = {
  pattern: /\bn\d+\b(?:(?:, | and )n\d+\b)*/,
  read: (text: string): string[] => text.split(/, | and /),
};
const NUMBER = { pattern: /-?\d+(?:\.\d+)?\b/, read: Number };
const COUNT = {
  pattern: /-?\d+(?:,\d{3})*(?:\.\d+)?\b/,
  read: (text: string) => Number(text.replaceAll(",", "")),
};
const WORD = { pattern: /[\w-]+/, read: String };
/** Becomes a test for data. */
const VALUE = {
  pattern:
    /"(?:[^"\\]|\\.)*?(?:"|…(?=[ .,]))|\w*[[{(].*?[\]})…]+(?=[ .,;]|$)|-?\d+(?:\.\d+)?\b|(?:[Tt]rue|[Ff]alse|null|None|undefined|NaN)\b/,
  read: shownAs,
};
const DURATION = { pattern: /\d[\d,.]*\s(?:ms|seconds?|minutes?|s)\b/, read: readMs };

/** The blanks that a form can have. */
const BLANKS = {
  node: NODE,
  peer: NODE,
  other: NODE,
  nodes: NODES,
  step: NUMBER,
  earlier: NUMBER,
  term: NUMBER,
  otherTerm: NUMBER,
  index: NUMBER,
  ballot: NUMBER,
  token: NUMBER,
  count: COUNT,
  number: NUMBER,
  id: WORD,
  type: WORD,
  word: WORD,
  text: { pattern: /.*?/, read: String },
  value: VALUE,
  otherValue: VALUE,
  ms: DURATION,
};

export type Blanks = { [Name in keyof typeof BLANKS]: ReturnType<typeof BLANKS[Name]["read"]> };

export interface Claim<Evidence = Facts> {
  readonly pattern: RegExp;
  readonly holds: (blanks: Blanks, evidence: Evidence) => boolean;
}

/**
 * @param form a regular expression with blanks, such as `{node}`. "…" skips any text, and "<" and ">"
 * stand for parentheses. A blank in a part that does not occur is undefined.
 */
export function claim<Evidence = Facts>(
  form: string,
  holds: Claim<Evidence>["holds"],
): Claim<Evidence> {
  const source = form.replace(/(?<!\(\?)</g, "\\(").replaceAll(">", "\\)").replaceAll("…", ".*?")
    .replace(/\{(\w+)\}/g, (_, name: keyof Blanks) => `(?<${name}>${BLANKS[name].pattern.source})`);
  return { pattern: new RegExp(source, "g"), holds };
}

/** Returns the parts of a text that make a false claim. */
export function listFalseClaims<Evidence>(
  claims: readonly Claim<Evidence>[],
  text: string,
  evidence: Evidence,
): string[] {
  return claims.flatMap(({ pattern, holds }) =>
    listMatches(pattern, text).filter(({ groups }) => !holds(readBlanks(groups), evidence)).map((
      [words],
    ) => words)
  );
}

/** Returns a text without the words that some claims check. */
export function removeClaims<Evidence>(claims: readonly Claim<Evidence>[], text: string): string {
  return claims.filter(({ pattern }) => listMatches(pattern, text).length > 0).reduce(
    (rest, { pattern }) => rest.replace(pattern, " "),
    text,
  );
}

export function readMs(duration: string): number {
  const number = parseFloat(duration.replaceAll(",", ""));
  if (duration.endsWith("ms")) return number;
  return number * (duration.includes("minute") ? 60_000 : 1_000);
}

/** `matchAll` copies its pattern in each call, which takes most of the time of a check. */
function listMatches(pattern: RegExp, text: string): RegExpExecArray[] {
  const found = [];
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    found.push(match);
  }
  return found;
}

function readBlanks(groups: Record<string, string> = {}): Blanks {
  const entries = Object.entries(groups).filter(([, text]) => text !== undefined)
    .map(([name, text]) => [name, BLANKS[name as keyof Blanks].read(text)]);
  return Object.fromEntries(entries);
}
