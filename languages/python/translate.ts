/**
 * Gives texts Python's names. Checks and tasks are written once, with the names of
 * `api.ts`. A name is translated only if `api.py` has it, so a learner's own names stay as they are.
 */

export type Words = readonly (readonly [RegExp, string | ((word: string) => string)])[];

/** Words of TypeScript that occur in sentences, and what Python's programmers say. */
const WORDS: Words = [
  [/\bapi\.ts\b/g, "api.py"],
  [/\bNumber\.MAX_SAFE_INTEGER\b/g, "2**53 - 1"],
  [/\bRangeError\b/g, "ValueError"],
  [/\b(?:undefined|null)\b/g, "None"],
  [
    /(?<=[:=] ?|returned |with success |`)(?:true|false)\b|\btrue(?= or false)|(?<=true or )false/g,
    capitalize,
  ],
  [/\b([Aa])n array\b/g, "$1 list"],
  [/\b([Aa]) Map\b/g, "$1 dict"],
  [/\b(?:Map|Set) \{/g, "{"],
  [/\bconsole\.log\b/g, "print"],
  // This ends a promise, which follows the exception in a message.
  [/\bwithout throwing\b/g, "without raising"],
];

/** Words that a program's exception may contain, too. They are translated only before it. */
const WORDS_BEFORE_EXCEPTION: Words = [
  [/\bthrew\b/g, "raised"],
  [/\bthrow(s?)\b/g, "raise$1"],
];
/** The start of an exception in a sentence, such as `KeyError: `. */
export const EXCEPTION = /\b[A-Z]\w*: /;

/** A string in a sentence, a name that an error quotes, or an exception's text up to its line. */
const QUOTED = /("(?:[^"\\\n]|\\.)*"|'\w+'|(?<=(?:Error|Exception): ).*?(?= \(line \d+\)))/;
/** A name before `=` is an attribute in a value, which Python's notation has written already. */
const CAMEL_CASE_NAME = /\b[a-z]+(?:[A-Z][a-z]+)+\b(?!=)/g;

/** Translates a sentence, or a text in Markdown. */
export function translateText(text: string, api: string): string {
  return new TextTranslator(api).text(text);
}

export class TextTranslator {
  /** Python's names, by those of TypeScript. */
  readonly names: ReadonlyMap<string, string>;

  constructor(api: string) {
    const names = api.match(/\b[a-z]+(?:_[a-z]+)+\b/g) ?? [];
    const toCamelCase = (name: string) => name.replace(/_(.)/g, (_, first) => first.toUpperCase());
    this.names = new Map(names.map((name) => [toCamelCase(name), name]));
  }

  /**
   * @param isInException true for a part of a sentence whose exception has started earlier.
   * @param words replacements that come before the usual ones.
   */
  text(text: string, isInException = false, words: Words = []): string {
    return text.split(QUOTED).map((part, index) => {
      if (index % 2 === 1) return part;
      const translated = replaceWords(this.translateNames(part), [...words, ...WORDS]);
      if (isInException) return translated;
      const [before] = translated.split(EXCEPTION);
      isInException = before !== translated;
      return replaceWords(before, WORDS_BEFORE_EXCEPTION) + translated.slice(before.length);
    }).join("");
  }

  translateNames(text: string): string {
    return text.replace(CAMEL_CASE_NAME, (name) => this.names.get(name) ?? name);
  }
}

function replaceWords(text: string, words: Words): string {
  return words.reduce(
    (result, [pattern, replacement]) => result.replace(pattern, replacement as string),
    text,
  );
}

function capitalize(word: string): string {
  return word[0].toUpperCase() + word.slice(1);
}
